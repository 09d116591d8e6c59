# frozen_string_literal: true

# A cluster that archives: a mistake is undone, operations meet, and the module is upgraded.
module Lab
  # What these have in common.
  class Scenario
    private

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
end
