# frozen_string_literal: true

require_relative '../checks/oracle'

# Restores from the archived binary logs have exactly the transactions up to their position.

module Lab
  # What these have in common.
  class Scenario
    RESTORED_POSITIONS = 20
    # As docs/binary-logs.md states them
    ARCHIVE_SECONDS = 60
    TIME_BOUND = 2

    private

    def archive_status(machine)
      JSON.parse(File.read(File.join(machine.disk, "var/lib/galera-member/status/archive-#{BACKUP}.json")))
    end

    # Until these members have uploaded all that they have now.
    def wait_for_archive(machines = cluster.members)
      now = Time.now.to_i + 1
      Shell.wait_until('the archivers to upload', seconds: ARCHIVE_SECONDS, every: 1) do
        machines.all? { |machine| archive_status(machine).dig('archived', 'time').to_i >= now }
      end
    rescue Error => e
      raise Failed, "#{e.message}: #{machines.map { |machine| archive_status(machine) }}"
    end

    def run_until_logging
      3.times do
        logging = cluster.members.map { |machine| Status.query(machine, 'SELECT @@log_bin AND @@wsrep_gtid_mode').to_i }
        return if logging.all?(1)

        expect_ok run_together
      end
      raise Failed, 'not all members write binary logs'
    end

    def record_states(oracle, workload, machines, count = 4)
      Array.new(count) do
        workload.wait_for_rows(rand(2..12))
        oracle.record(machines.sample)
      end
    end

    # Everything that leaves a hole in a log, or has no seqno.
    def write_oddly(machine, number)
      [
        "SET sql_log_bin = 0; INSERT INTO app.odd VALUES (#{number}); CREATE TABLE app.t#{number} (id INT PRIMARY KEY)",
        'CREATE TABLE app.odd (id INT)', "CREATE USER app#{number}, root@localhost",
        unguarded("SET wsrep_on = OFF; INSERT INTO lab.own VALUES (#{number})"),
        "INSERT INTO app.t#{number} VALUES (1)"
      ].each { |statements| machine.try('mariadb', '--execute', statements) }
    end

    def force_full_transfer(machine)
      note "#{machine.name} takes a full state transfer"
      machine.run('systemctl', 'stop', Settings::MARIADB_UNIT)
      machine.run('rm', '/var/lib/mysql/grastate.dat')
      machine.run('systemctl', 'start', '--no-block', Settings::MARIADB_UNIT)
    end

    def expect_restores(oracle, seqnos)
      note "restores to the positions #{seqnos.sort.join(', ')}"
      shares = cluster.members.zip(seqnos.each_slice(seqnos.size.fdiv(size).ceil)).select(&:last)
      complaints = Shell.in_parallel(shares) { |machine, share| oracle.complaints(machine, share) }.flatten
      expect complaints.empty?, complaints.join("\n")
    end

    def galera_on_member(machine, *words)
      note "puppet galera #{words.join(' ')} on #{machine.name}"
      result = machine.try(*machine.puppet, 'galera', *words)
      File.write(File.join(log_dir, 'commands.log'), "# #{words.join(' ')}\n#{result.out}#{result.err}", mode: 'a')
      expect result.ok?, "it has failed: #{result.out}#{result.err}"
      result.out
    end

    # Yields a command that runs SQL on the copy, as restore_copy has printed it.
    def with_restored_copy(machine, *options)
      printed = galera_on_member(machine, 'restore_copy', *options)
      yield [*printed[/^Connect: +(.*)/, 1].split, '--skip-column-names', '--execute'], printed
      galera_on_member(machine, 'restore_copy', '--remove')
      expect machine.run('sh', '-c', 'pgrep -xc mariadbd; ls -d /var/lib/mysql*').split == %w[1 /var/lib/mysql],
             'the copy is still there'
    end

    # Returns when each row was sent and acknowledged.
    def write_ticks(machine, count)
      sql = Sql.new(machine)
      Array.new(count) do |id|
        sent = Time.now
        sql.query("INSERT INTO lab.ticks VALUES (#{id})")
        [sent, Time.now].tap { sleep 0.1 }
      end
    ensure
      sql.close
    end

    def expect_restore_to_time(ticks)
      time = Time.at(ticks[-10].first.to_i)
      with_restored_copy(member(2), '--until', time.utc.iso8601) do |sql|
        count = member(2).run(*sql, 'SELECT COUNT(*) FROM lab.ticks').to_i
        allowed = (ticks.count { |_, done| done < time - TIME_BOUND })..(ticks.count { |sent, _| sent <= time })
        expect allowed.cover?(count), "the restore has #{count} rows, not #{allowed}"
        note format('it lacks the last %.2f s before that time', [time - ticks[count].last, 0].max)
      end
    end
  end
end

