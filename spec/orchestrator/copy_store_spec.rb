# frozen_string_literal: true

require_relative '../support/fake_members'
require_relative '../support/operator_host'
require_relative '../../lib/puppet_x/galera/cli/store_copies'

RSpec.describe 'puppet galera copy_store' do
  let(:daemon) { ReusableDaemon.new.serve(FakeMembers.bundle) }
  let(:host) { OperatorHost.new(daemon) }
  let(:directory) { host.path('copies') }
  let(:copies) { PuppetX::Galera::StoreCopies.new(directory: directory, keep: '2') }
  let(:store) { daemon.call('GET', '/plan/v1/backup', daemon.own).body }

  after do
    daemon.stop
    host.remove
  end

  def copy_store(from = host)
    from.run('puppet', 'galera', 'copy_store', '--directory', directory,
             '--orchestrator', "https://localhost:#{daemon.port}")
  end

  it 'makes a copy that can be restored, for root alone' do
    expect(copy_store).to match([0, /store-\d+T\d+Z\.sqlite: \d+ bytes/, ''])
    latest = File.join(directory, 'latest.sqlite')
    expect(File.stat(latest).mode & 0o777).to eq(0o600)
    daemon.halt
    said, = Open3.capture2e(Daemon::PROGRAM, '--config', File.join(daemon.directory, 'orchestrator.yaml'),
                            'restore', latest)
    expect(said).to include('1 cluster')
  end

  it 'says why a host without access gets none' do
    other = OperatorHost.new(daemon, daemon.identity('web1.example.com'))
    expect(copy_store(other)).to match([1, '', /Cannot copy the orchestrator's store: .*web1\.example\.com/])
    expect(Dir.exist?(directory)).to be(false)
  ensure
    other.remove
  end

  it 'keeps the newest copies and other files, and takes no incomplete one' do
    host.write('copies/notes', '')
    [10, 30, 20, 5].each { |second| copies.add(store, time: Time.at(second)) }
    ['', '<html>', store[0..-4097]].each do |bytes|
      expect { copies.add(bytes) }.to raise_error(Puppet::Error, /incomplete/)
    end
    expect(Dir.children(directory))
      .to match_array(%w[notes latest.sqlite store-19700101T000005Z.sqlite store-19700101T000030Z.sqlite])
    expect(File.readlink(File.join(directory, 'latest.sqlite'))).to eq('store-19700101T000005Z.sqlite')
    expect { PuppetX::Galera::StoreCopies.new(keep: '0') }.to raise_error(ArgumentError, /at least 1/)
  end
end
