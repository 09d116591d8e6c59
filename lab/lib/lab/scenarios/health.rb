# frozen_string_literal: true

require 'json'

# Members that are Primary and yet fail or delay writes: status and health port must show it.
module Lab
  # Helpers of these scenarios.
  class Scenario
    WITH_HEALTH_PORT = { 'galera::watcher::health_port' => 9200 }.freeze
    HEALTH_CHECK = 'exec 3<>/dev/tcp/127.0.0.1/9200; printf "GET / HTTP/1.0\r\n\r\n" >&3; head -n 1 <&3'
    ORDERS = 'CREATE DATABASE IF NOT EXISTS probe; ' \
             'CREATE TABLE IF NOT EXISTS probe.orders (id INT AUTO_INCREMENT PRIMARY KEY, note TEXT)'
    NEW_ORDER = "INSERT INTO probe.orders (note) VALUES (REPEAT('x', 9000))"

    private

    def cluster_with_health_port
      formed_cluster(WITH_HEALTH_PORT)
      execute_sql(member(1), ORDERS)
      await_healthy
    end

    def execute_sql(machine, statements)
      with_session(machine) { |session| session.query(statements) }
    end

    def with_session(machine)
      session = Sql.new(machine)
      yield session
    ensure
      session.close
    end

    def await_health_check(machine, code, seconds: ToldStatus::MACHINE_SECONDS)
      Shell.wait_until("the health port of #{machine.name} to answer #{code}", seconds: seconds, every: 0.5) do
        machine.try('timeout', 5, 'bash', '-c', HEALTH_CHECK).out.split[1] == code.to_s
      end
    end

    # Waits until the overview has all these texts. The block runs before each try.
    def await_overview(*texts, seconds: ToldStatus::MACHINE_SECONDS)
      Shell.wait_until("the overview to show #{texts.join(' and ')}", seconds: seconds, every: 1) do
        yield if block_given?
        overview = server.machine.run('curl', '--silent', "#{ToldStatus::LOOPBACK}/plan/v1/overview")
        texts.all? { |text| overview.include?(text) }
      end
    end

    def await_healthy(seconds: NOTICED_SECONDS)
      await_overview('"problems":[]', seconds: seconds)
      cluster.members.each { |machine| await_health_check(machine, 200) }
    end

    # A binary log on a file system of 4 MB, while the block runs.
    def with_small_log_disk(machine)
      machine.run('sh', '-c', 'mkdir -p /srv/binlog && mount -t tmpfs -o size=4m tmpfs /srv/binlog && ' \
                              'chown mysql: /srv/binlog')
      options = "[mysqld]\nlog_bin = /srv/binlog/bin\nlog_slave_updates = ON\n"
      machine.write("#{option_folder(machine)}/90-binlog.cnf", options)
      machine.run('systemctl', 'restart', Settings::MARIADB_UNIT)
      wait_until_whole
      yield
    ensure
      self.class.spoilt = true
    end

    def option_folder(machine)
      machine.try('test', '-d', '/etc/my.cnf.d').ok? ? '/etc/my.cnf.d' : '/etc/mysql/mariadb.conf.d'
    end

    # Opens sessions of an ordinary account until the server refuses one.
    def with_all_connections_taken(machine)
      execute_sql(machine, 'SET GLOBAL max_connections = 10; CREATE USER IF NOT EXISTS crowd@localhost')
      12.times do |number|
        machine.run('systemd-run', '--collect', "--unit=crowd-#{number}", '--property=Restart=always',
                    '--property=RestartSec=1', '--property=StartLimitIntervalSec=0',
                    'mariadb', '--no-defaults', '--user=crowd', '--execute=SELECT SLEEP(600)')
      end
      Shell.wait_until('all connections to be taken', seconds: NOTICED_SECONDS) do
        execute_sql(machine, "SELECT COUNT(*) FROM information_schema.processlist WHERE user = 'crowd'") == [['10']]
      end
      yield
    ensure
      machine.try('systemctl', 'stop', 'crowd-*')
    end

    # Waits until the newest component that the watcher has recorded has these members, and returns all records.
    def await_component(machine, *members)
      Shell.wait_until("#{machine.name} to record a component of #{names(members)}", seconds: NOTICED_SECONDS) do
        recorded_components(machine).last&.fetch('members') == members.map(&:certname)
      end
      recorded_components(machine).tap { |records| note "#{machine.name} has recorded #{records.last(2).to_json}" }
    end

    def recorded_components(machine)
      file = machine.try('cat', '/var/lib/galera-watch/components.json')
      file.ok? ? JSON.parse(file.out) : []
    end
  end

  Scenario.table 'health', 'a member is Primary, and yet fails or delays writes' do
    setup do
      cluster_with_health_port
      run_rows
    end

    row 'weak-durability', 'status names settings that weaken durability, and stays healthy' do
      execute_sql(member(2), 'SET GLOBAL innodb_flush_log_at_trx_commit = 2')
      await_overview('innodb_flush_log_at_trx_commit')
      expect_status Scenario::HEALTHY,
                    saying: ["notice: #{member(2).certname} runs with innodb_flush_log_at_trx_commit = 2"]
      execute_sql(member(2), 'SET GLOBAL innodb_flush_log_at_trx_commit = 1')
      await_overview('"notices":[]')
    end

    row 'queries-rejected', 'a member that rejects queries fails its health check, and is degraded' do
      %w[ALL ALL_KILL].each do |mode|
        member(2).try('mariadb', '--execute', "SET GLOBAL wsrep_reject_queries = #{mode}")
        await_health_check(member(2), 503)
        expect_status Scenario::NOT_HEALTHY,
                      saying: ["#{member(2).certname} rejects queries", 'wsrep_reject_queries = NONE']
        execute_sql(member(2), 'SET GLOBAL wsrep_reject_queries = NONE')
        await_healthy
      end
    end

    row 'connections-exhausted', 'at max_connections root can log in, and the health check fails' do
      full = member(2)
      limit = execute_sql(full, 'SELECT @@max_connections').dig(0, 0)
      full.run('systemctl', 'stop', 'galera-watch')
      with_all_connections_taken(full) do
        full.run('systemctl', 'start', 'galera-watch')
        # The watcher takes the reserved connection for the moment of each poll.
        Shell.wait_until('root to log in', seconds: 5, every: 0.3) { Status.query(full, 'SELECT 1') }
        await_health_check(full, 503)
        await_overview('max_connections')
      end
      Shell.wait_until('the limit to be raised', seconds: 5) do
        Status.query(full, "SET GLOBAL max_connections = #{limit}")
      end
      await_healthy
    end

    row 'lock-left-behind', 'a short read lock is healthy, one that stays is degraded' do
      with_session(member(3)) do |backup|
        backup.query('FLUSH TABLES WITH READ LOCK')
        write = -> { execute_sql(member(1), Scenario::NEW_ORDER) }
        await_overview('Donor/Desynced', '"problems":[]', &write)
        await_overview('"health":"degraded"', seconds: 120, &write)
        expect_status Scenario::NOT_HEALTHY,
                      saying: ["#{member(3).certname} is desynced by a read or backup lock", ' s behind', 'next: ']
      end
      await_healthy
    end

    row 'writes-held-up', 'locks, flow control and a frozen server are noticed within 15 seconds' do
      with_impatient_client(member(2)) do
        ['FLUSH TABLES WITH READ LOCK', 'LOCK TABLES probe.orders WRITE',
         'BEGIN; SELECT id FROM probe.orders FOR UPDATE',
         'BACKUP STAGE START; BACKUP STAGE BLOCK_COMMIT'].each do |lock|
          with_session(member(2)) do |session|
            session.query(lock)
            expect_noticed lock, 'commits nothing'
          end
          await_healthy
        end
        with_session(member(3)) do |session|
          session.query('SET wsrep_on = OFF; LOCK TABLES probe.orders WRITE')
          expect_noticed 'a blocked applier', 'commits nothing'
        end
        await_healthy
        signal_database(member(2), 'STOP')
        expect_noticed 'a frozen server', '"health":"degraded"'
        signal_database(member(2), 'CONT')
      end
      await_healthy(seconds: Scenario::REPAIR_SECONDS)
    end

    row 'log-disk-full', 'a full disk on one member stops all writes: status names member and cause' do
      with_small_log_disk(member(3)) do
        await_healthy
        member(3).try('sh', '-c', 'cat /dev/zero >/srv/binlog/filler')
        stalled = Array.new(200).any? { Status.query(member(1), Scenario::NEW_ORDER).nil? }
        expect stalled, 'the full disk did not stop the writes'
        await_overview('flow control pauses the writes', seconds: 55)
        name = member(3).certname
        expect_status Scenario::NOT_HEALTHY, saying: ["#{name} has a full disk at /srv/binlog", "until #{name}"]
        await_health_check(member(3), 503)
        await_health_check(member(1), 200)
        member(3).run('rm', '/srv/binlog/filler')
        await_healthy(seconds: 120)
        execute_sql(member(1), Scenario::NEW_ORDER)
      end
    end
  end
end
