# frozen_string_literal: true

require_relative '../support/staged_cluster'

# The daemon, the plans and the watchers' reports are real. The agent runs are fakes.
RSpec.describe 'The stop of a member' do
  table = RecordedReports::TABLE
  not_synced = table.keys.reject { |code| RecordedReports.read('10.11', code)[0][:seen][:local_state] == 'Synced' }
  faults = ['healthy', *table.keys]

  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  let!(:cluster) { StagedCluster.new(@daemon) }
  let(:db1) { cluster.member(1) }

  def give(*codes)
    codes.each.with_index(1) do |code, number|
      cluster.replay(code, on: number)
      cluster.member(number).then { |one| one.synced(seqno: 42, local_state: one.sighting[:local_state]) }
      cluster.announce_duties(number)
    end
  end

  # By kind of stop, the refusal or nil
  def refusals(**terms)
    away = cluster.members.overview['members'].select { |row| row['unavailable'] }.map { |row| row['certname'] }
    { maintenance: ['maintenance', { reason: 'disks' }], restart: ['restart', { task: 'restart' }],
      reboot: ['restart', { task: 'reboot' }], rebuild: ['rebuild', {}] }.transform_values do |input, fields|
      response = cluster.members.preview("#{input}_requests", member: cluster.name(1), unavailable: away, **fields,
                                                              **terms)
      response.body unless response.code == '200'
    end
  end

  def gets_turn?
    db1.tap(&:decisions).return_turn
    before = db1.decisions['turn']
    db1.want_turn
    (db1.decisions['turn'] != before).tap { db1.return_turn }
  end

  def obstacle
    db1.outlook.dig('clearance', 'obstacles', cluster.name(1))
  end

  faults.each_with_index do |first, index|
    it "follows one rule beside a neighbour with #{first}, whatever the other has", :aggregate_failures do
      faults.drop(index).each do |second|
        give('healthy', first, second)
        pair = [first, second]
        covered = lambda { |*duties|
          duties.all? do |duty|
            pair.any? do |code|
              [nil, 'yes'].include?(table.dig(code, duty))
            end
          end
        }
        rebuild = (pair & not_synced).empty? && covered.call(:readers, :donor)
        maintenance = rebuild && covered.call(:writer)
        restart = maintenance && !pair.include?('clients_refused')
        expect(refusals.transform_values(&:nil?).merge(turn: gets_turn?, with: second))
          .to eq(maintenance: maintenance, restart: restart, reboot: restart, rebuild: rebuild, turn: restart,
                 with: second)
      end
    end
  end

  it 'is never blocked by its own fault', :aggregate_failures do
    faults.each do |code|
      give(code, 'healthy', 'healthy')
      expect([code, refusals.compact, obstacle]).to eq([code, {}, nil])
    end
  end

  it 'is allowed if all have the same fault' do
    give(*['connections_full'] * 3)
    expect([refusals[:restart], gets_turn?]).to eq([nil, true])
  end

  it 'names the faults and the override, which works' do
    give('healthy', 'member_disabled', 'queries_rejected')
    expect(refusals.values).to all(match(/member_disabled on db2\S+ queries_rejected on db3.*--force/))
    expect(obstacle['next']).to include("'puppet galera restart cluster_1 #{cluster.name(1)} --force'")
    expect(refusals(force: true).compact).to eq({})
    cluster.members.request('restart_requests', task: 'restart', member: cluster.name(1), force: true)
    expect([obstacle, gets_turn?]).to eq([nil, true])
  end

  it 'is refused for faults that only the watchers know yet' do
    cluster.replay('disk_full', on: [2, 3])
    expect(refusals.values).to all(include('disk_full on db2'))
  end

  it 'cannot be forced while another member is missing' do
    cluster.replay('member_down')
    expect(refusals(force: true).values).to all(include('quorum'))
  end

  it 'is no restart for a server that does not run' do
    cluster.replay('member_down', on: 1)
    expect(refusals.compact).to match(restart: /is not Synced/, reboot: /is not Synced/)
  end

  it 'counts the faults of members without a watcher' do
    [2, 3].each { |number| cluster.member(number).synced(seqno: 42, accounts_lost: true) }
    expect([obstacle['reason'], gets_turn?]).to match([/accounts_lost on db2/, false])
  end

  it 'comes last for the writer' do
    db1.announce(writer: true)
    [3, 1, 2].each { |number| cluster.member(number).want_turn }
    cluster.member(3).tap(&:decisions).return_turn
    expect([1, 2].select { |number| cluster.member(number).decisions['turn'] }).to eq([2])
  end

  it 'waits for the upgrade of the last member with an older release, or for an operator' do
    StagedCluster::ALL.each do |number|
      cluster.member(number).synced(seqno: 42, release: number == 1 ? '11.8.9' : '11.8.10')
    end
    expect([obstacle['reason'], gets_turn?, refusals[:restart]]).to match([/still has MariaDB 11.8.9/, false, nil])
    db1.announce(upgrades: true)
    expect([obstacle, gets_turn?]).to eq([nil, true])
  end

  it 'says why it is too early just after a pause' do
    cluster.members.request('pause_requests', {})
    cluster.members.request('resume_requests', true)
    expect(refusals[:maintenance]).to include('no member has reported since the pause ended')
  end
end
