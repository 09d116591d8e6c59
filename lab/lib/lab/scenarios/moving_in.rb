# frozen_string_literal: true

# Data comes into a cluster from a server outside of it, as in docs/moving-in.md.

module Lab
  # What these have in common.
  class Scenario
    AS_REPLICA = { 'extra_settings' => 'log_slave_updates = ON' }.freeze
    OLD_SETTINGS = "[mysqld]\nbind_address = 0.0.0.0\nlog_bin = bin\nbinlog_format = ROW\nserver_id = 77\n"
    OLD_STORE = <<~SQL
      CREATE DATABASE store; USE store;
      CREATE TABLE orders (id INT PRIMARY KEY, note TEXT); CREATE TABLE audit (id SERIAL PRIMARY KEY, of_order INT);
      CREATE ROLE clerk; GRANT SELECT, INSERT, EXECUTE ON store.* TO clerk;
      CREATE USER till IDENTIFIED BY 'lab'; GRANT clerk TO till; SET DEFAULT ROLE clerk FOR till;
      CREATE USER `o'brien`@'10.%' IDENTIFIED BY 'lab' WITH MAX_USER_CONNECTIONS 5;
      GRANT SELECT (id) ON orders TO `o'brien`@'10.%';
      CREATE TRIGGER noted AFTER INSERT ON orders FOR EACH ROW INSERT audit (of_order) VALUES (NEW.id);
      CREATE PROCEDURE sell (n INT) INSERT orders VALUES (n, UUID());
      GRANT EXECUTE ON PROCEDURE sell TO `o'brien`@'10.%';
      CREATE VIEW total AS SELECT COUNT(*) FROM orders;
      INSERT orders SELECT -CAST(seq AS SIGNED), MD5(seq) FROM seq_1_to_20000;
    SQL
    STORE_CONTENTS = <<~SQL
      SET wsrep_sync_wait = 15; SELECT * FROM store.total; CHECKSUM TABLE store.orders, store.audit;
      SHOW GRANTS FOR till; SHOW GRANTS FOR clerk; SHOW GRANTS FOR `o'brien`@'10.%';
      SELECT User, Host FROM mysql.user WHERE User = 'late'; SELECT name, definer, body FROM mysql.proc WHERE db = 'store'
    SQL

    private

    # A machine with MariaDB that Puppet never manages
    def with_old_server
      fresh_cluster(AS_REPLICA)
      self.class.spoilt = true
      @new_members = cluster.members
      expect_ok run_together
      await_end_of_work
      cluster.renew(['db4'], installed: true)
      @new_members.each { |machine| machine.run('ip', 'neighbour', 'flush', 'all') } # of an earlier db4
      member(4).write('/etc/mysql/mariadb.conf.d/90-old.cnf', OLD_SETTINGS)
      member(4).run('systemctl', 'restart', 'mariadb')
      as_root(member(4), OLD_STORE)
      yield member(4)
    ensure
      member(4).destroy if member(4).exist?
    end

    def follow_move(*headings)
      guide = Guide.new('docs/moving-in.md', domain: Settings::DOMAIN)
      headings.flat_map { |heading| guide.steps(heading) }.flat_map { |step| Guide.commands(step.text) }.each do |one|
        type(Guide::Command.new(where: one.where.sub('old', 'db4'),
                                line: "set -o pipefail; #{one.line.gsub(Settings.certname('old'), member(4).address)}"))
      end
    end

    def sell(machine, number)
      member(3).try('mariadb', '--no-defaults', '--host', machine.address, '--user=till', '--password=lab',
                    '--execute', "CALL store.sell(#{number})").ok?
    end

    # The application writes until the server refuses. The thread's value: its last order, and the time of that.
    def sell_until_refused(machine)
      Thread.new do
        last = [0, Shell.now]
        last = [last.first + 1, Shell.now] while sell(machine, last.first + 1)
        last
      end
    end

    def expect_store_of(old)
      as_root(member(1), "DO MASTER_GTID_WAIT('#{as_root(old, 'SELECT @@gtid_binlog_pos')}', 20)")
      wanted = as_root(old, STORE_CONTENTS)
      @new_members.each do |machine|
        found = as_root(machine, STORE_CONTENTS)
        expect found == wanted, "#{machine.name} has #{found.lines - wanted.lines}, not #{wanted.lines - found.lines}"
      end
    end

    def expect_replica_stopped
      expect as_root(member(1), "SHOW STATUS LIKE 'Slaves_running'").split.last == '0', 'the replica has started'
      await_status(/db1\S* was a replica of another server/)
    end
  end
end

Lab::Scenario.define 'move-in', 'a server on another host moves into the cluster under writes, with its accounts' do
  with_old_server do |old|
    application = sell_until_refused(old)
    follow_move('Prepare', 'Dump', 'Replicate')
    as_root(old, "CREATE USER late IDENTIFIED BY 'lab'; CREATE PROCEDURE store.late () DO 0")
    follow_move('Check')
    expect application.alive?, 'the application was refused before the cut-over'
    follow_move('Cut over')
    expect application.join(30), 'the old server still takes writes'
    sold, last_write = application.value
    expect sell(member(2), 0), 'the application cannot write to the cluster'
    gap = Lab::Shell.now - last_write
    note format('%<sold>d writes during the move, and %<gap>.2f s without any', sold: sold, gap: gap)
    expect sold.positive? && gap < 10, 'the application could not write for too long'
    as_root(member(2), 'USE store; DELETE FROM orders WHERE id = 0; DELETE FROM audit WHERE of_order = 0')
    expect_store_of old
    follow_move('Clean up')
    await_status(/\A\S+ healthy/, /\A(?!.*differ)/m)
  end
end

Lab::Scenario.define 'replica-takes-transfer', 'a replica resumes after a restart, and not after a full transfer' do
  with_old_server do |old|
    replica = member(1)
    follow_move('Prepare', 'Dump', 'Replicate')
    replica.run('systemctl', 'restart', Lab::Settings::MARIADB_UNIT)
    expect sell(old, 1), 'the old server takes no writes'
    expect_store_of old

    await_end_of_work
    Lab::Shell.wait_until("the preview to name the replica, after the watcher's next probe", seconds: 30) do
      galera('rebuild', Lab::Settings::CLUSTER, replica.certname).out.include?('is a replica of another server')
    end
    planned('rebuild', replica.certname, '--yes')
    expect sell(old, 2), 'the old server takes no writes'
    expect !server_journal(replica).split('SST received').last.include?('Slave SQL thread init'), 'it replicated again'
    expect_replica_stopped
    replica.run('systemctl', 'restart', Lab::Settings::MARIADB_UNIT)
    expect_replica_stopped

    position = server_journal(replica).scan(/Slave SQL thread exiting.*GTID position ('.*?')/).last.first
    as_root(replica, "SET GLOBAL gtid_slave_pos = #{position}; START SLAVE")
    replica.run('rm', '/var/lib/galera-member/status/replica-stopped.json')
    expect_store_of old
    await_status(/\A\S+ healthy/, /\A(?!.*replica of)/m)
  end
end
