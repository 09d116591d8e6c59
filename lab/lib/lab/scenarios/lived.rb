# frozen_string_literal: true

require_relative '../site/earlier_release'

# What happens to a cluster over the years: power cuts during DDL, a forced quorum, restored backups and snapshots.
module Lab
  # What these scenarios share.
  class Scenario
    ZERO_UUID = '00000000-0000-0000-0000-000000000000'
    SLOW_ALTER = 'ALTER TABLE lab.orders ADD CONSTRAINT slow CHECK (LENGTH(SHA2(REPEAT(v, 100000), 512)) > 0), ' \
                 'ALGORITHM = COPY'
    # What a snapshot of a member's virtual machine puts back, as far as the cluster is concerned
    MACHINE_STATE = %w[var/lib/mysql var/lib/galera-member var/lib/galera-watch var/cache/puppet/state].freeze

    private

    def create_orders(rows)
      as_root(member(1), 'CREATE DATABASE IF NOT EXISTS lab; USE lab; ' \
                         'CREATE OR REPLACE TABLE orders (id INT PRIMARY KEY, v CHAR(32)); ' \
                         "INSERT INTO orders SELECT seq, MD5(seq) FROM seq_1_to_#{rows}")
    end

    # Each in a transaction of its own
    def add_orders(machine, ids)
      as_root(machine, ids.map { |id| "INSERT INTO lab.orders (id) VALUES (#{id});" }.join)
    end

    def expect_orders(ids)
      cluster.members.each do |machine|
        found = as_root(machine, 'SET wsrep_sync_wait = 1; SELECT id FROM lab.orders ORDER BY id').split.map(&:to_i)
        expect found == ids.to_a, "#{machine.name} lacks #{(ids.to_a - found).first(9)}, and has #{found - ids.to_a}"
      end
    end

    def start_long_alter
      member(1).run('systemd-run', '--collect', '--quiet', 'mariadb', '--execute', SLOW_ALTER)
      Shell.wait_until('the ALTER TABLE to run on all members', seconds: NOTICED_SECONDS) do
        cluster.members.all? { |machine| machine.run('cat', '/var/lib/mysql/grastate.dat').include?(ZERO_UUID) }
      end
    end

    # db3 is cut off and made Primary by hand. It writes row 100, the others write rows 2 to 7.
    def with_forced_quorum
      create_orders(1)
      split([member(1), member(2)], [member(3)]) do
        force_quorum_on_db3
        wait_for_status('both Primary')
        yield
      end
    end

    # After db3 was cut off. Both sides then take writes.
    def force_quorum_on_db3
      wait_for_component(member(3), 'non-Primary')
      wait_for_size(member(1), 2)
      member(3).set_provider_option('pc.bootstrap', 1)
      wait_for_component(member(3), 'Primary')
      add_orders(member(3), [100])
      add_orders(member(1), 2..7)
    end

    def wait_for_status(text)
      Shell.wait_until("the status to say '#{text}'", seconds: NOTICED_SECONDS) { galera('status').out.include?(text) }
    end

    def expect_copy_kept(machine)
      copies = Dir.glob(File.join(machine.disk, 'var/lib/mysql.diverged-*/lab/orders.ibd'))
      expect copies.length == 1, "#{machine.name} has #{copies.length} copies of its old data"
      wait_for_status('mysql.diverged-')
      machine.run('sh', '-c', 'rm -r /var/lib/mysql.diverged-*')
    end

    def back_up_and_drop
      member(1).run('env', 'DEBIAN_FRONTEND=noninteractive', 'apt-get', 'install', '-qq', '-y', 'mariadb-backup')
      create_orders(2)
      member(1).run('sh', '-c', 'rm -rf /srv/backup && mariadb-backup --backup --user=root --target-dir=/srv/backup &&
                                 mariadb-backup --prepare --target-dir=/srv/backup')
      as_root(member(1), 'DROP TABLE lab.orders')
    end

    def stop_all_and_restore
      cluster.members.each { |machine| stop_database(machine) }
      member(1).run('sh', '-c', 'rm -rf /var/lib/mysql/* && mariadb-backup --copy-back --target-dir=/srv/backup &&
                                 chown -R mysql: /var/lib/mysql')
    end

    # While the machines are off, with their disks as the working directory
    def on_stopped_disks(script)
      cluster.members.each(&:sync)
      cut(*cluster.members)
      cluster.members.each { |machine| Shell.run('sh', '-ec', "cd #{machine.disk}; #{script}; sync --file-system .") }
      boot(*cluster.members)
    end
  end

  Scenario.table 'forced-side', 'a member that is cut off is made Primary by hand' do
    setup do
      manual_runs
      run_rows { formed_cluster }
    end

    row 'rebooted', 'a member is made Primary by hand and rebooted, with no agent run: it takes a full transfer' do
      with_forced_quorum { cut(member(3)) }
      boot(member(3))
      Shell.wait_until('db3 to refuse its start', seconds: Scenario::NOTICED_SECONDS) do
        member(3).try('systemctl', 'is-failed', '--quiet', Settings::MARIADB_UNIT).ok?
      end
      expect_ok run_agent(member(3))
      run_until_settled
      expect_whole
      expect_orders(1..7)
      expect_copy_kept(member(3))
    end

    row 'kept', 'the majority is restarted, and joins a member that was made Primary by hand: it takes its data' do
      with_forced_quorum do
        add_orders(member(3), 101..120)
        [1, 2].each { |number| member(number).run('systemctl', 'stop', Settings::MARIADB_UNIT) }
      end
      [1, 2].each { |number| member(number).run('systemctl', 'start', Settings::MARIADB_UNIT) }
      wait_for_status('has writes that the others have lost')
      2.times { run_until_settled }
      expect_whole
      expect_orders([1, *100..120])
      [1, 2].each { |number| expect_copy_kept(member(number)) }
    end
  end
end

Lab::Scenario.define 'power-cut-in-ddl', 'power fails everywhere during ALTER TABLE: the same cluster comes back' do
  formed_cluster
  create_orders(20_000)
  uuid = state_uuid
  start_long_alter
  cut(*cluster.members)
  boot(*cluster.members)
  wait_until_restored
  expect_whole(restarts: 1..1)
  expect cluster.state_uuids == [uuid], "the state UUID was #{uuid}, and is #{cluster.state_uuids}"
  expect_orders(1..20_000)
  tables = cluster.members.map { |machine| as_root(machine, 'SHOW CREATE TABLE lab.orders') }
  expect tables.uniq.one?, "the members' tables differ: #{tables}"
end

Lab::Scenario.define 'zero-uuid', 'a cluster that 0.2.0 has left with the zero state UUID gets a real one' do
  manual_runs
  server.install_module(Lab::EarlierRelease.find('e3c8b93'))
  fresh_cluster
  expect_ok run_together
  expect_whole
  create_orders(20_000)
  start_long_alter
  on_stopped_disks(':')
  wait_until_whole
  expect state_uuid == Lab::Scenario::ZERO_UUID, "the cluster has the state UUID #{state_uuid}"

  server.install_module(Lab::Release.find)
  expect_databases_untouched { expect_ok [orchestrator_run, *run_together] }
  wait_for_status('zero state UUID')
  [1, 3, 2].each.with_index(20_001) do |number, id|
    add_orders(member(2), [id])
    stop_database(member(number))
  end
  expect_waiting_for(run_in_vain(*cluster.members), 'zero state UUID', "bootstrap cluster_1 #{member(2).certname}")
  decide('bootstrap', member(2), '--yes', losing: /rows that only these have are lost/)
  run_until_settled
  expect_whole(restarts: 1..1)
  expect state_uuid != Lab::Scenario::ZERO_UUID, 'the cluster still has the zero state UUID'
  expect_orders(1..20_003)
ensure
  server.install_module(Lab::Release.find)
end

Lab::Scenario.define 'outage-of-two-components', 'power fails while two sides are Primary: an operator chooses one' do
  manual_runs
  formed_cluster
  with_forced_quorum do
    add_orders(member(3), 101..120)
    cluster.members.each { |machine| machine.run('systemctl', 'stop', Lab::Settings::MARIADB_UNIT) }
  end
  expect_waiting_for(run_in_vain(*cluster.members), 'two Primary components')
  decide('bootstrap', member(2), '--yes', losing: /db3/)
  run_until_settled
  expect_whole(restarts: 1..1)
  expect_orders(1..7)
end

Lab::Scenario.define 'backup-named', 'a backup is restored by hand, and named before or after agents run: all get it' do
  manual_runs
  formed_cluster
  back_up_and_drop
  refused = galera('bootstrap', Lab::Settings::CLUSTER, member(1).certname, '--yes')
  expect !refused.ok? && refused.err.include?('systemctl stop'), "a cluster that runs is not refused: #{refused.err}"
  stop_all_and_restore
  decide('bootstrap', member(1), '--yes', losing: /however new they are/)
  expect_ok run_together
  run_until_settled
  expect_whole(restarts: 1..1)
  expect_orders(1..2)

  note 'this time the agents run first, and wait for the operator'
  back_up_and_drop
  stop_all_and_restore
  expect_waiting_for(run_in_vain(*cluster.members), 'restored from a backup')
  decide('bootstrap', member(1), '--yes', losing: /rows that only these have are lost/)
  run_until_settled
  expect_whole(restarts: 1..1)
  expect_orders(1..2)
end

Lab::Scenario.define 'all-reverted', 'all machines are reverted to snapshots: status says so, and outages still end' do
  formed_cluster
  create_orders(1)
  state = Lab::Scenario::MACHINE_STATE.join(' ')
  on_stopped_disks("tar --numeric-owner -Scf root/snapshot.tar #{state}")
  run_until_settled
  add_orders(member(1), 101..300)
  expect_ok run_together
  on_stopped_disks("rm -rf #{state}; tar --numeric-owner -xf root/snapshot.tar; rm root/snapshot.tar")
  run_until_settled
  add_orders(member(1), [2])
  expect_whole(restarts: 0..2)
  status = galera('status')
  expect status.ok? && status.out.include?('went back'), "the status does not report the step back: #{status.out}"
  cluster.members.reverse_each { |machine| stop_database(machine) }
  expect_ok run_together
  expect_whole(restarts: 1..1)
  expect_orders(1..2)
end
