# frozen_string_literal: true

require 'puppet'
require_relative '../../lib/puppet_x/galera/cli/cluster_status'
require_relative '../support/backup_files'
require_relative '../support/formed_cluster'

RSpec.describe 'backups in the overview, the status and the metrics' do
  db1, db2, db3 = %w[db1 db2 db3].map { |name| "#{name}.example.com" }

  before(:all) { @cluster = FormedCluster.new }
  after(:all) { @cluster.stop }

  let(:now) { Time.now.to_i }

  def files(**changes)
    BackupFiles.at(now, **changes)
  end

  def repository(**changes)
    files['backup-nightly'][:repository].merge(checked: now, **changes)
  end

  # +own+: the files of single members
  def report(common, own = {}, seen = {})
    @cluster.members.each_key { |name| @cluster.see(name, seen.merge(work: own.fetch(name, common))) }
  end

  def overview
    JSON.parse(@cluster.get('/plan/v1/clusters/cluster_1/overview'))
  end

  def status
    PuppetX::Galera::ToldCluster.new(overview).to_h
  end

  def table
    PuppetX::Galera::ClusterStatus.table({ 'clusters' => [status] })
  end

  def notices
    expect(overview).to include('health' => 'healthy', 'problems' => [])
    overview['notices'].map { |one| [one['member'], one['text']].compact.join(' ') }
  end

  def metrics
    @cluster.get('/metrics').scan(/^plan_orchestrator_backup_(\w+)\{cluster="cluster_1",backup="nightly"\} (\d+)$/)
            .to_h.transform_values(&:to_i)
  end

  def iso(time)
    Time.at(time).utc.iso8601
  end

  it 'shows nothing without a backup' do
    report({})
    expect([status['backups'], notices, metrics]).to all(be_empty)
  end

  it 'shows the newest backup, the verified one, the span and running work' do
    report(files, db2 => files(backup: { running: { since: now - 130, progress: "copied\e 1 GB" } }))
    expect(notices).to be_empty
    expect(table.lines.last(6).join).to eq(<<~TEXT.gsub(/^/, '  ').chomp)
      backup 'nightly': 7 kept
        newest     #{BackupFiles.stored(now - 36_000)[:id]}, 10 h ago, 1.2 GB, by db3
        verified   the newest
        archived   #{iso(now - 554_400)} to #{iso(now - 20)} (seqno 42)
        rehearsed  #{iso(now - 122_400)} to #{iso(now - 36_000)} (seqno 40), passed 9 h ago, restored in 4 min
        running    on #{db2} for 2 min: copied? 1 GB
    TEXT
    expect(status['backups'][0])
      .to include('due' => iso(now + 93_600), 'newest' => include('time' => iso(now - 36_000)))
    expect(metrics).to eq(
      'newest_timestamp_seconds' => now - 36_000, 'verified_timestamp_seconds' => now - 36_000, 'kept' => 7,
      'due_timestamp_seconds' => now + 93_600, 'verification_due_timestamp_seconds' => now + 93_600,
      'newest_size_bytes' => 1_240_000_000, 'running' => 1, 'errors' => 0, 'archive_gap' => 0,
      'restorable_from_timestamp_seconds' => now - 554_400, 'restorable_until_timestamp_seconds' => now - 20,
      'archived_timestamp_seconds' => now - 20, 'archive_lost_files' => 0, 'rehearsal_errors' => 0,
      'rehearsed_timestamp_seconds' => now - 34_000, 'rehearsed_duration_seconds' => 250,
      'rehearsed_from_timestamp_seconds' => now - 122_400, 'rehearsed_until_timestamp_seconds' => now - 36_000,
      'rehearsal_due_timestamp_seconds' => now - 34_000 + 86_400 + 129_600 + 500
    )
  end

  it 'believes the member that read the repository last, also if a backup has gone' do
    report(files, db3 => files(backup: { repository: repository(count: 0, oldest: nil, newest: nil, verified: nil) }))
    expect(table).to match(/0 kept\n +newest +none\n +verified +none/)
    expect(notices).to eq(["the backup 'nightly' is overdue: there is none yet"])
  end

  it 'gives the first backup its time' do
    report({ 'backup-nightly' => { declared: now, max_age: 3600 } })
    expect(notices).to be_empty
    expect(table).to match(/newest +unknown/)
    expect(metrics).to eq('due_timestamp_seconds' => now + 3600, 'verification_due_timestamp_seconds' => now + 3600,
                          'running' => 0, 'errors' => 0)
  end

  it 'has a notice, and stays healthy, when a backup is overdue or not verified' do
    report(files(backup: { max_age: 35_000 }))
    time = Time.at(now - 36_000).utc.strftime('%F %T UTC')
    expect(notices).to eq(["the backup 'nightly' is overdue: the newest is from #{time}"])
    expect(overview['notices'][0].keys).to eq(%w[code member text next severity])
    report(files(backup: { repository: repository(verified: nil) }))
    expect(notices).to eq(["no backup 'nightly' was verified"])
    report(files(backup: { repository: repository(verified: nil), verify: false }))
    expect(notices).to be_empty
    expect(metrics).not_to include('verification_due_timestamp_seconds')
  end

  it 'shows an error until any member has made a newer backup' do
    failed = files(backup: { error: { time: now - 60, text: 'the disk is full', next: 'free space' } })
    cut = files(backup: { running: { since: now - 50 }, process: { alive: false } })
    report(files, db1 => failed, db2 => cut)
    expect(table).to include("notice: #{db1} could not finish the backup 'nightly': the disk is full\n    next: free s",
                             "#{db2} could not finish the backup 'nightly': it was interrupted\n    next: check 'jour")
    expect(metrics).to include('errors' => 2, 'running' => 0)
    newer = files(backup: { repository: repository(newest: BackupFiles.stored(now - 10)) })
    report(newer, db1 => failed, db2 => cut)
    expect(notices).to be_empty
  end

  it 'counts the archiver that is furthest, and names those that fail' do
    stuck = files(archive: { archived: { time: now - 400 }, error: { text: 'no route' } })
    report(files, db1 => stuck, db2 => files(archive: { process: { alive: false } }))
    expect(notices).to contain_exactly("#{db1} cannot archive binary logs for 'nightly': no route",
                                       /\A#{db2} cannot archive .*: the archiver is not running/)
    report(stuck)
    expect(notices.last).to start_with("the binary logs for 'nightly' were last archived at ")
    report(stuck, {}, server: 'stopped', cluster_status: nil)
    expect(overview['notices']).to be_empty
    report(files.slice('backup-nightly'))
    expect(notices).to eq(["the binary logs for 'nightly' are not archived yet"])
    expect(metrics).to include('archived_timestamp_seconds' => 0)
  end

  it 'says why a fenced member is down' do
    waiting = files.merge('fence-nightly' => { start_waits: { text: 'has no route', next: 'touch it' } })
    report(waiting, {}, server: 'starting', cluster_status: nil)
    expect(table).to match(/#{db1} waits with its start, because it has no route.*\n +next: touch it/)
  end

  it 'leads with the promotion of a replica, and neither advises nor attempts a start' do
    closed = { site: 'promoted', fence: { text: 'db4 was promoted', next: 'follow it' } }
    report(files(archive: closed), {}, server: 'failed', cluster_status: nil)
    expect(overview['problems']).to match([include('code' => 'cluster_down', 'text' => 'db4 was promoted')])
    expect(table.scan(/next: (.*)/).flatten).to eq(['follow it'])
    expect(overview['members'].filter_map { |member| member['run'] }).to eq([])

    report(files(archive: closed.merge(process: { alive: false })), {}, server: 'failed', cluster_status: nil)
    expect(table).to include('puppet galera start')
  end

  it 'shows a gap, and a note once' do
    span = files['archive-nightly'][:restorable].merge(checked: now, gap: { after_seqno: 42 })
    noted = { remark: { code: 'repository_beside_data', text: 'same disk', next: 'use another' } }
    report(files(backup: noted), db2 => files(backup: noted, archive: { restorable: span }))
    expect(notices).to eq(["the archive of 'nightly' has a gap after seqno 42: later transactions cannot be restored",
                           "backup 'nightly': same disk"])
    expect(table).to include('(seqno 42), then a gap', 'next: use another')
    expect(metrics).to include('archive_gap' => 1)
  end

  it 'names lost files, the cause of a gap, and tables that do not replicate' do
    span = { checked: now, gap: { after_seqno: 42, cause: 'a local ALTER' }, lost: { count: 2, path: 'logs/a' } }
    local = repository(unreplicated: { count: 3, tables: %w[a.b a.c], member: 'db3' })
    report(files(backup: { repository: local }, archive: { restorable: span }))
    expect(notices).to match([/gap after seqno 42 \(a local ALTER\): later/, %r{lost 2 of its files, such as logs/a\z},
                              /only the rows of db3 for tables that do not replicate: a.b, a.c, 3 in all\z/])
    expect(metrics).to include('archive_lost_files' => 2)
  end

  describe 'rehearsals' do
    def results(**last)
      { results: { checked: now, last: BackupFiles.result(now, **last), passed: BackupFiles.result(now) } }
    end

    def failed_metric
      @cluster.get('/metrics')[/^plan_orchestrator_backup_rehearsal_failed.*backup="nightly",(.*)/, 1]
    end

    it 'names what has failed, until one passes' do
      report(files, db2 => files(rehearsal: results(time: now - 300, problem: "a.\"b\"\ndiffers")))
      expect(notices).to match([/\Athe rehearsed restore of 'nightly' failed at .* UTC: a."b".differs\z/m])
      expect(table).to match(/galera-rehearsal-nightly' on db2.*rehearsed  FAILED 5 min ago\n.*passed 9 h ago/m)
      expect(failed_metric).to eq('problem="a.\"b\"\ndiffers"} 1')
      report(files)
      expect([notices, failed_metric]).to eq([[], 'problem=""} 0'])
    end

    it 'is overdue, counted from the last one or from when they were switched on' do
      first = files(rehearsal: { results: nil })
      report(first)
      expect([notices, table]).to match([[], /rehearsed +not yet/])
      report(first, db2 => files(backup: { rehearsing_since: now - 216_001 }, rehearsal: { results: nil }))
      expect(notices).to eq(["a rehearsed restore of 'nightly' is overdue: there was none yet"])
      old = results(time: now - 216_600, seconds: 250.5)
      report(files(backup: { rehearsing_since: now - 900_000 }, rehearsal: old))
      expect(notices).to match([/is overdue: the last one was at /])
      report(files(rehearsal: old))
      expect(notices).to be_empty
    end

    it 'shows one that runs, and an error until any member has a newer result' do
      own = { db1 => files(rehearsal: { error: { time: now - 60, text: 'no room' } }),
              db2 => files(rehearsal: { running: { since: now - 50 }, process: { alive: false } }) }
      report(files(rehearsal: { running: { since: now - 130, progress: 'replaying' } }), own)
      expect(notices).to contain_exactly("#{db1} could not rehearse a restore of 'nightly': no room", /interrupted/)
      expect(table).to end_with("rehearsing  on #{db3} for 2 min: replaying")
      expect(metrics).to include('rehearsal_errors' => 2, 'errors' => 0, 'running' => 0)
      report(files(rehearsal: results(time: now - 10)), own)
      expect(notices).to be_empty
    end

    it 'keeps a failure without a schedule only until its backups have expired' do
      off = { rehearse_every: nil }
      report(files(backup: off, rehearsal: results(problem: 'x').merge(error: { time: now, text: 'no room' })))
      expect(notices).to match([/failed at/])
      report(files(backup: off, rehearsal: { results: { last: { time: now - 600_000, problem: 'x' } } }))
      expect([notices, table, failed_metric]).to match([[], /rehearsed +off/, nil])
    end
  end

  # The overview also decides whose agent runs in a recovery.
  it 'survives any value in any field, and as many files as watchers send' do
    good = files(backup: { running: { since: now, progress: 'x' }, error: { time: now, text: 'x', next: 'y' } })
    spoil = lambda do |value, bad, depth|
      value.is_a?(Hash) && depth.positive? ? value.transform_values { |one| spoil.call(one, bad, depth - 1) } : bad
    end
    [nil, 'x', -1, (2**63) - 1, 1.5, [[1]], { 'a' => {} }, true].product([1, 2, 3, 4]).each do |bad, depth|
      report(good, db1 => spoil.call(good, bad, depth))
      expect(table).to start_with('cluster_1: healthy'), [bad, depth].inspect
    end
    report((1..16).flat_map { |number| good.map { |name, file| ["#{name}#{number}", file] } }.to_h)
    expect(overview).to include('health' => 'healthy', 'backups' => have_attributes(size: 16))
  end
end
