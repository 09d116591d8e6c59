# frozen_string_literal: true

# The method of state transfers that a new cluster of galera::member chooses.
module Lab
  # What it needs.
  class Scenario
    DEFAULT_MEMBER = "node default { class { 'galera::member': cluster => 'cluster_1' } }\n"

    private

    def donor?(machine)
      Status.wsrep(machine)&.fetch('wsrep_local_state_comment') == 'Donor/Desynced'
    end

    def stop_for_full_transfers(*numbers)
      wait_for_watchers_runs_to_end
      numbers.each { |number| stop_database(member(number)) }.each do |number|
        member(number).run('sh', '-ec', 'cd /var/lib/mariadb 2>/dev/null || cd /var/lib/mysql; rm grastate.dat')
        member(number).run('systemctl', 'start', '--no-block', 'mariadb')
      end
    end

    # Without the donor's pause, db3 becomes Synced and cannot open the table.
    def expect_transfer_to_outlast_ddl
      as_root(member(1), 'CREATE TABLE lab.altered (id INT PRIMARY KEY)')
      stop_for_full_transfers(3)
      columns = (1..).each
      Shell.wait_until('the first transfer to end', seconds: REPAIR_SECONDS, every: 0.2) do
        Status.query(member(1), "ALTER TABLE lab.altered ADD c#{columns.next} TINYINT") # a donor may refuse it
        component(member(3)) || server_journal(member(3)).match?(/Will never receive state|SST failed/)
      end
      wait_until_restored
      expect_everywhere 'SELECT COUNT(*) FROM lab.altered', /\A0\z/
    end

    def expect_only_donor_to_serve(ledger)
      bytes = -> { bytes_received(member(2)) + bytes_received(member(3)) }
      begun = bytes.call + 2_000_000
      Shell.wait_until('a part of the transfer', seconds: REPAIR_SECONDS) { bytes.call > begun }
      ledger.wait_for_rows(ROWS)
      expect health_answer(member(1), "GET /\n").include?('200 OK'), 'the only member that serves answers 503'
      expect donor?(member(1)), 'the writes have waited for the transfer'
    end
  end

  Scenario.define 'transfer-by-default',
                  'galera::member chooses mariabackup: the only donor serves, a joiner waits, all is encrypted' do
    self.from_nothing = true
    fresh_cluster('galera::watcher::health_port' => 9200)
    declare_node(Scenario::DEFAULT_MEMBER)
    expect_ok run_together
    expect_everywhere 'SELECT @@wsrep_sst_method', /\Amariabackup\z/
    complete_address_lists
    expect_quiet_runs
    keep_ledger do |ledger|
      expect_transfer_to_outlast_ddl
      Network.throttle(%w[db1], 2) do
        stop_for_full_transfers(3, 2)
        expect_only_donor_to_serve(ledger)
        Machine.cut([member(1)]) # the waiting joiner has no time limit
      end
      boot(member(1))
      wait_until_restored
    end
    expect_encrypted
  ensure
    self.class.spoilt = true
    declare
  end

  Scenario.define 'transfer-by-fallback', 'one of the first members pins its own packages: all use rsync with TLS' do
    self.from_nothing = true
    fresh_cluster
    version = member(3).run('apt-cache', 'policy', 'mariadb-server')[/Candidate: (\S+)/, 1]
    declare_node(Scenario::DEFAULT_MEMBER + <<~PUPPET)
      node '#{member(3).certname}' {
        class { 'galera::member':
          cluster        => 'cluster_1',
          packages       => ['mariadb-server', 'mariadb-client'],
          package_ensure => '#{version}',
        }
      }
    PUPPET
    expect_ok run_together
    expect_everywhere 'SELECT @@wsrep_sst_method', /\Arsync\z/
    complete_address_lists
    expect_quiet_runs
    expect_encrypted
  ensure
    self.class.spoilt = true
    declare
  end

  Scenario.table 'mariabackup-faults', 'what goes wrong around a transfer by mariabackup' do
    setup { run_rows { formed_cluster(Scenario::BY_BACKUP) } }

    # db3 misses that db2 has joined, and so sends it too little of the certification index.
    row 'donor-just-joined', 'the last step of a full transfer fails under writes: no row is skipped' do
      keep_ledger do |ledger|
        [3, 2].each { |number| stop_database(member(number)) }.each.with_index(2) do |number, size|
          member(number).run('sh', '-c', 'rm /var/lib/mysql/grastate.dat && systemctl start --no-block mariadb')
          wait_for_size(member(1), size)
        end
        await_journal(member(3), Settings::MARIADB_UNIT, /Shifting PRIMARY -> JOINER(?!.*-> JOINED)/m)
        as_root(member(1), 'SET GLOBAL wsrep_desync = ON')
        await_journal(member(2), Settings::MARIADB_UNIT, /node restart required/)
        as_root(member(1), 'SET GLOBAL wsrep_desync = OFF')
        expect_back_by_itself(ledger, restarts: 0..0)
        expect server_journal(member(2)).match?(/restart required.*Local state: 0{8}/m),
               'db2 has kept its doubtful data'
      end
    end

    # With MariaDB's own sst-initial-timeout, the joiner gives up after 300 seconds.
    row 'long-wait', 'no donor is free for 330 seconds: the joiner waits, and then joins' do
      keep_ledger do |ledger|
        [1, 2].each { |number| as_root(member(number), 'SET GLOBAL wsrep_desync = ON') }
        stop_for_full_transfers(3)
        await_journal(member(3), Settings::MARIADB_UNIT, /Shifting OPEN -> PRIMARY(?!.*-> CLOSED)/m)
        pid = member(3).run('pidof', 'mariadbd').strip
        Shell.wait_until('the joiner to be 330 seconds old', seconds: 400, every: 5) do
          Integer(member(3).run('ps', '-o', 'etimes=', pid)) >= 330
        end
        expect !component(member(3)), 'db3 has not waited for a donor'
        [1, 2].each { |number| as_root(member(number), 'SET GLOBAL wsrep_desync = OFF') }
        expect_back_by_itself(ledger, restarts: 0..0)
        expect member(3).run('pidof', 'mariadbd').strip == pid, 'db3 has needed another start'
      end
    end

    row 'power-cut-after', 'a power cut just after a transfer by mariabackup damages no account' do
      self.class.spoilt = true
      as_root(member(1), Scenario::APPLICATION_ACCOUNT)
      member(3).run('sh', '-c', 'systemctl stop mariadb && rm /var/lib/mysql/grastate.dat && systemctl start mariadb')
      await_package_upgrade(member(3))
      cut member(3)
      boot member(3)
      wait_until_restored
      expect_system_tables_whole
    end

    row 'site-files', "a transfer suits the site's files, and rebuilds bring a missing table" do
      self.class.spoilt = true
      cluster.members.each { |machine| SiteHistory.give_files(machine, SiteHistory::FOR_OWN_TOOLS) }
      keep_ledger do |ledger|
        expect_databases_untouched { expect_ok run_together }
        stop_for_full_transfers(3)
        wait_until_restored
        ledger.wait_for_rows(Scenario::ROWS)
      end
      expect_site_files
      expect_way_to_missing_table
    ensure
      declare
    end

    row 'donor-error', "the status quotes the donor's error, attempts slow down, and rsync is a way out" do
      self.class.spoilt = true
      keep_ledger do |ledger|
        [1, 2].each do |number|
          member(number).write('/etc/mysql/conf.d/site.cnf', "[sst]\ninno-backup-opts = --misspelt\n")
        end
        stop_for_full_transfers(3)
        note await_status(/on the donor db\d\S+: .*unknown option '--misspelt'/, /attempts are now \d+ s apart/)
        await_journal(member(3), Settings::MARIADB_UNIT, /the next attempt waits/)
        change(Scenario::BY_BACKUP.merge('member_parameters' => { 'wsrep_sst_method' => 'rsync', 'wait' => 10 }))
        run_on(cluster.members)
        wait_until_restored
        ledger.wait_for_rows(Scenario::ROWS)
        Shell.wait_until('all to use rsync', seconds: 300, every: 2) do
          cluster.members.all? { |machine| machine.try('mariadb', '-e', 'SELECT @@wsrep_sst_method').out['rsync'] }
        end
        await_end_of_work
      end
    end
  end
end
