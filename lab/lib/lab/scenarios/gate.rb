# frozen_string_literal: true

# No full state transfer destroys the last copy of a row: votes, rebuilds, and tables that do not replicate.
module Lab
  # What these have in common.
  class Scenario
    GATE_TABLE = 'CREATE OR REPLACE DATABASE gate; USE gate; CREATE TABLE orders (id INT PRIMARY KEY, note TEXT)'
    THOUSAND_ROWS = "INSERT INTO gate.orders SELECT seq, 'acknowledged' FROM gate.seq_1_to_1000"
    COUNT_ORDERS = 'SELECT COUNT(*) FROM gate.orders'

    private

    def gate_sql(machine, statements)
      machine.run('mariadb', '--batch', '--skip-column-names', '-e', "SET wsrep_sync_wait = 15; #{statements}").strip
    end

    # The status names the only copy, and a private server on it gives this answer. The copy is removed afterwards.
    def expect_in_kept_copy(machine, answer, query = COUNT_ORDERS)
      await_status(/#{machine.name}\S* keeps .*mysql\.diverged-/)
      socket = machine.run(*machine.puppet, 'galera', 'open_copy')[/--socket=\S+/]
      found = machine.run('mariadb', '--no-defaults', socket, '--batch', '--skip-column-names', '-e', query).strip
      expect found == answer, "the copy on #{machine.name} has #{found}, not #{answer}"
      machine.run(*machine.puppet, 'galera', 'open_copy', '--close')
      machine.run('rm', '-r', *kept_copies_of(machine))
    end

    def expect_gate_rows(count)
      found = cluster.members.map { |machine| gate_sql(machine, COUNT_ORDERS).to_i }
      expect found.uniq == [count], "the members have #{found} rows, not #{count}"
    end

    def write_rows_only_on(machine, engine = 'InnoDB')
      gate_sql(machine, "#{GATE_TABLE} ENGINE = #{engine}; #{Sql::LOCAL}; #{THOUSAND_ROWS}")
    end

    def vote_out(machine)
      provokes_vote
      write_rows_only_on(machine)
      gate_sql(cluster.members.find { |other| other.name != machine.name }, "INSERT INTO gate.orders VALUES (1, 'new')")
      wait_for_component(machine, 'Disconnected')
    end

    # db1 and db3 have 1,000 rows that db2 has lost. db3 is in maintenance, and db1 loses the vote.
    def tie_a_vote
      provokes_vote
      gate_sql(member(1), "#{GATE_TABLE}; #{THOUSAND_ROWS}")
      gate_sql(member(2), "#{COUNT_ORDERS}; #{Sql::LOCAL}; DELETE FROM gate.orders")
      planned('maintenance', member(3).certname, 'on', '--reason', 'disks', '--yes')
      gate_sql(member(2), "INSERT INTO gate.orders VALUES (1, 'new')")
      await_status(/you to choose between the data of db1/, /puppet galera rebuild cluster_1 db1/)
    end

    # What does not fit goes to a page file, which Galera releases only later.
    def overrun_gcache(donors)
      number = ->(machine, name) { gate_sql(machine, "SHOW STATUS LIKE '#{name}'").split.last.to_i }
      gate_sql(donors.first, 'CREATE TABLE gate.bulk (id INT PRIMARY KEY, text LONGTEXT)')
      missed = number.call(donors.first, 'wsrep_last_committed')
      Shell.wait_until('the gcache to lose what was missed', seconds: PLANNED_SECONDS) do
        donors.each { |machine| gate_sql(machine, 'REPLACE gate.bulk VALUES (1, REPEAT(RAND(), 5000));' * 100) }
        donors.all? { |machine| number.call(machine, 'wsrep_local_cached_downto') > missed }
      end
    end

    def without_room(machine)
      machine.run('sh', '-c', 'fallocate -l $(($(df --output=avail -B1 /var/lib | tail -n 1) - 400000000)) /var/filler')
      yield
    ensure
      machine.run('rm', '-f', '/var/filler')
    end
  end

  Scenario.define('vote-lost', 'a member that is voted out keeps its rows, and waits while there is no room') do
    formed_cluster
    vote_out(member(1))
    wait_until_restored
    expect_gate_rows 1
    expect_in_kept_copy(member(1), '1000')

    without_room(member(2)) do
      vote_out(member(2))
      await_status(/room on db2.* --discard/)
      expect kept_copies_of(member(2)).empty? && component(member(2)) != 'Primary', 'db2 has joined without room'
    end
    expect_ok run_on([member(2)])
    wait_until_restored
    expect_in_kept_copy(member(2), '1000')
  end

  Scenario.define('vote-tied', 'after a tied vote no start overwrites the loser, until an operator rebuilds it') do
    formed_cluster
    tie_a_vote
    member(1).run('systemctl', 'stop', Settings::MARIADB_UNIT)
    member(1).run('rm', '/var/lib/mysql/grastate.dat')
    expect !member(1).try('systemctl', 'start', Settings::MARIADB_UNIT).ok?, 'systemctl has started the loser'
    planned('maintenance', member(3).certname, 'off', '--yes')
    expect_in_kept_copy(member(3), '1000')
    expect_waiting_for run_on([member(1)]), 'an operator to choose'
    planned('rebuild', member(1).certname, '--yes')
    expect_gate_rows 1
    expect_in_kept_copy(member(1), '1000')
  end

  Scenario.define('vote-overruled', "an operator continues with the loser's data, and the winner keeps its own") do
    formed_cluster
    tie_a_vote
    planned('stop', '--yes')
    planned('bootstrap', member(1).certname, '--yes')
    planned('start')
    planned('maintenance', member(3).certname, 'off', '--yes')
    wait_until_restored
    expect_gate_rows 1000
    expect_in_kept_copy(member(2), '1')
    expect_in_kept_copy(member(3), '1000')
  end

  Scenario.define('vote-missed', 'a member that cannot apply an incremental transfer keeps its rows') do
    provokes_vote
    formed_cluster
    write_rows_only_on(member(3))
    member(3).run('systemctl', 'stop', Settings::MARIADB_UNIT)
    gate_sql(member(1), "INSERT INTO gate.orders VALUES (1, 'new')")
    member(3).run('systemctl', 'start', '--no-block', Settings::MARIADB_UNIT)
    wait_until_restored
    expect_gate_rows 1
    expect_in_kept_copy(member(3), '1000')
  end

  Scenario.define('rebuild', 'a member with a damaged redo log, and one that serves, get the data of the others') do
    with_ledger do
      damaged = member(3)
      damaged.run('systemctl', 'stop', Settings::MARIADB_UNIT)
      damaged.run('dd', 'if=/dev/urandom', 'of=/var/lib/mysql/ib_logfile0', 'bs=4k', 'count=4', 'conv=notrunc')
      damaged.run('systemctl', 'start', '--no-block', Settings::MARIADB_UNIT)
      await_status(/db3.*failed/)
      planned('rebuild', damaged.certname, '--discard', '--yes')
      expect kept_copies_of(damaged).empty?, '--discard has kept a copy'

      write_rows_only_on(member(1))
      without_room(member(1)) do
        expect_databases_untouched { planned('rebuild', member(1).certname, '--yes', exit_code: 2) }
      end
      planned('rebuild', member(1).certname, '--from', damaged.certname, '--yes')
      donor = server_journal(member(1)).scan(/Selected \S+ \((db\d)/).last
      expect donor == ['db3'], "the donor was #{donor}"
      expect_gate_rows 0
      expect_in_kept_copy(member(1), '1000')
    end
  end

  { 'rsync' => [], 'mariabackup' => ['mariadb-backup'] }.each do |method, packages|
    Scenario.define("local-tables-#{method}", 'MyISAM rows survive a full transfer that Galera chooses at a start') do
      parameters = { 'wsrep_sst_method' => method, 'wsrep_provider_options' => 'gcache.size=4M' }
      fresh_cluster('member_parameters' => parameters, 'more_packages' => packages)
      expect_ok run_together
      write_rows_only_on(member(3), 'MyISAM')
      member(3).run('systemctl', 'restart', Settings::MARIADB_UNIT)
      expect Dir.glob('var/lib/mysql/{galera-local,.galera}*', base: member(3).disk).empty?, 'a restart has left files'

      member(3).run('systemctl', 'stop', Settings::MARIADB_UNIT)
      overrun_gcache([member(1), member(2)])
      member(3).run('systemctl', 'start', Settings::MARIADB_UNIT)
      wait_until_restored
      expect_gate_rows 0
      expect_ok run_on([member(3)])
      expect_in_kept_copy(member(3), '1000')
    end
  end
end
