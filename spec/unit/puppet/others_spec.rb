# frozen_string_literal: true

require 'spec_helper'
require 'puppet'

# What a member that is to start a cluster makes of the others' addresses, and of what it cannot find out about itself.
RSpec.describe 'The type galera_bootstrap' do
  let(:directory) { Dir.mktmpdir }
  let(:state) { PuppetX::Galera::MemberState.new(File.join(directory, 'state'), File.join(directory, 'run')) }
  let(:server) do
    instance_double(PuppetX::Galera::Server, datadir: directory, status: no_answer, error_log: nil, missing_folders: [])
  end
  let(:no_answer) { PuppetX::Galera::Server::Status.new(sql: 'none') }
  let(:unit) { instance_double(PuppetX::Galera::Unit, name: 'mariadb.service', start: nil, journal: []) }
  let(:boot_id) { '6ccbd2e1-52e0-4556-997b-db403b6cfe72' }
  let(:looks) { { active_state: 'inactive', main_pid: 0, restarts: 0, load_state: 'loaded' } }

  before do
    %i[statedir statefile transactionstorefile].each { |name| Puppet[name] = File.join(directory, name.to_s) }
    Puppet::Type.type(:galera_bootstrap).provider(:mariadb)
    allow(PuppetX::Galera::Observation).to receive(:boot_id).and_return(boot_id)
    allow(PuppetX::Plan::RunId).to receive(:of).and_return('n')
    allow(unit).to receive(:look).and_return(PuppetX::Galera::Unit::Look.new(**looks))
  end

  after { FileUtils.remove_entry(directory) }

  # Returns its status in the report.
  def bootstrap(*found, mark: '')
    peers = found.map { 'db3' }
    answers = found.map { |one| PuppetX::Galera::Reach::Answer.new('db3', one, "#{one} there") }
    allow(PuppetX::Galera::Reach).to receive(:ask).with(peers, 4567, patience: 4).and_return(answers)
    @act = Puppet::Type.type(:galera_bootstrap).new(name: 'x', datadir: directory, grant: 'g1', nonce: 'n', watch: 0,
                                                    boot_id: boot_id, user: Etc.getpwuid.name,
                                                    peers: peers.map { |peer| peer + mark })
    allow(@act.provider).to receive_messages(state: state, server: server, unit: unit)
    catalog = Puppet::Resource::Catalog.new
    catalog.add_resource(@act)
    catalog.apply.report.resource_statuses[@act.ref]
  end

  it 'starts beside machines that say that nothing listens, or are silent as if they were switched off' do
    bootstrap(:nobody, :silent)
    expect(unit).to have_received(:start)
  end

  { somebody: /\Adb3 answers on port 4567: a member is already running/, own: /cannot check .* db3 \(own there\)/,
    unknown: /cannot check whether a member is running at db3 \(unknown there\).*exclude CLUSTER MEMBER --forget/,
    no_route: /cannot check .* db3 \(no_route there\)/ }.each do |found, reason|
    it "is refused beside one that is :#{found}, and the grant is as good as before" do
      expect(bootstrap(:nobody, found).failed).to be_falsey
      expect(unit).not_to have_received(:start)
      expect(@act.plan_data).to include('started' => false, 'reason' => reason)
      expect(state.grant_used?('g1')).to be false
    end
  end

  it 'starts beside guessed addresses that cannot be checked' do
    bootstrap(:unknown, :no_route, :own, mark: '?')
    expect(unit).to have_received(:start)
  end

  it 'is refused if a server answers at a guessed address' do
    bootstrap(:somebody, mark: '?')
    expect(unit).not_to have_received(:start)
    expect(@act.plan_data).to include('started' => false, 'answering' => ['db3'],
                                      'reason' => /\Adb3 answers on port 4567/)
  end

  it 'starts a member that has no others' do
    bootstrap
    expect(unit).to have_received(:start)
  end

  it 'may have started a cluster when its run is interrupted behind the start' do
    allow(unit).to receive(:start) do
      allow(unit).to receive(:look).and_raise(Puppet::Error, 'systemctl show: timed out')
    end
    expect(bootstrap.failed).to be true
    expect { @act.plan_data }.to raise_error(Puppet::Error, /timed out/)
    allow(unit).to receive(:look).and_return(PuppetX::Galera::Unit::Look.new(**looks, main_pid: Process.pid))
    expect(@act.plan_data).to include('started' => true, 'reason' => /interrupted/)
  end
end
