# frozen_string_literal: true

# Restores into a cluster: docs/backup.md to the letter, what is refused, and power cuts in each phase.

module Lab
  # What these have in common.
  class Scenario
    STAGING = 'var/lib/mysql.restore'
    ARCHIVING = { 'binlogs' => true, 'keep' => 50 }.freeze
    # A file on db1's disk that shows that a restore has reached this phase
    RESTORE_PHASES = {
      'unpacking' => "#{STAGING}/ibdata1",
      'replaying' => "#{STAGING}/ibtmp1",
      'stopping' => nil,
      'swapping' => 'var/lib/galera-member/swapping',
      'swapped' => 'var/lib/mysql/galera-snapshot',
      'starting' => 'var/lib/galera-member/new-history',
      'joining' => nil
    }.freeze

    private

    def backup_guide
      Guide.new('docs/backup.md', domain: Settings::DOMAIN)
    end

    # A cluster that archives, has a backup, and has rows of a ledger before and after it. Returns the ledger.
    def cluster_with_history(parameters = {})
      cluster_with_backups(ARCHIVING.merge(parameters))
      wait_until_archiving
      ledger = Ledger.new(cluster.members)
      ledger.keep do
        ledger.wait_for_rows(ROWS)
        note planned('backup').lines.first
        ledger.wait_for_rows(ROWS)
      end
      ledger
    end

    def wait_until_archiving
      Shell.wait_until('all members to archive', seconds: PLANNED_SECONDS, every: 2) do
        cluster.members.all? { |machine| work_status(machine, "archive-#{BACKUP}")['archived'] } &&
          Status.whole?(cluster.members)
      end
    end

    def wait_until_archived(seqno = last_committed)
      Shell.wait_until("position #{seqno} to be archived", seconds: 90, every: 1) do
        cluster.members.all? do |machine|
          work_status(machine, "archive-#{BACKUP}").dig('archived', 'seqno').to_i >= seqno
        end
      end
    end

    def work_status(machine, name)
      JSON.parse(File.read(File.join(machine.disk, "var/lib/galera-member/status/#{name}.json")))
    rescue Errno::ENOENT
      {}
    end

    def last_committed
      cluster.members.map { |machine| Status.wsrep(machine).fetch('wsrep_last_committed').to_i }.max
    end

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

    # Types the section's commands, with `position` in place of the example's, and returns what they print.
    def follow_backup_guide(heading, position: nil)
      note "as documented: #{heading}"
      commands = backup_guide.steps(heading).select { |step| step.kind == 'console' }
                             .flat_map { |step| Guide.commands(step.text) }
      commands.map do |command|
        next type(command).then { '' } if command.line == AGENT

        line = command.line.sub(/(?<=--until-seqno )\S+/) { position }
        note "#{command.where}# #{line}"
        machines_at(command.where).first.run('bash', '-c', "#{line} 2>&1").tap do |output|
          note output
          position = output[/--until-seqno (\S+)/, 1] || position
        end
      end.join
    end

    def expect_restored(ledger, old_uuid)
      await_status(/\A\S+ healthy/)
      expect_all_rows(ledger)
      uuids = cluster.state_uuids
      expect uuids.size == 1 && uuids != [old_uuid], "the state UUIDs are #{uuids}, and the old one was #{old_uuid}"
      expect_no_staging
    end

    def expect_no_staging
      Shell.wait_until('the prepared data to be gone', seconds: REPAIR_SECONDS, every: 1) do
        cluster.members.none? { |machine| File.exist?(File.join(machine.disk, STAGING)) }
      end
    end

    def expect_restore_refused(pattern, *options)
      said = expect_databases_untouched { planned('restore', *options, '--yes', exit_code: 1) }
      expect said.match?(pattern), "the error is not #{pattern.inspect}: #{said}"
      note said.lines.grep(pattern).first
    end

    def phase_reached?(phase)
      on = ->(machine, path) { File.exist?(File.join(machine.disk, path)) }
      case phase
      when 'stopping' then !on.call(member(1), 'var/lib/galera-member/released')
      when 'starting' then cluster.members.any? { |machine| on.call(machine, RESTORE_PHASES[phase]) }
      when 'joining' then cluster.members.any? { |machine| joins_restored_cluster?(machine) }
      else on.call(member(1), RESTORE_PHASES[phase])
      end
    end

    def joins_restored_cluster?(machine)
      %w[galera-snapshot galera-joining.log].all? { |name| File.exist?(File.join(machine.disk, 'var/lib/mysql', name)) }
    end

    # As an operator who reads the status, and confirms the start with the restored data if it asks for that.
    def see_restore_through
      status = await_status(/\A\S+ healthy(?!.*a restore by)|you to choose the data/m)
      return if status.match?(/\A\S+ healthy/)

      note status
      planned('bootstrap', member(1).certname, '--yes')
    end
  end
