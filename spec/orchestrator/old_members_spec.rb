# frozen_string_literal: true

require_relative '../../tools/lib/releases'
require_relative '../support/staged_cluster'

# The daemon and the plans are real. The members are fakes.
RSpec.describe 'A member whose release of the module is too old' do
  db1, db2, db3 = FakeMembers::NAMES
  too_old = /the module on #{db3} is older than release [\d.]+: run 'puppet agent -t' there.*exclude/
  job = { id: 'j1', options: '{}', unavailable: [], silent: [] }

  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  let(:cluster) { StagedCluster.new(@daemon) }
  let(:old) { cluster.member(3) }

  # As the store of 0.8.0 has it
  def make_old
    old.publish(module_release: nil)
  end

  def refusal(input, value)
    JSON.parse(cluster.members.preview(input, value).body).dig('error', 'message')
  end

  def checks
    cluster.entries.map { |entry| entry['code'] }
  end

  it 'is named by one check, until it is upgraded' do
    make_old
    expect(cluster.entries).to match([include('code' => 'member_too_old', 'text' => /#{db3}/)])
    old.publish(module_release: '0.10.0')
    expect(checks).to eq([])
  end

  it 'is not one of the last release' do
    old.publish(module_release: Releases.last)
    expect([checks, refusal('stop_requests', true)]).to eq([[], nil])
  end

  it 'makes the cluster refuse planned work' do
    make_old
    work = [['maintenance_requests', { member: db1, reason: 'disks' }], ['restart_requests', { task: 'restart' }],
            ['restart_requests', { task: 'reboot', member: db1 }], ['stop_requests', true], ['pause_requests', {}],
            *%w[backup compare demote doctor preview restore].map { |task| ['job_requests', job.merge(task: task)] }]
    expect(work.map { |request| refusal(*request) }).to all(match(too_old))
  end

  it 'defers an unattended restart' do
    make_old
    cluster.member(1).want_turn
    expect(cluster.member(1).decisions).not_to include('turn')
    old.publish(module_release: ScriptedMember::RELEASE)
    expect(cluster.member(1).decisions).to include('turn' => 1)
  end

  it 'does not defer a restart that is a repair' do
    make_old
    cluster.member(1).announce(repair: true)
    cluster.member(1).want_turn
    expect(cluster.member(1).decisions).to include('turn' => 1)
  end

  it 'lets an operator repair a broken member' do
    make_old
    cluster.replay('clients_refused', on: 2)
    cluster.announce_duties(2)
    expect(refusal('maintenance_requests', member: db2, reason: 'repair')).to be_nil
    expect(refusal('rebuild_requests', member: db2)).to be_nil
    cluster.members.request('restart_requests', task: 'restart', member: db2)
    cluster.member(2).want_turn
    expect(cluster.member(2).decisions).to include('turn' => 1)
  end

  it 'is not welcome with the data of another cluster, which it may not keep aside in a rebuild' do
    make_old
    old.stopped(state_uuid: ScriptedMember::STATE_UUID.succ, seqno: 1)
    cluster.members.request('rebuild_requests', member: db3)
    expect(old.outlook['welcome']).to eq({})
    old.publish(module_release: ScriptedMember::RELEASE)
    expect(old.outlook['welcome']).to include(db3)
  end

  it 'no longer counts once it is excluded' do
    make_old
    cluster.members.request('exclusions', db3)
    expect(checks).not_to include('member_too_old')
    expect(refusal('stop_requests', true)).to be_nil
  end

  it 'starts the cluster after an outage, if it has the newest data' do
    make_old
    cluster.see_all_stopped
    %i[stopped held].each do |report|
      [1, 2, 3].each { |number| cluster.member(number).tap(&:decisions).public_send(report, seqno: 42 + number) }
    end
    expect(old.decisions).to include('grants' => 1)
  end

  { 'a maintenance' => [['maintenance_requests', { member: db3, reason: 'disks' }],
                        ['maintenance_requests', { member: db3 }]],
    'a pause' => [['pause_requests', {}], ['resume_requests', true]],
    'a stop' => [['stop_requests', true], ['starts', true]] }.each do |work, (beginning, ending)|
    it "comes back from #{work}" do
      cluster.members.request(*beginning)
      make_old
      expect(old.outlook.slice('orders', 'pause')).not_to be_empty
      cluster.members.request(*ending)
      expect(old.outlook.slice('orders', 'pause')).to be_empty
    end
  end

  it 'gets the outlook again after any upgrade, since it has dropped the fields that it did not know' do
    old.outlook.delete('keys')
    old.publish(module_release: '0.100.0')
    expect(old.outlook).to include('keys')
  end
end
