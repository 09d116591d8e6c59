# frozen_string_literal: true

# Settings with which the module keeps commits from being lost, and data from being sent unencrypted.

module Lab
  # Steps of these scenarios.
  class Scenario
    PLAN_OPTION_FILE = '/etc/mysql/mariadb.conf.d/80-galera.cnf'

    private

    def expect_sync_binlog(wanted)
      found = asked_of_all('SELECT @@sync_binlog').values
      expect found == wanted, "sync_binlog is #{found}, not #{wanted}"
    end

    def restart_by_hand(machine)
      machine.run('systemctl', 'restart', Settings::MARIADB_UNIT)
      wait_until_whole
    end

    # As the script of the given role prints it. The address is the member's own.
    def transfer_script_error(machine, role)
      machine.try('runuser', '-u', 'mysql', '--', 'timeout', '20', 'wsrep_sst_rsync', '--role', role, '--address',
                  '127.0.0.1', '--datadir', '/var/lib/mysql/', '--parent', '1').err
    end
  end
end

Lab::Scenario.define 'sync-binlog', 'sync_binlog is 1 unless the user sets it, and reaches running servers' do
  manual_runs
  fresh_cluster
  note 'db2 has a value in a file that is read before that of the cluster'
  member(2).write('/etc/mysql/conf.d/own.cnf', "[server]\nsync-binlog = 0\n")
  expect_ok run_together
  expect_whole
  expect_sync_binlog %w[1 0 1]
  expect_second_run_changes_nothing

  note 'db1 runs as an earlier release started it; db3 gets a value by SET GLOBAL'
  member(1).run('sed', '-i', '/^sync_binlog/d', Lab::Scenario::PLAN_OPTION_FILE)
  restart_by_hand(member(1))
  member(3).run('mariadb', '--execute', 'SET GLOBAL sync_binlog = 0')
  expect_sync_binlog %w[0 0 0]
  runs = expect_databases_untouched { run_together.tap { |all| expect_ok all } }
  expect runs.first.output.include?('Galera_observe[look]/running_defaults: set sync_binlog = 1'), 'it is not reported'
  expect_sync_binlog %w[1 0 0]
ensure
  self.class.spoilt = true
end

Lab::Scenario.define 'transfer-without-stunnel', 'rsync sends nothing, or clear text while sst_tls is false' do
  manual_runs
  formed_cluster
  self.class.spoilt = true
  cluster.members.each do |machine|
    machine.run('dpkg', '--purge', 'stunnel4')
    forbid_stunnel(machine)
  end
  runs = expect_databases_untouched { run_together }
  runs.each do |run|
    expect run.output.match?(/Error:.*package stunnel4.*SELinux/), "#{run.name} does not say what is missing"
  end
  %w[donor joiner].each do |role|
    error = transfer_script_error(member(1), role)
    expect error.include?('STUNNEL_IS_MISSING'), "the script of a #{role} is not blocked: #{error}"
  end

  note 'db3 is started by hand, and needs a transfer'
  stop_database(member(3))
  member(3).run('rm', '/var/lib/mysql/grastate.dat')
  expect !member(3).try('systemctl', 'start', Lab::Settings::MARIADB_UNIT).ok?, 'db3 has joined'
  member(3).run('systemctl', 'stop', Lab::Settings::MARIADB_UNIT)
  said = run_agent(member(3)).output
  expect said.include?('rsync needs stunnel') && !said.include?('Galera_member['), 'the agent of db3 tried to start it'

  note 'with sst_tls => false it joins'
  change('member_parameters' => { 'sst_tls' => false })
  expect_ok [run_agent(member(1)), run_agent(member(2)), run_agent(member(3))]
  expect_whole
  expect row_on_the_wire { take_full_transfer(member(3)) }.positive?, 'the row was not seen without sst_tls'
  expect member(3).run('journalctl', '-t', 'rsyncd').match?(/rsync to \S+ from \h+@/), 'no donor had to log in'

  note 'the package can be installed, and sst_tls has its default again'
  cluster.members.each { |machine| machine.run('rm', Lab::Scenario::APT_PIN) }
  change({})
  expect_databases_untouched { 2.times { expect_ok run_together } }
  expect row_on_the_wire { take_full_transfer(member(3)) }.zero?, 'a row was seen on the wire'
  expect_whole
end
