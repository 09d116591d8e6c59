# frozen_string_literal: true

require_relative '../checks/secret_search'
require_relative '../../../../bench/lib/backup_bench/data'

# Scheduled backups: which member makes them, who takes over, and what a power cut leaves.

module Lab
  # What these have in common.
  class Scenario
    # With this schedule a backup is always due.
    EVERY_SECOND = '*:*:*'

    private

    # Enough for each phase of a backup to take a moment.
    def fill_for_backups
      member(1).run('mariadb', input: BackupBench::Data.sql(20_000_000))
    end

    # The next one is due then.
    def delete_all_backups
      FileUtils.rm_rf(repository_path('backups'))
    end

    def with_clients_on(*machines)
      member(1).run('mariadb', '--execute', "CREATE USER IF NOT EXISTS app@localhost IDENTIFIED BY 'app'")
      clients = machines.map do |machine|
        Mysql2::Client.new(username: 'app', password: 'app',
                           socket: "/proc/#{machine.leader}/root/run/mysqld/mysqld.sock")
      end
      yield
    ensure
      clients&.each(&:close)
    end

    def backup_makers
      listed_backups(cluster.members.find(&:running?)).map { |backup| backup['member'][/\w+/] }
    end

    # Each member reports the repository's newest backup as verified, and none is at work.
    def expect_backup_reported(machines = cluster.members)
      found = machines.map { |machine| backup_status(machine) }
      agreed = found.all? { |one| one.dig('repository', 'verified', 'id') == complete_backups.last && !one['running'] }
      expect agreed && complete_backups.any?, "the repository has #{complete_backups}, and members report #{found}"
    end

    def backup_phase(machine)
      backup_status(machine).dig('running', 'progress').to_s
    end

    def unfinished_backups
      Dir.glob(repository_path('backups/*/data.xb.zst.bin')).map { |file| File.basename(File.dirname(file)) } -
        complete_backups
    end

    def wait_for_unfinished_backup
      Shell.wait_until('a backup to begin', seconds: BACKUP_SECONDS, every: 0.005) { unfinished_backups.any? }
    end

    # Nobody can reach the Puppet Server or the orchestrator.
    def with_server_unplugged
      Network.unplug(Settings::SERVER)
      yield
    ensure
      Network.plug(Settings::SERVER)
    end

    def backup_phases(machine)
      { 'copies the data' => -> { unfinished_backups.any? },
        'writes the manifest' => -> { backup_phase(machine).start_with?('writing') },
        'fetches the backup' => -> { backup_phase(machine).start_with?('fetch') },
        'checks the tables' => -> { backup_phase(machine).start_with?('checked') },
        'removes an old backup' => -> { backup_phase(machine).start_with?('removing') && verified_backups.size > 1 } }
    end

    def verified_backups
      Dir.glob(repository_path('backups/*/verification.json.bin'))
    end

    def verify_backup(machine, id)
      machine.run(*machine.puppet, 'galera', 'backups', '--verify', id)
    end
  end
end

Lab::Scenario.define 'backup-placement', 'the member without clients makes the backup; no key leaks; removal' do
  cluster_with_backups
  expect_second_run_changes_nothing

  search = Lab::SecretSearch.new([server.machine, *cluster.members])
  search.watch { with_clients_on(member(1), member(3)) { scheduled_backup } }
  expect backup_makers == ['db2'], "the backup was made by #{backup_makers}"
  expect_backup_reported
  leaks = search.complaints([Lab::Scenario::BACKUP_KEY]).grep_v(%r{/client_data/catalog/})
  expect leaks.empty?, leaks.join('; ')

  note 'nothing is due now'
  before = complete_backups
  start_backup_units([member(1)])
  wait_for_backup_units
  expect complete_backups == before, 'a second backup was made'

  note 'the member without clients is drained, and the repository is read-only for the next'
  delete_all_backups
  member(2).write('/var/lib/galera-member/drained', "\n")
  member(1).run('mount', '-o', 'remount,bind,ro', Lab::Settings::REPOSITORY)
  with_clients_on(member(3)) do
    start_backup_units
    wait_for_backup_units
  end
  member(2).run('rm', '/var/lib/galera-member/drained')
  expect backup_makers == ['db3'], "the backup was made by #{backup_makers}"
  error = backup_status(member(1))['error'].to_h
  expect error['text'].to_s.include?('read-only file system'), "db1 reports #{error}"

  note 'an invalid schedule changes nothing'
  change(backup_values({ 'on_calendar' => 'every night' }))
  run = run_agent(member(1))
  expect !run.ok? && run.output.include?("the schedule 'every night' is invalid"), 'the run did not refuse it'
  timer = member(1).run('cat', '/etc/systemd/system/galera-backup-nightly.timer')
  expect timer.include?('OnCalendar=02:00'), "the timer is now: #{timer}"

  note 'ensure => absent'
  change(backup_values({ 'ensure' => 'absent' }))
  expect_ok run_agent(member(1))
  expect run_agent(member(1)).code.zero?, 'the second run changed something'
  left = Dir.glob(%w[etc/galera-backup/* etc/systemd/system/**/galera-backup-*.{timer,service}
                     var/lib/galera-member/status/backup-*], base: member(1).disk)
  expect left.empty? && complete_backups.any?, "#{left} are left, and the repository has #{complete_backups}"
