# frozen_string_literal: true

# What operators depend on, in the life of one cluster; operations that meet; and an upgrade while it archives.
module Lab
  # What these have in common.
  class Scenario
    private

    def binary_logs(machine)
      Status.query(machine, 'SHOW BINARY LOGS').lines.map { |line| line.split.first }
    end

    # Archived logs go, but for the one before the last, which a backup or a state transfer may be copying.
    def expect_logs_purged(machine, ledger)
      3.times do
        as_root(machine, 'SET wsrep_on = OFF; FLUSH LOCAL BINARY LOGS')
        ledger.wait_for_rows(2)
      end
      wanted = binary_logs(machine).last(2)
      Shell.wait_until("#{machine.name} to purge its logs", seconds: 90, every: 1) { binary_logs(machine).size <= 2 }
      expect binary_logs(machine) == wanted, "#{machine.name} has the logs #{binary_logs(machine)}, not #{wanted}"
    end

    def undo_drop(ledger)
      uuid = state_uuid
      as_root(member(2), 'DROP DATABASE lab')
      wait_until_archived
      position = galera_on_member(member(1), 'statements', '--match', 'drop database lab')[/--until-seqno (\S+)/, 1]
      expect position, 'the DROP is not listed'
      planned('restore', '--until-seqno', position, '--yes')
      expect_restored(ledger, uuid)
      @bootstraps += 1
    end

    def start_in_emergency(ledger)
      grants = cluster_variables.fetch('grants')
      without_server do
        cluster.members.each(&:shut_down) # after a power cut of all, Galera would come back by itself
        boot(*cluster.members)
        follow_emergency_page { nil }
        ledger.wait_for_rows(5)
      end
      expect_takeover(grants)
    end

    # Jobs that have begun stand still during the block.
    def with_frozen_jobs(task)
      unit = "galera-job-#{task}"
      signal = ->(machine, name) { machine.try('systemctl', 'kill', "--signal=#{name}", unit).ok? }
      Shell.in_parallel(cluster.members) do |machine|
        Shell.wait_until("#{unit} to run", seconds: PLANNED_SECONDS, every: 0.2) { signal.call(machine, 'STOP') }
      end
      yield
    ensure
      cluster.members.each { |machine| signal.call(machine, 'CONT') }
    end

    def upgraded_members
      cluster.members.select do |machine|
        machine.run('dpkg-query', '--show', '--showformat=${Version}', 'mariadb-server').end_with?(NEWER)
      end
    end
  end

  Scenario.define 'drop-undone', 'a backup, a DROP, and a restore of the cluster to the position before it' do
    undo_drop(cluster_with_history)
  end

  Scenario.define 'cluster-life', 'backup, DROP, restore, compare, maintenance, rolling restart, emergency start' do
    ledger = cluster_with_history
    keep_ledger(ledger: ledger) { expect_logs_purged(member(1), ledger) }
    expect_documented_defaults(member(1))
    undo_drop(ledger)
    expect planned('compare').include?('all members have the same rows'), 'the restored members differ'

    keep_ledger(ledger: ledger) do
      begin_maintenance(member(3), '--yes')
      ledger.wait_for_rows(5)
      end_maintenance(member(3))
      before = database_pids
      planned('restart', '--yes')
      expect (database_pids.values & before.values).empty?, 'the rolling restart has left a server out'
      start_in_emergency(ledger)
    end
  end

  Scenario.define 'operations-at-once', 'a second backup is refused, and an upgrade waits for the end of a restore' do
    ledger = cluster_with_history
    first = Thread.new { planned('backup') }
    with_frozen_jobs('backup') do
      said = planned('backup', exit_code: 1)
      expect said.match?(/another backup \(\h+\) is/), "the second backup says: #{said}"
    end
    expect first.value.include?('verified'), "the first backup says: #{first.value}"

    wait_until_archived
    uuid = state_uuid
    offer_newer_package
    restore = Thread.new { planned('restore', '--latest', '--yes') }
    with_frozen_jobs('restore') do
      change(backup_values(Scenario::ARCHIVING).merge('member_parameters' => { 'package_ensure' => 'latest' }))
      expect_waiting_for(expect_databases_untouched { run_together }, 'the end of the restore')
      expect upgraded_members.empty?, "#{names(upgraded_members)} was upgraded during the restore"
    end
    restore.join
    expect_restored(ledger, uuid)
    run_until_settled
    expect upgraded_members.size == size, "only #{names(upgraded_members)} was upgraded after the restore"
    expect_all_rows(ledger)
  end

  Scenario.define 'archiving-from-0.3.0', 'a cluster that archives gets this release: no restart, no gap in the logs' do
    server.install_module(EarlierRelease.find('63d3abb'))
    empty_repository
    fresh_cluster(backup_values(Scenario::ARCHIVING))
    self.class.spoilt = true
    expect_ok run_together
    wait_until_archiving
    uuid = state_uuid
    ledger = keep_ledger do |rows|
      planned('backup')
      rows.wait_for_rows(5)
      server.install_module(Release.find)
      generate_types('production')
      expect_databases_untouched { expect_ok [orchestrator_run, *run_together, *run_together] }
      expect_everywhere 'SELECT @@log_bin_trust_function_creators', /\A1\z/
      rows.wait_for_rows(5)
    end
    wait_until_archived
    planned('restore', '--backup', complete_backups.first, '--latest', '--yes')
    expect_restored(ledger, uuid)
  ensure
    server.install_module(Release.find)
  end
end
