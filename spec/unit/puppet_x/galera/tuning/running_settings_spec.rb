# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/tuning/running_settings'
require 'puppet_x/galera/mariadb/server'

RSpec.describe PuppetX::Galera::RunningSettings do
  def complaint(**other)
    values = { wsrep_on: 'ON', binlog_format: 'ROW', innodb_autoinc_lock_mode: 2, default_storage_engine: 'InnoDB' }
    out = values.merge(other).map { |name, value| "#{name}\t#{value}\n" }.join
    described_class.new(instance_double(PuppetX::Galera::Server, execute: out)).complaint
  end

  it 'has nothing to say of a member like any other, nor of one that does not answer' do
    silent = instance_double(PuppetX::Galera::Server)
    allow(silent).to receive(:execute).and_raise(Puppet::Error, 'no answer')
    expect([complaint, described_class.new(silent).complaint]).to eq([nil, nil])
  end

  it 'names what somebody has set since, and what it must be' do
    expect(complaint(binlog_format: 'STATEMENT', wsrep_on: 'OFF'))
      .to start_with('it runs with wsrep_on = OFF, binlog_format = STATEMENT, but every member needs ')
      .and include('wsrep_on = ON', 'binlog_format = ROW')
  end
end
