# frozen_string_literal: true

# The orchestrator's programs from Debian packages, and not from the module.

module Lab
  # What these have in common.
  class Scenario
    PACKAGES = %w[plan-orchestrator planctl].freeze

    private

    def install_packages(version)
      tool = File.join(Settings.project_dir, 'tools/build-packages')
      built = Shell.run(tool, '--version', version, '--output', log_dir)
      files = built.lines.last(PACKAGES.length).map(&:chomp)
      files.each { |file| server.machine.write("/root/#{File.basename(file)}", File.binread(file)) }
      note "dpkg --install #{files.map { |file| File.basename(file) }.join(' ')}"
      server.machine.run('sh', '-c', 'cd; dpkg --install "$@"', 'sh', *files.map { |file| File.basename(file) })
    end

    # The program that runs, and not only the file that is there.
    def expect_running(version)
      pid = server.machine.run('systemctl', 'show', '--property=MainPID', '--value', Server::ORCHESTRATOR_UNIT).strip
      running = server.machine.run("/proc/#{pid}/exe", '--version').strip
      expect running == "plan-orchestrator #{version}", "#{running} runs, not #{version}"
    end
  end
end

Lab::Scenario.define 'debian-packages',
                     'the programs from Debian packages: a cluster forms, they are upgraded, and purged' do
  # Patch releases of the module's own version, because `puppet galera` refuses an old orchestrator
  first, second = %w[901 902].map { |patch| Lab::Release.find.version.sub(/\d+\z/, patch) }
  manual_runs
  fresh_cluster('orchestrator_parameters' => { 'manage_programs' => false })
  remove_orchestrator
  install_packages(first)
  server.apply_own_catalog
  expect_ok run_together
  expect_whole
  expect_running(first)
  keep_ledger do
    expect_nothing_lost { install_packages(second) }
    expect_running(second)
    expect_second_run_changes_nothing
  end
  before = database_pids
  note "dpkg --purge #{Lab::Scenario::PACKAGES.join(' ')}"
  server.machine.run('dpkg', '--purge', *Lab::Scenario::PACKAGES)
  left = server.machine.try('sh', '-c', 'ls /usr/bin/plan* /usr/share/doc/plan*').out
  expect left == '', "what is left of the packages: #{left}"
  expect database_pids == before, 'databases restarted'
ensure
  server.machine.try('dpkg', '--purge', *Lab::Scenario::PACKAGES)
  back_to_usual
end
