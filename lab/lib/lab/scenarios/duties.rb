# frozen_string_literal: true

# What a member with a fault still does, and when a member may stop.
module Lab
  # What these have in common.
  class Scenario
    private

    def make_writer(machine)
      await_report_of_watcher(machine, '"writer":"candidate"') unless await_writer.name == machine.name
      planned('switchover', machine.name, '--yes')
    end

    def expect_refusal(text, *command)
      answer = planned(*command, exit_code: 1)
      expect answer.include?(text), "#{command.first} does not say '#{text}': #{answer}"
    end

    def expect_restart(machine, *options)
      start = -> { machine.run('systemctl', 'show', '--property=InvocationID', Settings::MARIADB_UNIT) }
      before = start.call
      block_given? ? yield : planned('restart', machine.name, '--yes', '--timeout', '3m', *options)
      Shell.wait_until("#{machine.name} to restart", seconds: REPAIR_SECONDS, every: 1) do
        start.call != before && Status.whole?(cluster.members)
      end
    end

    # Root's sessions also take the connection that is reserved for it.
    def while_full(machine, login)
      expect_ok run_on([machine]) # after the run of the last restart, whose connections would leave free ones
      as_root(machine, 'SET GLOBAL max_connections = 12')
      machine.run('systemd-run', '--collect', 'sh', '-c',
                  "seq 30 | xargs -P 30 -I N mariadb #{login} -e 'DO SLEEP(600)'")
      await_report_of_watcher(machine, '"code":"connections_full"')
      yield
    end
  end

  Scenario.define 'unfit-member', 'a member with other rows gets no readers, makes no backup, and is no donor' do
    cluster_with_backups
    change(backup_values.merge(Scenario::PROXIED))
    with_proxies do
      start_proxies
      make_writer member(1)
      as_root(member(2), "#{Sql::LOCAL}; DELETE FROM shop.orders")
      planned('compare', exit_code: 2)
      await_donors(member(3), member(1))
      readers = Array.new(6) { member_behind(proxies.first, '--port=3307') }.uniq
      expect readers == [member(3).certname], "readers reach #{readers}"
      expect_refusal 'comparison_failed', 'switchover', 'db2'
      take_full_transfer member(3)
      expect as_root(member(3), 'SELECT COUNT(*) FROM shop.orders') == '2', 'db3 has copied the wrong rows'
      begin_maintenance(member(3), '--yes')
      planned('backup')
      expect listed_backups.last['member'] == member(1).certname, 'the writer has not made the backup'

      stop_database member(1)
      await_writer(other_than: member(1))
      expect member_behind(proxies.first, '--port=3307') == member(2).certname, 'the last member gets no readers'
      planned('backup')
      expect listed_backups(member(2)).last['fault'] == 'comparison_failed', 'the backup does not name the fault'
      planned('start', exit_code: 2)
      end_maintenance member(3)
      planned('rebuild', 'db2', '--yes')
      await_donors(member(3), member(1), member(2))
      expect_everywhere 'SELECT COUNT(*) FROM shop.orders', /\A2\z/
    end
  end

  Scenario.define 'faults-and-stops', "the neighbours' faults delay a restart, and a member's own do not" do
    formed_cluster
    values = { 'galera::watcher::health_port' => 9200, 'member_parameters' => { 'drain_timeout' => 5 } }
    change(values)
    expect_ok run_together
    first, *others = cluster.members
    others.each { |machine| machine.run('touch', '/var/tmp/clustercheck.disabled') }
    await_preview(first, 'member_disabled on db')
    expect_restart first, '--force'
    change(values.merge('extra_settings' => 'back_log = 99'))
    expect_databases_untouched { expect_ok run_on([first]) }
    note await_status(/db1\S+ waits with its restart: .*member_disabled/)
    expect_restart(first) { others.each { |machine| machine.run('rm', '/var/tmp/clustercheck.disabled') } }

    as_root(first, "CREATE OR REPLACE USER app IDENTIFIED BY 'lab'")
    ['-uapp -plab', '-uroot'].each { |login| while_full(first, login) { expect_restart first } }
    as_root(first, 'SET GLOBAL wsrep_on = OFF')
    note await_status(/db1\S+ runs with wsrep_on = OFF/)
    expect_restart first
    await_status(/\A\S+ degraded/, /db1\S+ ran with wsrep_on = OFF/)
    planned('compare')
    await_status(/\A\S+ healthy/)
    3.times { expect_restart(first) { signal_database(first, 'KILL') } }
    await_status(/db1\S+ has crashed \d times/)
  end

  Scenario.define 'stuck-members', 'members under a read lock or without replication are restarted and rebuilt' do
    formed_cluster
    self.class.spoilt = true
    lock = 'SET GLOBAL read_only = ON; FLUSH TABLES WITH READ LOCK; DO SLEEP(900)'
    member(2).run('systemd-run', '--collect', 'mariadb', '-e', lock)
    await_report_of_watcher(member(2), 'Donor/Desynced')
    as_root(member(1), 'CREATE TABLE shop.later (id SERIAL); INSERT shop.later VALUES (); INSERT shop.later VALUES ()')
    as_root(member(3), 'SET GLOBAL wsrep_on = OFF')
    Shell.wait_until('the lock to count as a fault', seconds: Scenario::REPAIR_SECONDS, every: 2) do
      member(2).try('grep', '-rq', 'member_desynced', '/run/galera-watch').ok?
    end
    note planned('restart', 'db2', '--yes', '--timeout', '3m')
    expect Status.whole?([member(1), member(2)], size: 3), 'db2 is not Synced'
    expect_restart(member(3)) { planned('rebuild', 'db3', '--yes') }
    expect kept_copies_of(member(3)).one?, 'the data of db3 was not kept'
  end

  Scenario.define 'slow-member', 'a very slow disk holds all commits: the status names it, and its advice works' do
    formed_cluster
    self.class.spoilt = true
    [member(3), member(1)].each do |slow|
      keep_ledger([member(1)]) do
        SlowDisk.during([slow], program: 'mariadbd', bytes_per_second: 2048) do
          note "#{slow.name} has a slow disk"
          note status = await_status(/#{slow.name}\S+ has a disk that takes seconds/)
          server.machine.run('sh', '-c', status[/'(puppet galera maintenance [^']*)'/, 1])
          slow.try('timeout', '10', 'sh', '-c', status[/'(systemctl kill [^']*)'/, 1])
          member(2).run('timeout', '30', 'mariadb', '-e', 'CREATE OR REPLACE TABLE shop.later (id SERIAL)')
          note 'the others commit'
        end
        await_status(/#{slow.name}\S+ is in maintenance/)
        end_maintenance slow
      end
    end
  end

  Scenario.define 'zones', 'a reserve is the writer only while no other can be; donors come from the same segment' do
    fresh_cluster(ProxyHost::VALUES)
    self.class.spoilt = true
    cluster.members.zip([1, 2, 2]) do |machine, segment|
      server.environment.write_node(machine.certname,
                                    'member_parameters' => { 'wsrep_provider_options' => "gmcast.segment=#{segment}" },
                                    'galera::watcher::reserve_writer' => segment == 2)
    end
    with_proxies do
      start_proxies
      await_report_of_watcher(member(1), '"writer":"writer"')
      expect_refusal 'reserve_writer', 'switchover', 'db2'
      expect galera('doctor', Settings::CLUSTER).out.include?('segment 2 has 2 of 3 votes'),
             'the doctor misses the zone'
      [[3, 2], [2, 3]].each do |joiner, donor|
        options = member(joiner).run('my_print_defaults', 'galera')
        expect options.include?("wsrep_sst_donor=db#{donor}"), "db#{joiner} prefers a far donor"
      end
      with_clients do
        planned('restart', 'db1', '--yes')
        await_writer(other_than: member(1))
        await_report_of_watcher(member(1), '"writer":"writer"')
        expect_no_faults
      end
    end
  end
end
