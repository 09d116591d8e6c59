# frozen_string_literal: true

require 'spec_helper'
require 'tmpdir'
require 'puppet_x/galera/backup/sites/witness'

RSpec.describe PuppetX::Galera::Backup::Sites::Witness do
  subject(:witness) { described_class.new('nightly', directory: directory, unit: "#{directory}/unit") }

  let(:directory) { Dir.mktmpdir }

  after { FileUtils.remove_entry(directory) }

  def confirmed_by_fake_watcher?(header)
    TCPServer.open('127.0.0.1', 0) do |server|
      File.write("#{directory}/unit", "ExecStart=galera-watch --health-port #{server.addr[1]}\n")
      Thread.new { (server.accept.tap { |peer| peer.gets("\r\n\r\n") } << "HTTP/1.1 200 OK\r\n#{header}\r\n").close }
      witness.any?(%w[127.0.0.2 127.0.0.1])
    end
  end

  it 'withdraws its word when it finds a promotion, or cannot read the repository' do
    expect { witness.record { nil } }.to change { Dir.children(directory) }.to(%w[fence-open-nightly])
    expect { witness.record { { 'host' => 'db4' } } }.to change { Dir.children(directory) }.to([])
    witness.record { nil }
    expect { witness.record { raise IOError } }.to raise_error(IOError)
    expect(Dir.children(directory)).to eq([])
  end

  it 'needs a health port, and more than the 200 of an older watcher' do
    expect(witness.any?(%w[127.0.0.1])).to be false
    expect(confirmed_by_fake_watcher?('')).to be false
    expect(confirmed_by_fake_watcher?("Galera-State: fence-open\r\n")).to be true
  end
end
