# frozen_string_literal: true

require 'spec_helper'
require 'tmpdir'
require 'puppet_x/galera/backup/sites/witness'

RSpec.describe PuppetX::Galera::Backup::Sites::Witness do
  let(:directory) { Dir.mktmpdir }

  def witness(cluster: 'c1', id: 'a')
    fake_repository = double(config: double(name: 'nightly'), cluster: cluster, id: id)
    described_class.new(fake_repository, "#{directory}/id", directory: "#{directory}/run", unit: "#{directory}/unit")
  end

  def flags
    Dir.glob('*', base: "#{directory}/run")
  end

  after { FileUtils.remove_entry(directory) }

  def confirmed_by_fake_watcher?(header, status: 'HTTP/1.1 200 OK')
    TCPServer.open('127.0.0.1', 0) do |server|
      File.write("#{directory}/unit", "ExecStart=galera-watch --health-port #{server.addr[1]}\n")
      Thread.new do
        peer = server.accept
        @request = peer.gets("\r\n\r\n")
        (peer << "#{status}\r\n#{header}\r\n").close
      end
      witness(id: nil).any?(%w[127.0.0.2 127.0.0.1])
    end
  end

  it 'withdraws its word when it finds a promotion, or cannot read the repository' do
    expect { witness.record { nil } }.to change { flags }.to([/\Afence-open-nightly/])
    expect { witness.record { { 'host' => 'db4' } } }.to change { flags }.to([])
    witness.record { nil }
    expect { witness.record { raise IOError } }.to raise_error(IOError)
    expect(flags).to eq([])
  end

  it 'needs a health port, and more than the status 200' do
    witness.record { nil }
    expect(witness.any?(%w[127.0.0.1])).to be false
    expect(confirmed_by_fake_watcher?('')).to be false
    expect(confirmed_by_fake_watcher?("Galera-State: fence-open\r\n")).to be true
  end

  it 'gets no confirmation from a service that does not speak HTTP' do
    witness.record { nil }
    expect(confirmed_by_fake_watcher?("Galera-State: fence-open\r\n", status: 'SSH-2.0')).to be false
    expect(confirmed_by_fake_watcher?("Galera-State: fence\ropen\r\n")).to be false
  end

  it 'gives up on a port that stays silent' do
    stub_const("#{described_class}::SECONDS", 0.1)
    witness.record { nil }
    TCPServer.open('127.0.0.1', 0) do |server|
      File.write("#{directory}/unit", "ExecStart=galera-watch --health-port #{server.addr[1]}\n")
      expect(Timeout.timeout(20) { witness.any?(%w[127.0.0.1]) }).to be false
    end
  end

  it 'asks about the cluster and the repository that it has last read' do
    [%w[c2 a], %w[c1 b]].each { |cluster, id| witness(cluster: cluster, id: id).record { nil } }
    others = flags
    witness.record { nil }
    confirmed_by_fake_watcher?('')
    expect(flags - others).to eq(["fence-open-#{@request[%r{/fence/(\S+)}, 1]}"])
  end
end
