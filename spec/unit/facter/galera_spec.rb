# frozen_string_literal: true

require 'spec_helper'
require 'facter'
require 'tmpdir'
require 'puppet_x/galera/member/member_fact'

RSpec.describe 'The fact galera' do
  let(:datadir) { Dir.mktmpdir }
  let(:uuid) { 'e3c2ec68-e68e-11f1-bda3-a7f5841afcbc' }
  let(:status) { PuppetX::Galera::Server::Status.new(sql: 'none') }
  let(:server) { instance_double(PuppetX::Galera::Server, datadir: datadir, status: status) }
  let(:fact) do
    Facter.clear
    allow(Facter.fact(:kernel)).to receive(:value).and_return('Linux')
    load File.expand_path('../../../lib/facter/galera.rb', __dir__)
    Facter.fact(:galera)
  end

  before { allow(PuppetX::Galera::Server).to receive(:new).and_return(server) }

  after do
    Facter.clear
    FileUtils.remove_entry(datadir)
  end

  def recorded(seqno, safe)
    File.write(File.join(datadir, 'grastate.dat'),
               "# GALERA saved state\nversion: 2.1\nuuid:    #{uuid}\nseqno:   #{seqno}\nsafe_to_bootstrap: #{safe}\n")
  end

  it 'is not there where no database was in a cluster, and asks no server' do
    expect(fact.value).to be_nil
    expect(server).not_to have_received(:status)
  end

  it 'tells of a stopped one what stands in its files' do
    recorded(41, 1)
    expect(fact.value).to eq('state_uuid' => uuid, 'seqno' => 41, 'safe_to_bootstrap' => true)
  end

  context 'when the files may not be read' do
    before do
      recorded(41, 1)
      allow(PuppetX::Galera::DatadirLibrary).to receive(:call).and_raise(Errno::EACCES)
    end

    it 'is absent for an ordinary user' do
      allow(Process).to receive(:uid).and_return(1000)
      expect(Facter).not_to receive(:log_exception)
      expect(fact.value).to be_nil
    end
  end

  context 'when the server runs' do
    let(:status) do
      PuppetX::Galera::Server::Status.new(sql: 'ok', cluster_status: 'Primary', local_state: 'Synced', cluster_size: 3,
                                          state_uuid: uuid, seqno: 99, galera: true, replication: 'tls',
                                          cluster_name: 'cluster_1', provider_version: '4.23(rXXXX)')
    end

    it 'tells what the server says' do
      recorded(-1, 0)
      expect(fact.value).to eq('provider_version' => '4.23(rXXXX)', 'cluster_name' => 'cluster_1',
                               'cluster_status' => 'Primary', 'cluster_size' => 3, 'local_state' => 'Synced',
                               'state_uuid' => uuid, 'seqno' => 99, 'safe_to_bootstrap' => false)
    end
  end
end
