# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/tuning/server_default'
require 'puppet_x/galera/mariadb/server'

# With a fake server. The lab scenario sync-binlog has real ones.
RSpec.describe PuppetX::Galera::ServerDefault do
  def fake_server(*options, origin: 'COMPILE-TIME')
    instance_double(PuppetX::Galera::Server, options: ['--log_bin=b', *options], execute: "#{origin}\n")
  end

  { [] => false, %w[--sync_binlog=1] => false, %w[--sync_frm=0 --sync_master_info=1] => false,
    %w[--sync_binlog=0 --sync_binlog=1] => true, %w[--sync_binlog=1 --sync-binlog=100] => true,
    %w[--loose-sync-binlog=0] => true, %w[--SYNC_BIN=0] => true }.each do |options, set|
    it "finds #{set ? 'a' : 'no'} value of the user in #{options}" do
      expect(described_class.new(fake_server(*options), 'sync_binlog').set_by_user?).to be set
    end
  end

  it 'sets the default in a server that has the built-in value' do
    server = fake_server('--sync_binlog=1')
    default = described_class.new(server, 'sync_binlog')
    expect(default).to be_missing
    default.apply
    expect(server).to have_received(:execute).with(/\ASET GLOBAL sync_binlog = 1/)
  end

  it 'keeps a value that was set at the start or later, or that waits for a restart' do
    [fake_server(origin: 'CONFIG'), fake_server(origin: 'SQL'), fake_server('--sync_binlog=0')].each do |server|
      expect(described_class.new(server, 'sync_binlog')).not_to be_missing
    end
  end

  it 'tells max_connect_errors from max_connections' do
    found = %w[--max_connections=9 --max_connect_errors=4294967295 --max-connect-errors=9].map do |option|
      described_class.new(fake_server(option), 'max_connect_errors').set_by_user?
    end
    expect(found).to eq([false, false, true])
  end

  { %w[--wsrep_sync_wait=0] => true, %w[--wsrep_sync_wait=1] => true, %w[--loose_wsrep-sync=7] => true,
    %w[--wsrep_causal_reads=OFF] => true, %w[--skip-wsrep-causal-reads] => true, %w[--wsrep_causal_reads] => false,
    %w[--wsrep_causal_reads=0 --wsrep_causal_reads=ON] => false, %w[--wsrep_sst_method=rsync] => false }
    .each do |options, set|
    it "finds #{set ? 'a' : 'no'} wsrep_sync_wait of the user in #{options}" do
      server = fake_server(*options, '--loose-wsrep_sync_wait=1')
      expect(described_class.new(server, 'wsrep_sync_wait').set_by_user?).to be set
    end
  end

  it 'warns if the server refuses' do
    server = fake_server
    allow(server).to receive(:execute).and_raise(Puppet::Error, 'Too many connections')
    allow(Puppet).to receive(:warning)
    expect(described_class.new(server, 'sync_binlog')).not_to be_missing
    expect(Puppet).to have_received(:warning).with(/sync_binlog.*Too many connections/)
  end
end
