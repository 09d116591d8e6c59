# frozen_string_literal: true

# The settings by which the module finds its server, its data and its logs: docs/settings.md has their table.
module Lab
  # What these have in common.
  class Scenario
    PLACE = '/srv/db'
    # Each group is changed with one restart.
    MOVED_PLACES = {
      'sockets-and-logs' => {
        'socket' => '/run/mysqld/mariadb.sock', 'port' => 3307, 'pid_file' => '/run/mysqld/mariadb.pid',
        'log_error' => "#{PLACE}/error.log", 'slow_query_log_file' => "#{PLACE}/slow.log",
        'general_log_file' => "#{PLACE}/general.log", 'tmpdir' => PLACE, 'log_bin' => "#{PLACE}/bin",
        'relay_log' => "#{PLACE}/relay", 'wsrep_provider_options' => "gcache.name=#{PLACE}/galera.cache"
      },
      'data' => { 'datadir' => "#{PLACE}/data" }
    }.freeze
    REFUSED_PLACES = {
      { 'innodb_log_group_home_dir' => PLACE } => 'files ib_logfile* behind',
      { 'innodb_data_home_dir' => PLACE } => 'files ibdata* behind',
      { 'aria_log_dir_path' => PLACE } => 'files aria_log* behind',
      { 'wsrep_data_home_dir' => PLACE } => 'would move grastate.dat',
      { 'wsrep_provider_options' => 'gmcast.listen_addr=tcp://0.0.0.0:5567' } => 'would listen on port 5567',
      { 'unix_socket' => 'OFF' } => 'root could not log in'
    }.freeze

    private

    def server_variables(machine)
      Sql.new(machine).then { |sql| sql.query('SHOW GLOBAL VARIABLES').to_h.tap { sql.close } }
    end

    def change_in_turns(options)
      before = database_pids
      change_options('mysqld' => options)
      run_until_settled(rounds: 5)
      expect_restarted_by_turns(before)
      expect_none_drained
    end

    def expect_none_drained
      expect_whole
      await_status(/\A\S+ healthy/, /\A(?!.*drained)/m)
    end

    def expect_values(options, there:)
      cluster.members.product(options.to_a) do |machine, (name, value)|
        found = server_variables(machine).fetch(name == 'log_bin' ? 'log_bin_basename' : name).to_s
        expect found.include?(value.to_s.split('=').last) == there, "#{machine.name} has #{name} = #{found}"
      end
    end
  end

  Scenario.table 'places', 'settings that move a socket, a log or the data' do
    setup do
      manual_runs
      formed_cluster
      self.class.spoilt = true
      cluster.members.product([Scenario::PLACE, "#{Scenario::PLACE}/data"]) do |machine, folder|
        machine.run('install', '-d', '-o', 'mysql', '-g', 'mysql', folder)
      end
      keep_ledger { |ledger| run_rows(ledger) { ledger.wait_for_rows(10) } }
    end

    Scenario::MOVED_PLACES.each do |group, options|
      row group, 'changed in turns, and changed back' do |ledger|
        [true, false].each do |moved|
          change_in_turns(moved ? options : {})
          expect_values(options, there: moved)
          ledger.wait_for_rows(10)
        end
      end
    end

    row 'taken-back', 'a log in a missing folder, or no port for clients, is taken back' do
      { { 'log_error' => '/var/log/db/error.log', 'tmpdir' => '/srv/db-tmp' } => 'missing: /var/log/db, /srv/db-tmp',
        { 'skip_networking' => true } => 'refused clients' }.each do |options, reason|
        change_options('mysqld' => options)
        expect_failed_with([run_agent(member(3))], reason)
        change_options({})
        run_until_settled
        expect_none_drained
      end
    end

    row 'refused', 'a setting that would leave files behind is refused before a drain' do
      Scenario::REFUSED_PLACES.each do |options, reason|
        change_options('mysqld' => options)
        expect_failed_with(expect_databases_untouched { [run_agent(member(3))] }, reason)
      end
      change_options({})
      expect_ok(expect_databases_untouched { run_together })
      expect_none_drained

      note 'the redo log is moved by hand on one member'
      change_options('mysqld' => { 'innodb_log_group_home_dir' => Scenario::PLACE })
      expect_failed_with([run_agent(member(3))], 'stop one member at a time')
      stop_database(member(3))
      member(3).run('mv', '/var/lib/mysql/ib_logfile0', Scenario::PLACE)
      expect_ok run_agent(member(3))
      expect_none_drained
    end
  end
end
