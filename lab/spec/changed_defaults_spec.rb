# frozen_string_literal: true

require_relative 'spec_helper'
require_relative '../lib/lab/checks/changed_defaults'

RSpec.describe Lab::ChangedDefaults do
  # A fake of a server's answer
  def answer(changes = {})
    { sync_binlog: 0, log_bin: 'OFF', log_bin_index: '', wsrep_slave_threads: 1, wsrep_reject_queries: 'NONE',
      wsrep_provider_options: 'gcache.size = 128M; gcs.fc_limit = 16; ' }
      .merge(changes).map { |name, value| "#{name}\t#{value}\n" }.join
  end

  def complaints(changes)
    described_class.new(answer(changes), answer).complaints
  end

  it "accepts what the manual's table has, and positions" do
    expect(complaints(sync_binlog: 1, gtid_current_pos: '0-1-7')).to be_empty
  end

  it 'names a variable that the table lacks' do
    expect(complaints(wsrep_slave_threads: 2))
      .to eq(['docs/defaults.md lacks wsrep_slave_threads = "2"; a plain server has "1"'])
  end

  it 'names a value that contradicts the table' do
    expect(complaints(sync_binlog: 100)).to match([/sync_binlog = "100"/])
  end

  it 'judges each provider option by itself, and once' do
    found = complaints(wsrep_provider_options: 'gcache.size = 1G; gcs.fc_limit = 9; ', wsrep_provider_gcs_fc_limit: 9)
    expect(found).to match([/gcs\.fc_limit = "9"/])
  end

  it 'accepts a derived value only with its cause' do
    expect(complaints(log_bin: 'ON', log_bin_index: 'a')).to be_empty
    expect(complaints(log_bin_index: 'a')).to match([/log_bin_index/])
  end

  it 'names a temporary setting that has stayed' do
    expect(complaints(wsrep_reject_queries: 'ALL')).to match([/wsrep_reject_queries/])
  end

  it 'does not take two empty answers for equal servers' do
    expect { described_class.new('', '') }.to raise_error(KeyError)
  end
end