Lab::Scenario.define 'restore-positions',
                     'restarts, kills, full transfers, an outage: restores to 20 positions and a time are exact' do
  cluster_with_backups({ 'binlogs' => true, 'verify' => false })
  run_until_logging
  workload = Lab::Workload.new(cluster.members)
  member(1).run('mariadb', '--execute', <<~SQL)
    CREATE TABLE app.odd (id INT PRIMARY KEY); CREATE OR REPLACE DATABASE lab;
    CREATE TABLE lab.own (id INT PRIMARY KEY); CREATE TABLE lab.ticks (id INT PRIMARY KEY)
  SQL
  oracle = Lab::Oracle.new
  all = cluster.members
  ticks = nil
  keep_ledger(ledger: workload) do
    scheduled_backup
    write_oddly(member(1), 1)
    record_states(oracle, workload, all)

    note 'db1 restarts, and db2 is killed'
    member(1).run('systemctl', 'restart', Lab::Settings::MARIADB_UNIT)
    record_states(oracle, workload, all.drop(1))
    wait_until_restored
    signal_database(member(2), 'KILL')
    record_states(oracle, workload, [member(1), member(3)])
    wait_until_restored

    cut(member(3))
    workload.wait_for_rows(5)
    write_oddly(member(2), 2)
    record_states(oracle, workload, all.first(2))
    note 'db3 loses its position, and what it has not uploaded'
    FileUtils.rm_r(Dir.glob(File.join(member(3).disk, 'var/lib/{mysql/grastate.dat,galera-archive/*}')))
    boot(member(3))
    wait_until_restored
    workload.start_alter
    record_states(oracle, workload, all)
    force_full_transfer(member(1))
    wait_until_restored
    record_states(oracle, workload, all)

    cut(*all)
    note 'Galera cannot restore its last component, so the plan bootstraps the cluster'
    all.each { |one| FileUtils.rm_f(Dir.glob(File.join(one.disk, 'var/lib/mysql/{gvwstate.dat*,galera-last-view}'))) }
    boot(*all)
    wait_until_restored
    record_states(oracle, workload, all)
    write_oddly(member(3), 3)
    ticks = write_ticks(member(1), 50)
    record_states(oracle, workload, all)
    workload.wait_for_rows(5)
  end
  wait_for_archive
  expect_restores(oracle, oracle.states.keys.sample(Lab::Scenario::RESTORED_POSITIONS))
  expect_restore_to_time(ticks)
  errors = all.filter_map { |machine| archive_status(machine)['error'] }
  expect errors.empty?, "the archivers report #{errors}"
end

Lab::Scenario.define 'restore-given-up',
                     'archived rows that the cluster gave up are in no restore; one table comes back' do
  manual_runs # it matters that db3 rejoins before its agent runs
  empty_repository
  fresh_cluster(backup_values({ 'binlogs' => true, 'verify' => false }))
  expect_ok run_together
  member(1).run('mariadb', '--execute', 'CREATE DATABASE app; CREATE TABLE app.paid (id INT PRIMARY KEY)')
  scheduled_backup
  go_on_without_rows_of(member(3), 3)
  member(1).run('mariadb', '--execute', (1..8).map { |id| "INSERT INTO app.paid VALUES (#{id});" }.join)
  boot(member(3))
  wait_until_restored
  member(2).run('mariadb', '--execute', 'CREATE TABLE app.other (id INT PRIMARY KEY); DROP TABLE app.paid')
  wait_for_archive

  listed = galera_on_member(member(1), 'statements', '--match', 'drop table')
  option = listed[/(--until-seqno \S+) .*paid/, 1]
  expect option, "the DROP is not listed: #{listed}"
  with_restored_copy(member(1), *option.split) do |sql, printed|
    found = member(1).run(*sql, 'SELECT COUNT(*) FROM lab.own; SHOW TABLES FROM app').split
    expect found == %w[0 other paid], "the copy has #{found}, not 0 given-up rows and both tables"
    member(1).run('sh', '-c', printed[/^Copy a table back: +(.*)/, 1].gsub('SCHEMA', 'app').sub('TABLE', 'paid --yes'))
  end
  count = Lab::Status.query(member(2), 'SET wsrep_sync_wait = 1; SELECT COUNT(*) FROM app.paid').to_i
  expect count == 8, "#{count} of 8 rows are back"
  expect galera_on_member(member(2), 'backups').include?('archived: '), 'no span is listed'

  note 'archiving is switched off'
  run_until_settled
  change(backup_values({ 'verify' => false }).merge(Lab::Scenario::WATCHED))
  run_until_settled
  left = cluster.members.flat_map do |machine|
    Dir.glob('{var/lib/galera-archive/*,etc/**/*galera-{archive,binlogs}*}', base: machine.disk)
  end
  expect left.empty? && Lab::Status.query(member(1), 'SELECT @@log_bin').to_i.zero?,
         "log_bin is on, or #{left} are left"
  self.class.spoilt = true
end
