# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/mariadb/socket_relay'
require_relative '../../../../support/privileges'

RSpec.describe PuppetX::Galera::SocketRelay do
  let(:directory) { Dir.mktmpdir }
  let(:uid) { Process.euid }
  let!(:fake_server) { UNIXServer.new("#{directory}/server") }
  let!(:relay) { described_class.new("#{directory}/relay", "#{directory}/server", uid) }
  let!(:client) { UNIXSocket.new("#{directory}/relay") }
  let!(:session) { fake_server.accept }

  after do
    [relay, client, session, fake_server].each(&:close)
    FileUtils.rm_r(directory)
  end

  it 'passes bytes both ways, and ends the session with its client' do
    session.write('hello')
    client.write(client.read(5).upcase)
    client.close
    expect(session.read).to eq('HELLO')
  end

  it 'ends open sessions when it closes' do
    session.write('hello')
    client.read(5)
    relay.close
    expect([client.read, session.read]).to eq(['', ''])
  end

  context "with root's socket", skip: Privileges.lack(:root) do
    let(:uid) { 1 }

    it 'sends nothing to another service' do
      client.write('request')
      session.write('hello')
      expect([session.read, relay.failure]).to match(['', /is not the socket of this member's MariaDB/])
    end

    it 'serves a MariaDB that systemd listens for' do
      session.write("\x03\0\0\0\x0a10")
      expect(client.read(7)).to eq("\x03\0\0\0\x0a10")
    end
  end
end
