# frozen_string_literal: true

require_relative '../machines/slow_disk'

# Work that takes as long as with a large database: 300 MB of changed pages, on a disk that is slowed down.
module Lab
  # What these have in common.
  class Scenario
    WIDE_ROWS = 36_000
    SLOW_SERVER = { program: 'mariadbd', bytes_per_second: 500_000 }.freeze
    # Beyond each limit that the module has for a stall of this work
    SLOW_SECONDS = 630

    private

    def cluster_with_wide_table
      formed_cluster(WATCHED.merge('extra_settings' => 'innodb_buffer_pool_size = 512M'))
      inserts = (0...WIDE_ROWS).step(1000).map do |first|
        "INSERT INTO pages SELECT seq, 0, REPEAT('x', 7000) FROM seq_#{first}_to_#{first + 999};"
      end
      as_root(member(1), 'CREATE OR REPLACE DATABASE wide; USE wide; ' \
                         "CREATE TABLE pages (id INT PRIMARY KEY, n INT, filler VARBINARY(7000)); #{inserts.join}")
      @page_changes = 0
      yield
      expect_wide_rows
      as_root(member(1), 'DROP DATABASE wide')
    end

    # Afterwards each page is changed in memory and in the redo log, and not yet on the disk.
    def change_all_pages
      cluster.members.each { |machine| flush_pages(machine) }
      as_root(member(1), 'SET binlog_row_image = MINIMAL; UPDATE wide.pages SET n = n + 1')
      @page_changes += 1
      expect_wide_rows
      cluster.members.each { |machine| as_root(machine, 'FLUSH LOCAL ENGINE LOGS') }
    end

    def flush_pages(machine)
      as_root(machine, 'SET wsrep_sync_wait = 1; SELECT 1; SET GLOBAL innodb_max_dirty_pages_pct = 0')
      Shell.wait_until("#{machine.name} to write its pages", seconds: PLANNED_SECONDS, every: 1) do
        as_root(machine, "SHOW STATUS LIKE 'Innodb_buffer_pool_pages_dirty'").split.last == '0'
      end
      as_root(machine, 'SET GLOBAL innodb_max_dirty_pages_pct = DEFAULT')
    end

    def expect_wide_rows
      sums = cluster.members.map { |one| as_root(one, 'SET wsrep_sync_wait = 1; SELECT SUM(n) FROM wide.pages').to_i }
      wanted = WIDE_ROWS * @page_changes
      expect sums.all?(wanted), "the members have #{sums} of #{wanted} changes"
    end

    def await_recovery(machine)
      Shell.wait_until("a crash recovery on #{machine.name}", seconds: REPAIR_SECONDS, every: 1) do
        machine.try('pgrep', '--full', '^[^ ]*mariadbd .*--wsrep.recover').out[/\d+/]
      end
    end

    def await_shutdown(machine)
      Shell.wait_until("#{machine.name} to shut down", seconds: REPAIR_SECONDS, every: 1) do
        shown = machine.run('systemctl', 'show', '--property=SubState,MainPID', Settings::MARIADB_UNIT)
        shown[/MainPID=(\d+)/, 1] if shown.include?('stop-sigterm')
      end
    end

    # `pids`: by machine
    def expect_to_continue(pids, seconds)
      deadline = Shell.now + seconds
      while Shell.now < deadline
        sleep 5
        pids.each do |machine, pid|
          expect machine.try('kill', '-0', pid).status.zero?, "mariadbd of #{machine.name} has ended too early"
        end
      end
    end
  end

  Scenario.table 'slow-disks', 'a transfer, a crash recovery or a shutdown is slow, or hangs' do
    setup { cluster_with_wide_table { run_rows { change_all_pages } } }

    row 'transfer', 'the status shows the progress of a state transfer, and an estimate' do
      SlowDisk.during([member(1), member(2)], program: 'rsync', bytes_per_second: 1_000_000) do
        galera('rebuild', Settings::CLUSTER, member(3).certname, '--discard', '--yes', '--timeout', '0')
        note await_status(/db3\S* is busy with its state transfer/, /about \d+ MB and \d+ (s|min) left/)
      end
      await_end_of_work
      expect_whole
    end

    row 'recovery-held', 'a hold lets a crash recovery finish, and no server starts after it' do
      machine = member(3)
      starts = server_starts([machine])
      SlowDisk.during([machine], **Scenario::SLOW_SERVER) do
        signal_database(machine, 'KILL')
        pid = await_recovery(machine)
        galera('maintenance', Settings::CLUSTER, machine.certname, 'on', '--reason', 'x', '--yes', '--timeout', '0')
        Shell.wait_until('the hold', seconds: Scenario::REPAIR_SECONDS) do
          !File.exist?(File.join(machine.disk, 'var/lib/galera-member/released'))
        end
        expect_to_continue({ machine => pid }, 30)
        note 'the agent run is killed, so only the start script can keep the hold'
        machine.run('systemctl', 'kill', '--signal=KILL', 'galera-agent-run')
      end
      await_status(/\A\S+ maintenance/, /^\s*db3.*galera::host\s+maintenance/)
      expect server_starts([machine]) == starts, 'the held member has started its server'
      planned('maintenance', machine.certname, 'off', '--yes')
      expect_whole
    end

    row 'hung', 'the status names a hung recovery and shutdown, and its advice brings the members back' do
      _, recovering, stopping = cluster.members
      SlowDisk.during([recovering, stopping], **Scenario::SLOW_SERVER) do
        signal_database(recovering, 'KILL')
        recovering.run('kill', '-STOP', await_recovery(recovering))
        Shell.wait_until('a component of two', seconds: Scenario::NOTICED_SECONDS) do
          Status.wsrep(member(1))&.fetch('wsrep_cluster_size').to_i == 2
        end
        stopping.run('systemctl', 'stop', '--no-block', Settings::MARIADB_UNIT)
        pid = await_shutdown(stopping)
        expect_to_continue({ stopping => pid }, 15)
        stopping.run('kill', '-STOP', pid)
      end
      sleep 120 # no hang is reported earlier
      status = await_status(/db2\S* makes no progress with its crash/, /db3\S* makes no progress with its shutdown/)
      note status
      [recovering, stopping].each do |machine|
        machine.run(*status[/#{machine.name}\S* makes no progress.*?'(kill -9 \d+)'/m, 1].split)
      end
      wait_until_restored
      expect_whole
    end
  end

  Scenario.define 'slow-recovery-and-shutdown', 'two crash recoveries and a shutdown of 10 minutes are not killed' do
    cluster_with_wide_table do
      change_all_pages
      at_boot, by_agent, stopping = cluster.members
      by_agent.run('systemctl', 'disable', Settings::MARIADB_UNIT)
      by_agent.sync
      limit_service(stopping, 'TimeoutStopSec=60')
      self.class.spoilt = true
      clean_stops = server_journal(stopping).scan('mariadbd: Shutdown complete').size
      SlowDisk.during(cluster.members, **Scenario::SLOW_SERVER) do
        galera('restart', Settings::CLUSTER, stopping.certname, '--yes', '--timeout', '0')
        pids = { stopping => await_shutdown(stopping) }
        cut(at_boot, by_agent)
        boot(at_boot, by_agent)
        [at_boot, by_agent].each { |machine| pids[machine] = await_recovery(machine) }
        began = Shell.now
        expect_to_continue(pids, 90)

        note 'the agent run that waits for a recovery is killed, with all processes of its unit'
        by_agent.run('systemctl', 'kill', '--signal=KILL', 'galera-agent-run')
        expect_to_continue(pids, 60)
        note await_status(/db1\S* is busy with its crash recovery/, /db2\S* is busy with its crash recovery/,
                          /db3\S* is busy with its shutdown/, /pages left, which take about/, /MB and \d+ min left/)
        expect_to_continue(pids, began + Scenario::SLOW_SECONDS - Shell.now)
        note await_status(/is busy with its shutdown/)
      end
      note 'the disks are fast again'
      wait_until_restored
      note 'the cluster is back'
      expect server_journal(stopping).scan('mariadbd: Shutdown complete').size > clean_stops,
             'the shutdown was not clean'
      await_end_of_work
      expect_whole(restarts: 0..1)
    end
  end
end
