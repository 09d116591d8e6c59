# frozen_string_literal: true

require 'json'

# What scenarios say of backups. The repository is a folder of the host that all members have mounted.

module Lab
  # The words themselves.
  class Scenario
    BACKUP = 'nightly'
    BACKUP_KEY = 'the lab encrypts its backups with this'
    BACKUP_SECONDS = 300

    private

    # The values for `change` or `fresh_cluster`. A key that is a path is read on the member. The timer starts nothing
    # unless `timers` is true.
    def backup_values(parameters = {}, timers: false)
      backup = { 'key' => BACKUP_KEY, 'repository' => Settings::REPOSITORY }.merge(parameters)
      { 'backups' => { BACKUP => backup }, 'backup_timers' => timers }
    end

    # A whole cluster with watchers, whose members have a galera::backup with these parameters, and an empty repository.
    # Its data records that repository afterwards, so no other scenario can reuse it.
    def cluster_with_backups(parameters = {}, timers: false)
      self.class.spoilt = true unless cluster.members.all? { |machine| repository_mounted?(machine) }
      formed_cluster
      empty_repository
      change(backup_values(parameters, timers: timers))
      self.class.spoilt = true
      expect_ok run_together
    end

    def repository_mounted?(machine)
      machine.running? && machine.try('mountpoint', '-q', Settings::REPOSITORY).ok?
    end

    def empty_repository
      FileUtils.rm_rf(Dir.glob(File.join(Settings.repository_dir, '*')))
    end

    # On the host. rclone appends `.bin` to the names of files.
    def repository_path(*parts)
      File.join(Settings.repository_dir, Settings::CLUSTER, *parts)
    end

    # The ids of those with a manifest, oldest first.
    def complete_backups
      Dir.glob(repository_path('backups/*/manifest.json.bin')).map { |file| File.basename(File.dirname(file)) }.sort
    end

    # As `puppet galera backups` lists them there.
    def listed_backups(machine = member(1))
      listing = machine.run(*machine.puppet, 'galera', 'backups', BACKUP, '--render-as', 'json')
      JSON.parse(listing).fetch('repositories').first.fetch('backups')
    end

    # What the member's watcher sends to the orchestrator.
    def backup_status(machine)
      JSON.parse(File.read(File.join(machine.disk, "var/lib/galera-member/status/backup-#{BACKUP}.json")))
    end

    # As their timers do. That makes a backup only if one is due, such as the first.
    def start_backup_units(machines = cluster.members)
      Shell.in_parallel(machines) { |machine| machine.run('systemctl', 'start', "galera-backup-#{BACKUP}.service") }
    end

    def wait_for_backup_units(machines = cluster.members)
      Shell.wait_until('the backup units to end', seconds: BACKUP_SECONDS, every: 1) do
        machines.none? { |machine| machine.try('systemctl', 'is-active', "galera-backup-#{BACKUP}.service").ok? }
      end
    end

    # Makes the backup that is due on one of these members, and returns its id.
    def scheduled_backup(machines = cluster.members)
      before = complete_backups
      start_backup_units(machines)
      wait_for_backup_units(machines)
      made = complete_backups - before
      errors = machines.filter_map { |machine| backup_status(machine).dig('error', 'text') }
      expect made.size == 1 && errors.empty?, "#{made.size} backups were made; errors: #{errors}"
      made.first
    end
  end
end
