# frozen_string_literal: true

require_relative '../support/staged_cluster'

RSpec.describe 'The reports of real watchers' do
  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  let(:parameters) { {} }
  let!(:cluster) { StagedCluster.new(@daemon, **parameters).tap { |one| one.replay('healthy') } }

  def row(number)
    cluster.members.overview['members'][number - 1]
  end

  def entry(code)
    cluster.entries.find { |one| one['code'] == code }
  end

  RecordedReports::SERIES.each do |series|
    it "give each code on MariaDB #{series}", :aggregate_failures do
      codes = { 'commit_stuck' => 'writes_stalled', 'member_isolated' => 'member_down',
                'writer_locked' => 'member_desynced', 'ist_port_closed' => 'writes_stalled',
                'exchange_lost' => 'writes_stalled', 'disk_hangs' => 'disk_slow',
                'start_awaits_port' => 'transfer_failing' }
      (RecordedReports.codes - %w[healthy member_hangs own_rows read_only]).each do |name|
        ['healthy', name].each { |one| cluster.replay(one, series: series) }
        expect(cluster.entries.map { |one| one['code'] }).to include(codes.fetch(name, name))
      end
    end

    it "give the duties of each row on MariaDB #{series}", :aggregate_failures do
      RecordedReports::TABLE.each do |code, levels|
        cluster.replay(code, series: series)
        limits = levels.reject { |_, level| level == 'yes' }
        expect(row(3)['duties']).to eq(limits.to_h { |duty, level| [duty.to_s, { 'level' => level, 'code' => code }] })
      end
    end
  end

  it 'name wsrep_on = OFF, and afterwards ask for a comparison' do
    cluster.replay('replication_off')
    expect(cluster.entries.map { |one| one['code'] }).to eq(['replication_off'])
    cluster.members.await { cluster.replay('replication_off').then { row(3)['run'] } }
    expect(row(3)).to include('unavailable' => true, 'run' => /not replicating/)
    cluster.replay('comparison_due')
    expect(entry('comparison_due')).to include('health' => 'degraded', 'next' => /galera compare/)
  end

  it 'start the run for a restart at once, although the member does not serve' do
    cluster.replay('replication_off')
    cluster.members.request('restart_requests', task: 'restart', member: cluster.name(3))
    expect(row(3)['run']).to start_with('it is to restart')
    cluster.see(3, sql: 'silent', cluster_status: nil) # without duties
    expect(row(3)).to include('state' => 'running without an answer')
  end

  it 'keep the stall in sight when its clients fill the writer' do
    cluster.replay('writer_full')
    expect(entry('writes_stalled')).to include('severity' => 'critical', 'cause' => nil)
    expect(entry('writer_full')).to include('severity' => 'critical', 'cause' => 'writes_stalled')
    expect(cluster.entries.to_s).not_to include('raise max_connections')
  end

  it 'name the member that holds all commits, also if it no longer answers' do
    cluster.replay('flow_control')
    cluster.replay('member_hangs')
    expect(entry('flow_control')).to include('text' => /until db3/, 'next' => /systemctl kill/)
    expect(entry('member_down')).to include('next' => /systemctl kill/)
  end

  context 'when db3 has failed a comparison' do
    before { cluster.replay('comparison_failed') }

    def rebuild(from = nil)
      cluster.members.preview('rebuild_requests', member: cluster.name(1), from: from && cluster.name(from)).body
    end

    it 'make it a donor only on request' do
      expect(rebuild).to match(/must not be the donor \(comparison_failed on db3.*--from db2/)
      expect(row(3)['announcement_due']).to be true
      cluster.announce_duties(3)
      expect(row(3)['announcement_due']).to be false
      expect(cluster.member(1).outlook['without_accounts']).to eq([cluster.name(3)])
      expect([rebuild, rebuild(3)]).to match([/all data from db2\S+ by/, /warning: that donor has a fault/])
    end

    it 'let another member with equally new data start the cluster' do
      cluster.replay('comparison_failed', on: 1)
      cluster.announce_duties(1)
      cluster.see_all_stopped
      all = StagedCluster::ALL.map { |number| cluster.member(number) }
      all.each { |one| one.stopped(seqno: 42) }.each(&:outlook).each { |one| one.held(seqno: 42) }
      expect(all.map { |one| one.decisions['grants'] }).to eq([nil, 1, nil])
    end

    it 'leave the finding to its watcher' do
      expect(row(3)['verdicts']).to eq({})
    end

    context 'with that table accepted' do
      let(:parameters) { { accepted_checks: [{ code: 'comparison_failed', table: 'shop.own' }] } }

      it 'are answered with a verdict that clears it' do
        cluster.members.await { cluster.member(3).tap(&:step).verdicts }
        expect(cluster.member(3).verdicts).to eq('comparison_failed' => false)
      end
    end
  end

  it 'name DDL and bulk writes if transfers by mariabackup keep failing' do
    cluster.member(3).synced(seqno: 42, sst_methods: { running: 'mariabackup', next: 'mariabackup' })
    cluster.replay('transfer_failing')
    expect(entry('transfer_failing')['next']).to include('pause schema changes')
  end

  it 'quote the error of a failing transfer, and advise by its cause' do
    cluster.member(3).synced(seqno: 42, sst_methods: { running: 'mariabackup', next: 'mariabackup' })
    last = { failures: 3, delay_seconds: 30, side: 'donor', donor: 'db1', cause: 'connections', error: 'ERROR 1040' }
    report = RecordedReports.read('10.11', 'transfer_failing').last
    cluster.see(3, **report[:seen], work: { transfer: last })
    expect(entry('transfer_failing').to_json).to include('on the donor db1: ERROR 1040')
    expect(entry('transfer_failing')['next']).to match(/\Afree four connections on the donor db1.*30 s apart.*rsync/)
  end

  it 'are answered with a verdict if only a donor with mariabackup can serve' do
    verdicts = -> { row(1)['verdicts'] }
    cluster.replay('member_down', on: [2, 3])
    expect(verdicts.call).to eq({})
    cluster.member(1).synced(seqno: 42, sst_methods: { running: 'mariabackup', next: 'mariabackup' })
    expect(verdicts.call).to eq('serves_alone' => true)
    cluster.replay('healthy')
    expect(verdicts.call).to eq({})
  end

  it 'are answered with a verdict if an agent run has found rows of its own' do
    cluster.member(3).synced(seqno: 42, has_own_rows: true)
    expect(row(3)['verdicts']).to eq('own_rows' => true)
  end
end
