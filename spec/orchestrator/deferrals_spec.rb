# frozen_string_literal: true

require_relative '../support/staged_cluster'

# The daemon and the plans are real. The members are fakes.
RSpec.describe 'A deferred restart' do
  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  let(:db1) { cluster.member(1) }
  let(:db3) { cluster.member(3) }

  # Four hours of the daemon's day, whose middle is so many hours from now
  def window(offset, **more)
    hours = [-2, 2].map { |edge| (Time.now.utc + ((offset + edge) * 3600)).strftime('%H:%M') }
    { hours: hours.join('-'), time_zone: 'UTC', **more }.compact
  end

  def redeclare(parameters)
    @daemon.redeclare(FakeMembers.bundle, parameters)
    @daemon.await(/cluster_1: (switches|gets)/)
  end

  def notices
    cluster.members.overview['notices'].map { |one| one.values_at('code', 'member', 'text', 'next').compact.join(' ') }
  end

  def runs
    cluster.members.overview['members'].map { |row| row['run'] }
  end

  def turn_of(member)
    member.decisions['turn']
  end

  def obstacle_of(member, number)
    member.outlook.dig('clearance', 'obstacles', cluster.name(number))
  end

  context 'with a closed window' do
    let!(:cluster) { StagedCluster.new(@daemon, window: window(12)).tap { |one| one.see(StagedCluster::ALL) } }

    it 'is a notice, and causes no alert and no agent run until the window opens' do
      db1.announce(delayed: true)
      expect(notices).to match([/\Achange_pending db1\S+ waits with its restart: the window .*\(UTC\) nothing to do/])
      expect([cluster.members.overview['health'], cluster.alerts, runs]).to eq(['healthy', [], [nil] * 3])
      redeclare(window: window(0))
      expect([notices, runs]).to eq([[], ['its restart need not wait any longer', nil, nil]])
    end

    it 'starts that run also for a member whose client probe has no result' do
      cluster.see(1, client: 'unknown')
      db1.announce(delayed: true)
      redeclare({})
      expect(runs.first).to eq('its restart need not wait any longer')
    end

    it 'keeps the wish of a member that knows no obstacles, and serves it in the window' do
      db1.want_turn
      expect([turn_of(db1), notices]).to match([nil, [/\Achange_pending db1/]])
      redeclare(window: window(0))
      expect(turn_of(db1)).to eq(1)
    end

    it 'no longer shows a reboot that an operator has cancelled' do
      db1.announce(delayed: true, only_reboot: true, reboots: { 'a' => 'a file exists' })
      expect(notices).to include(/waits with its reboot: the window .* --reboot --yes' does it now/)
      cluster.members.request('restart_requests', task: 'cancel')
      expect(notices).to eq([])
    end

    it 'refuses no other work' do
      db1.announce(delayed: true)
      db1.want_turn
      previews = { 'maintenance_requests' => { member: cluster.name(2), reason: 'disks' }, 'stop_requests' => true,
                   'restart_requests' => { task: 'restart' }, 'rebuild_requests' => { member: cluster.name(2) },
                   'pause_requests' => {} }.map { |input, value| cluster.members.preview(input, value).code }
      expect(previews).to all(eq('200'))
    end
  end

  context 'when the orchestrator is down at the end of the window' do
    let(:cluster) { StagedCluster.new(@daemon, window: window(0, time_zone: nil)) }

    # The daemon's clock shows another time of day in another zone.
    def restart_in(zone)
      @daemon.halt
      @daemon.start(environment: { 'TZ' => zone })
    end

    it 'gets no turn afterwards' do
      cluster
      restart_in('UTC')
      expect(obstacle_of(db1, 1)).to be_nil
      restart_in('<+12>-12')
      db1.want_turn
      expect([obstacle_of(db1, 1), turn_of(db1)]).to match([include('deferred' => true), nil])
    end
  end

  context 'with an heir' do
    def start_with(heir)
      StagedCluster.new(@daemon, heir: heir).tap { |one| one.see(StagedCluster::ALL) }
    end

    { 'leaves it out' => 'function waiting_for_turn() { members().filter |$n, $m| { $m.wants_turn and $n !~ /db3/ } }',
      'gives no turn' => "action give_turn { when $title == 'never'\n 1 -> drain }" }.each do |how, heir|
      context "that #{how}" do
        let!(:cluster) { start_with(heir) }

        it 'names the member' do
          db3.want_turn
          expect(notices).to match([/\Achange_pending db3\S+ waits with its restart: the cluster's own plan gives/])
        end

        it 'warns if an operator waits, and does not blame members that are Synced' do
          cluster.members.request('restart_requests', task: 'restart', member: cluster.name(3))
          db3.want_turn
          expect(notices).to contain_exactly(/\Astop_delayed db3/, /\Arolling_restart .* when db3\S+ gets its turn/)
        end
      end
    end

    context 'as in the manual' do
      let!(:cluster) do
        start_with(File.read("#{StagedCluster::ROOT}/docs/inheriting.md")[/^plan site::cluster [^\n]*\n(.*?)^\}/m, 1])
      end

      it 'gives its reason to the member and the status' do
        db3.want_turn
        expect([turn_of(db3), obstacle_of(db3, 3)]).to match([nil, include('reason' => /reports/, 'deferred' => true)])
        expect(notices).to match([/\Achange_pending db3\S+ waits with its restart: it runs the reports/])
        db1.want_turn
        expect(turn_of(db1)).to eq(1)
      end

      it "lets an operator's restart pass" do
        cluster.members.request('restart_requests', task: 'restart', member: cluster.name(3))
        db3.want_turn
        expect(turn_of(db3)).to eq(1)
      end
    end

    context 'that defers every restart' do
      let!(:cluster) { start_with("function galera_defer_restart(String $_name, Boolean $_ordered) { 'a freeze' }") }

      it "also holds an operator's restart back, without agent runs" do
        cluster.members.request('restart_requests', task: 'restart')
        expect([notices, runs]).to match([include(/\Astop_delayed db1\S+ waits with its restart: a freeze/), [nil] * 3])
      end

      { 'maintenance_requests' => { reason: 'disks' }, 'rebuild_requests' => {} }.each do |input, fields|
        it "does not delay #{input}" do
          cluster.members.request(input, member: cluster.name(1), **fields)
          expect([obstacle_of(db1, 1), obstacle_of(db1, 3)]).to match([nil, include('reason' => 'a freeze')])
        end
      end
    end
  end
end