end

Lab::Scenario.define 'backup-takeover',
                     'without the orchestrator: timers start a backup, its member dies, one takes over' do
  cluster_with_backups
  fill_for_backups
  keep_ledger do |ledger|
    with_server_unplugged do
      with_clients_on(member(1), member(3)) do
        soon = (Time.now + 10).utc.strftime('%F %T UTC')
        Lab::Shell.in_parallel(cluster.members) do |machine|
          machine.write('/etc/systemd/system/galera-backup-nightly.timer.d/lab.conf',
                        "[Timer]\nOnCalendar=\nOnCalendar=#{soon}\n")
          machine.run('sh', '-c', 'systemctl daemon-reload && systemctl restart galera-backup-nightly.timer')
        end
        wait_for_unfinished_backup
      end
      expect backup_phase(member(2)).start_with?('cop'), 'db2 is not the one that makes the backup'
      cut(member(2))
      wait_for_backup_units([member(1), member(3)])
      expect [['db1'], ['db3']].include?(backup_makers), "backups were made by #{backup_makers}"
      expect unfinished_backups.empty?, "#{unfinished_backups} were not removed"
      expect_backup_reported([member(1), member(3)])
    end
    boot(member(2))
    wait_until_restored

    note 'the repository hangs in the middle of a backup, and all servers are killed'
    delete_all_backups
    start_backup_units([member(1)])
    wait_for_unfinished_backup
    member(1).run('pkill', '-STOP', '-x', 'rclone')
    cluster.members.each { |machine| signal_database(machine, 'KILL') }
    expect_back_by_itself(ledger, restarts: 0..1)
    wait_for_backup_units
    expect complete_backups.empty? && unfinished_backups.empty?, 'something is left of that backup'
  end
end

Lab::Scenario.define 'backup-power-cuts', 'a power cut at each phase of a backup: only whole backups count' do
  cluster_with_backups({ 'on_calendar' => Lab::Scenario::EVERY_SECOND, 'keep' => 1 })
  fill_for_backups
  machine = member(2)
  known = [scheduled_backup([machine])]
  backup_phases(machine).each do |phase, moment|
    note "db2 #{phase}"
    before = complete_backups
    at_the_moment(moment, -> { cut(machine) }) do
      start_backup_units([machine])
      Lab::Shell.wait_until('the power cut', seconds: Lab::Scenario::BACKUP_SECONDS) { !machine.running? }
    end
    boot(machine)
    usable = listed_backups.reject { |backup| backup['problem'] }
    note "usable: #{usable.map { |backup| backup['id'] }}, unfinished: #{unfinished_backups}"
    expect usable.any? { |backup| backup['verified'] }, 'no verified backup is left'
    expect (complete_backups - before).empty?, 'a half-made backup counts' if phase == 'copies the data'
    wait_until_restored
    (usable.map { |backup| backup['id'] } - known).each { |id| known << id if verify_backup(member(1), id) }
    machine.write('/var/lib/galera-member/status/backup-nightly.json',
                  JSON.generate(backup_status(machine).merge('running' => nil)))
  end

  last = scheduled_backup([machine])
  left = Dir.children(repository_path('backups')) + Dir.glob('var/lib/galera-backup/*', base: machine.disk)
  expect left == [last], "these are left: #{left}"
  expect_backup_reported([machine])
end

Lab::Scenario.define 'backup-own-disks', 'the default folder is not shared: one member has all backups, and it shows' do
  formed_cluster
  cluster.members.each { |machine| machine.write('/etc/backup.key', "#{Lab::Scenario::BACKUP_KEY}\n", mode: 0o600) }
  change('backups' => { 'nightly' => { 'key' => '/etc/backup.key', 'verify' => false } })
  expect_ok run_together
  self.class.spoilt = true
  start_backup_units
  wait_for_backup_units
  owners, others = cluster.members.partition { |machine| File.exist?(File.join(machine.disk, 'var/backups/galera')) }
  expect owners.size == 1, "repositories were created on #{names(owners)}"
  errors = others.map { |machine| backup_status(machine).dig('error', 'text').to_s }
  expect errors.all?(/#{owners.first.certname} has created .* is not there/), "the others report #{errors}"
  expect backup_status(owners.first)['notice'].to_s.include?('same file system'), 'its member does not warn'

  note 'the backup survives a power cut'
  cut(*owners)
  boot(*owners)
  verify_backup(owners.first, 'newest')
  leaks = Lab::SecretSearch.new([server.machine, *cluster.members]).complaints([Lab::Scenario::BACKUP_KEY])
  expect leaks.empty?, leaks.join('; ')
end
