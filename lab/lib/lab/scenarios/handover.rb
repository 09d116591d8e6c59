# frozen_string_literal: true

require_relative '../clients/pooled_clients'
require_relative '../site/proxy_host'

# What applications notice when the writer moves by plan.
module Lab
  # What these have in common.
  class Scenario
    PROXIED = ProxyHost::VALUES.merge('proxy_parameters' => { 'read_bind' => '*:3307' }).freeze
    MIGRATION_SECONDS = 180

    private

    def behind_proxies(restarts: 0..0)
      formed_cluster
      change(PROXIED)
      with_proxies do
        start_proxies
        yield
      end
      expect_whole(restarts: restarts)
    end

    def with_clients(kinds = ['ActiveRecord', 'no pool'], &)
      expect Status.query(member(1), PooledClients::SCHEMA), 'the tables could not be created'
      @clients = PooledClients.new(proxies, kinds, log: File.join(log_dir, 'clients.log'))
      @clients.keep(&)
      counts = cluster.members.map do |machine|
        Integer(Status.query(machine, 'SET wsrep_sync_wait = 1; SELECT SUM(orders) FROM pool.accounts'))
      end
      expect counts.min >= @clients.committed, "#{@clients.committed} were acknowledged, but the members have #{counts}"
    end

    # Since the last such call
    def expect_no_faults
      @clients.end_period.tap do |requests|
        note requests.to_s
        expect requests.faults.empty?, "clients had #{requests.faults}"
      end
    end

    def expect_unnoticed
      requests = expect_no_faults
      expect requests.counts.keys == [:done] && requests.members.one?, "clients failed, or moved: #{requests.members}"
    end

    # `options`: of the program mariadb
    def application_session(statements, *options, &)
      client = BalancedClient.new(proxies.first, '--user=pooled', '--database=pool', *options)
      client_session(client, statements, &)
    end

    def expect_session(session, what)
      answer = ask_session(session, 'SELECT 1;')
      expect answer == '1', "#{what} was closed: #{answer}"
    end

    # The reader's member becomes the writer, and hands over again.
    def expect_switchovers_to_spare_others
      old = await_writer
      application_session('', '--port=3307') do |reading, reader|
        application_session('START TRANSACTION WITH CONSISTENT SNAPSHOT;', "--host=#{old.address}") do |direct, _|
          expect reader.name != old.name, 'the read port leads to the writer'
          [reader, old].each { |successor| expect_switchover_to(successor) }
          expect_session(reading, 'a session of the read port')
          expect_session(direct, 'a direct session')
        end
      end
    end

    def expect_switchover_to(successor)
      proxies.last.systemctl('reload')
      planned('switchover', successor.certname, '--yes')
      expect_writer successor
      expect_no_faults
      expect @clients.end_period.members == [successor.certname], 'clients are left on the old writer'
    end

    def expect_switchover_to_wait_for(work, statements)
      application_session(statements) do |session, _|
        said = planned('switchover', '--max-wait', '5s', '--yes', exit_code: 1)
        expect said.match?(/for a #{work} of pooled@proxy1.*stays the writer/m), "it does not name the #{work}: #{said}"
        expect_session(session, "a session with a #{work}")
        expect_unnoticed
        yield session if block_given?
      end
    end

    # The old process of a proxy checks nothing any more, so the member itself must close its sessions.
    def expect_pools_to_leave_read_only_writer
      old = await_writer
      proxies.each { |proxy| proxy.systemctl('reload') }
      Status.query(old, 'SET GLOBAL read_only = ON')
      await_writer(other_than: old)
      note @clients.end_period.to_s
      expect_unnoticed
      Status.query(old, 'SET GLOBAL read_only = OFF')
    end

    # Yields when it has begun.
    def expect_migration_to_finish
      command = [*proxies.first.inside, RbConfig.ruby, File.join(Settings.project_dir, 'lab/server/migration.rb'),
                 proxies.first.address, MIGRATION_SECONDS.to_s]
      output = IO.popen(command, err: %i[child out]) do |migration|
        first = migration.gets
        yield
        "#{first}#{migration.read}"
      end
      expect Process.last_status.success?, "the migration has failed: #{output}"
      note output[/migrated \S+/]
    end
  end

  Scenario.table 'switchovers', 'what pools behind two proxies notice when the writer moves, or must stay' do
    setup { behind_proxies { run_rows } }

    row 'writer-spared', 'port checks, a locking dump and a rebuild leave the writer and its clients alone' do
      expect_port_checks_to_block_nobody
      expect_careful_health_port(member(1))
      with_clients do
        expect_locking_dump_to_finish
        expect_rebuild_to_spare_writer
      end
    end

    row 'under-load', 'pools behind two proxies: no stale read, no deadlock, no transaction cut' do
      with_clients(['ActiveRecord', 'no pool', 'no pause']) do
        expect_switchovers_to_spare_others
        expect_pools_to_leave_read_only_writer
      end
      expect_everywhere "SELECT COUNT(*) FROM information_schema.PLUGINS WHERE PLUGIN_NAME LIKE 'metadata%'", /\A0\z/
    end

    row 'long-work', 'a migration of three minutes survives; long work is cut only on request' do
      with_clients do
        expect_switchover_to_wait_for('lock', 'CREATE TABLE jobs (id INT PRIMARY KEY); LOCK TABLES jobs READ;')
        expect_switchover_to_wait_for('transaction', 'BEGIN; INSERT INTO jobs VALUES (1);') do |session|
          planned('switchover', '--cut', '--yes')
          expect ask_session(session, 'COMMIT; SELECT 1;') != '1', 'the transaction has outlasted --cut'
        end
        expect_no_faults
        expect_migration_to_finish { note planned('switchover', '--yes').lines.uniq.join }
        expect expect_no_faults.members.size == 2, 'the writer has not moved once'
      end
    end

    row 'stops-by-hand', 'systemctl restart and a reboot let short transactions finish' do
      with_clients do
        member(1).run('mariadb', '--execute', 'CREATE OR REPLACE TABLE pool.jobs (id INT PRIMARY KEY)')
        expect_transaction_to_survive("restart #{Settings::MARIADB_UNIT}")
        Firmware.on(cluster.members) { expect_transaction_to_survive('reboot') }
        expect_stop_in_spite_of_long_work
      end
    end
  end
end
