# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/doctor/member_checks'

# What one real server cannot show; spec/backup/doctor_check.rb has the rest.
RSpec.describe PuppetX::Galera::Doctor::MemberChecks do
  let(:tables) { instance_double(PuppetX::Galera::Doctor::Tables, unreplicated: [], without_key: []) }
  let(:writes) { instance_double(PuppetX::Galera::Tuning::DurableWrites, missing?: false) }

  before do
    allow(PuppetX::Galera::Doctor::TestedSystems).to receive(:others).and_return([])
    allow(PuppetX::Galera::Doctor::Tables).to receive(:new).and_return(tables)
    allow(PuppetX::Galera::Tuning::DurableWrites).to receive(:new).and_return(writes)
    allow_any_instance_of(PuppetX::Galera::Doctor::TransferCheck).to receive(:obstacles).and_return([])
  end

  def result(**fields)
    status = PuppetX::Galera::Server::Status.new(cluster_status: 'Primary', local_state: 'Synced', cluster_size: 3,
                                                 weight: 1, cluster_weight: 3, version: '10.11.19', **fields)
    fake = instance_double(PuppetX::Galera::Server, status: status, options: [], datadir: '/none', execute: '',
                                                    command: PuppetX::Galera::ServerCommand.new('mariadb'))
    described_class.new(fake, { 'peers' => [] }).call
  end

  it 'finds a member without whose weight the others have no quorum' do
    counts = [[1, 3], [2, 5], [0, 2], [1, 2], [2, 4]].map do |own, all|
      result(weight: own, cluster_weight: all)['findings'].size
    end
    expect(counts).to eq([0, 0, 0, 1, 1])
  end

  it "asks for own keys while the server has the node's Puppet key" do
    Dir.mktmpdir do |directory|
      stub_const('PuppetX::Galera::MemberCertificate::DIRECTORY', directory)
      advice = ->(mode) { result(replication: mode)['findings'].map { |one| one['next'] } }
      expect(advice['tls']).to eq([])
      File.write("#{directory}/member.pem", '')
      expect([advice['tls'], advice['plain']]).to match([[/remove 'own_keys => false'/], []])
      File.write("#{directory}/keyring.json", JSON.generate(keyring: { current: 'own', previous: 'puppet' }, made: {}))
      expect(advice['tls']).to eq([])
    end
  end

  { %w[10.5.23-MariaDB-0+deb11u1-log ON] => ['10.5.29'], %w[10.5.23 OFF] => [], %w[10.5.29 ON] => [],
    %w[10.11.6 ON] => ['10.11.12'], %w[11.2.6 ON] => ['11.4.6'], %w[12.0.2 ON] => [] }.each do |(version, log), fixed|
    it "advises #{fixed.first || 'nothing'} for sequences on #{version} with log_bin #{log}" do
      allow(tables).to receive(:sequences).and_return(['numbers'])
      allow(PuppetX::Galera::Doctor::Facts).to receive(:of).and_return('log_bin' => log)
      found = result(version: version)['findings'].reject { |one| one['check'] == 'security_fixes' }
      expect(found.map { |one| one['next'][/[\d.]+/] }).to eq(fixed)
    end
  end

  { '4.9(rcece3ba2)' => true, '26.4.11(r67341d0)' => true, '4.12(r6311685)' => false, '26.4.23(rXXXX)' => false,
    nil => false }.each do |version, old|
    it "#{old ? 'advises against' : 'accepts'} Galera #{version.inspect}" do
      expect(result(provider_version: version)['findings'].map { |one| one['check'] }).to eq(old ? ['old_galera'] : [])
    end
  end

  it 'names what was not tested' do
    allow(PuppetX::Galera::Doctor::TestedSystems).to receive(:others).with('10.11.19').and_return(['Rocky Linux 9.6'])
    expect(result['findings']).to match([include('check' => 'untested', 'text' => /not tested with Rocky Linux 9.6/)])
  end

  it 'reports writes that are not durable' do
    allow(writes).to receive(:missing?).and_return(true)
    expect(result['findings']).to match([include('check' => 'buffered_data', 'next' => /ext4 or XFS/)])
  end

  it 'lists a check that fails as not checked, and goes on' do
    allow(tables).to receive(:unreplicated).and_raise(Puppet::Error, 'no answer')
    allow(tables).to receive(:without_key).and_return(['t'])
    expect(result).to include('unchecked' => [include('check' => 'engines', 'text' => /no answer/)],
                              'findings' => [include('check' => 'primary_keys')])
  end

  it 'checks no server that is not Synced' do
    expect { result(local_state: 'Donor/Desynced') }.to raise_error(Puppet::Error, /not Synced/)
  end
end
