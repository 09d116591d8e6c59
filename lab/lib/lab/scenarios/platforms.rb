# frozen_string_literal: true

# Members of other platforms than the server's.

module Lab
  # What several of these have in common.
  class Scenario
    # A cluster of these, from nothing, and run again. The block gets the members before their first run.
    def expect_formation_on(platforms)
      self.from_nothing = true
      fresh_cluster({}, platforms)
      yield if block_given?
      expect_ok run_together
      expect_whole
      expect_reports('changed')
      note "members are #{agents.join('; ')}"
      cluster.members.uniq { |machine| machine.platform.suite }.one? ? complete_address_lists : complete_donor_lists
      expect_second_run_changes_nothing
    end

    # A run that ended before another member had reported its release could not yet choose the donors by release.
    def complete_donor_lists
      expect_databases_untouched { expect_ok run_together }
    end

    def expect_back_from_outage_of_all
      keep_ledger { |ledger| expect_back_from_staggered_outage(ledger) }
    end

    def agents
      cluster.members.map do |machine|
        database = Status.query(machine, 'SELECT VERSION()').strip
        version = machine.run(machine.platform.puppet, '--version').strip
        "#{machine.name}: #{machine.platform.name}, agent #{version}, #{database}"
      end
    end

    # What is written on any member is read on each. Without wsrep_sync_wait a member may not have the table yet.
    def expect_rows_everywhere
      synced = ->(machine, statement) { execute_sql(machine, "SET SESSION wsrep_sync_wait = 15; #{statement}") }
      execute_sql(member(1), 'CREATE TABLE shop.written_on (name VARCHAR(20) PRIMARY KEY)')
      names = cluster.members.map(&:name)
      cluster.members.each { |machine| synced.call(machine, "INSERT INTO shop.written_on VALUES ('#{machine.name}')") }
      query = 'SELECT name FROM shop.written_on ORDER BY name'
      read = cluster.members.to_h { |machine| [machine.name, synced.call(machine, query).flatten] }
      expect read.values.all?(names), "written on #{names.join(', ')}, read #{read}"
    end
  end
end

# One of them has settings of its own, as members have that were there before the module.
# Debian 12 is the platform of most other scenarios, and `one-of-each` has the remaining ones.
{ 'debian11' => 'Debian 11', 'debian13' => 'Debian 13' }.each do |platform, name|
  Lab::Scenario.define platform, "three members with #{name} form a cluster, run again, and recover from an outage" do
    manual_runs
    expect_formation_on('all' => platform) { give_own_settings(member(2)) }
    expect_own_settings(member(2))
    expect_documented_defaults(member(1)) if platform == 'debian13'
    expect_back_from_outage_of_all
  ensure
    self.class.spoilt = true # what db2 runs with is in files of its own
  end
end

Lab::Scenario.define 'transfer-on-debian11', 'MariaDB 10.5 rejoins by IST with TLS; the doctor finds its sequences' do
  parameters = { 'wsrep_sst_method' => 'mariabackup', 'override_options' => { 'mysqld' => { 'log_bin' => 'bin' } } }
  fresh_cluster(Lab::Scenario::BY_BACKUP.merge('member_parameters' => parameters), { 'all' => 'debian11' })
  expect_ok run_together
  expect_replication(ssl: true)
  member(3).run('systemctl', 'stop', 'mariadb')
  as_root(member(1), 'CREATE DATABASE bills; CREATE SEQUENCE bills.numbers NOCACHE')
  member(3).run('systemctl', 'start', 'mariadb')
  transfers = member(3).run('journalctl').scan(/mariabackup (\w+) completed on joiner/).flatten
  expect transfers.last == 'IST', "db3 has joined by #{transfers}"
  await_status(/\A\S+ healthy/)
  report = planned('doctor', exit_code: 2)
  expect report.match?(/\[sequences\] db1.*`numbers`/), report
ensure
  self.class.spoilt = true
end

# All but Debian 11: MariaDB 10.8 and newer cannot take all data from its 10.5. The newer ones follow, because
# MariaDB reads the data of an older release, but not of a newer one.
Lab::Scenario.define 'one-of-each', 'members of five platforms form a cluster, run again, and recover from an outage' do
  manual_runs
  self.size = 5
  older = { 'db1' => 'debian12', 'db2' => 'el9-imitation' }
  newer = { 'db3' => 'debian13', 'db4' => 'openvox', 'db5' => 'openvox9' }
  expect_formation_on(older.merge(newer)) do
    follower = { 'member_kind' => 'galera::follower' }
    newer.each_key { |name| server.environment.write_node(Lab::Settings.certname(name), follower) }
    give_own_settings(member(2))
    give_own_settings(member(4), follower)
  end
  [2, 4].each { |number| expect_own_settings(member(number)) }
  expect_rows_everywhere
  # An older member stops last, so it starts the cluster. upgrade-locked-out has the other order.
  keep_ledger { |ledger| expect_back_from_staggered_outage(ledger, cluster.members.reverse) }
ensure
  self.class.spoilt = true # followers are so by files of their own
end

Lab::Scenario.define 'forky', "Debian's next release: formation, an unattended recovery, a backup and a restore" do
  empty_repository
  fresh_cluster(backup_values(Lab::Scenario::ARCHIVING), { 'all' => 'forky' })
  self.class.spoilt = true
  expect_ok run_together
  expect_whole
  wait_until_archiving
  planned('backup')
  ledger = Lab::Ledger.new(cluster.members)
  ledger.keep do
    cluster.members.each do |machine|
      ledger.wait_for_rows(Lab::Scenario::ROWS)
      machine.shut_down
    end
  end
  boot(*cluster.members)
  wait_until_restored
  expect_whole(restarts: 1..1)
  wait_until_archived
  uuid = state_uuid
  planned('restore', '--latest', '--yes')
  expect_restored(ledger, uuid)
end