end

Lab::Scenario.define 'how-to-restore', 'purged logs, DROP DATABASE, docs/backup.md to the letter; what is refused' do
  ledger = cluster_with_history
  keep_ledger(ledger: ledger) { expect_logs_purged(member(1), ledger) }
  expect_documented_defaults(member(1))
  uuid = state_uuid
  transfers = full_transfers
  expect Lab::Status.query(member(2), 'DROP DATABASE lab'), 'the database could not be dropped'
  expect Lab::Status.query(member(3), 'CREATE DATABASE afterwards'), 'the cluster takes no writes'
  wait_until_archived

  expect_restore_refused(/999999/, '--until-seqno', '999999')
  note 'the disk of db3 is nearly full'
  free = Integer(member(3).run('df', '--output=avail', '-B1', '/var/lib').lines.last)
  member(3).run('fallocate', '-l', free - 60_000_000, '/var/lib/filler')
  expect_restore_refused(/db3.*(room|space)/, '--latest')
  member(3).run('rm', '/var/lib/filler')
  expect_no_staging

  said = follow_backup_guide('Undo a mistake')
  expect said.include?('LOST: '), 'the dry run does not say what is lost'
  expect_restored(ledger, uuid)
  expect_everywhere "SELECT COUNT(*) FROM information_schema.schemata WHERE schema_name = 'afterwards'", /\A0\z/
  expect full_transfers == transfers, 'a member took a full state transfer'
  expect cluster.members.all? { |machine| Dir.glob("#{machine.disk}/var/lib/mysql.before-restore-*/afterwards").one? },
         'a member has not kept its old data'
  @bootstraps += 1
  expect_second_run_changes_nothing
  await_status(/keeps its data from before a restore/)
  note planned('backup').lines.first
  note planned('compare').lines.first
end

Lab::Scenario.define 'restore-from-repository', 'all machines are gone: a new cluster from the repository alone' do
  ledger = cluster_with_history
  uuid = state_uuid
  wait_until_archived
  backups = complete_backups

  note "all members and the Puppet Server's host are destroyed"
  cluster.down
  cluster.up(count: size, release: Lab::Release.find)
  fresh_cluster(backup_values(Lab::Scenario::ARCHIVING))
  expect_ok run_together
  await_status(/\A\S+ healthy/)
  note planned('backup', exit_code: 1)
  expect complete_backups == backups, 'the new, empty cluster has changed the repository'

  follow_backup_guide('Restore into a new cluster')
  expect_restored(ledger, uuid)
  note planned('backup').lines.first
  self.class.spoilt = true
end

Lab::Scenario.define 'restore-power-cuts', 'a power cut of all members in each phase of a restore' do
  ledger = cluster_with_history
  wait_until_archived
  target = JSON.parse(galera('restore', Lab::Settings::CLUSTER, '--latest', '--render-as', 'json').out).fetch('target')
  options = ['--backup', target['backup'], '--until-seqno', target['position'], '--yes', '--timeout', '0']

  note "db3's data directory becomes a mount point"
  member(3).run('sh', '-c', "echo '/var/lib/mysql /var/lib/mysql none bind' >> /etc/fstab && sync /etc/fstab")
  cut(member(3))
  boot(member(3))
  await_status(/\A\S+ healthy/)

  Lab::Scenario::RESTORE_PHASES.each_key do |phase|
    uuid = state_uuid
    expect Lab::Status.query(member(1), 'CREATE TABLE lab.old_data (id INT PRIMARY KEY)'), 'the cluster takes no writes'
    cluster.members.each { |machine| machine.run('rm', '-f', '/var/lib/mysql/galera-snapshot') }
    at_the_moment(-> { phase_reached?(phase) }, -> { cut(*cluster.members) }) do
      planned('restore', *options)
      Lab::Shell.wait_until("the phase '#{phase}'", seconds: Lab::Scenario::PLANNED_SECONDS) do
        cluster.members.none?(&:running?)
      end
    end
    note "that was in the phase '#{phase}'"
    boot(*cluster.members)
    Lab::Shell.wait_until('a member to swap', seconds: 240) { work_status(member(1), 'job-restore')['kept'] }
    see_restore_through
    expect_restored(ledger, uuid)
    expect_everywhere "SELECT COUNT(*) FROM information_schema.tables WHERE table_name = 'old_data'", /\A0\z/
    cluster.members.each do |machine|
      kept = work_status(machine, 'job-restore').fetch('kept')
      machine.run('test', '-s', "#{kept}/lab/old_data.frm", '-a', '-s', "#{kept}/ibdata1")
      machine.run('rm', '-r', kept)
    end
  end
end
