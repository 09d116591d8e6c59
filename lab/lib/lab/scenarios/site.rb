# frozen_string_literal: true

# Members at a site that has resources of its own, tries branches and runs with --noop.

module Lab
  # What these have in common.
  class Scenario
    SITE_RELEASE = '/etc/site/release'

    private

    def declare_base_profile(parameters)
      change('base_profile' => parameters)
    end

    # The site's files, and what monitoring reads about the last run.
    def site_files
      cluster.members.map do |machine|
        summary = Dir.glob(File.join(machine.disk, 'var/cache/puppet/*/last_run_summary.yaml')).first
        [File.read(File.join(machine.disk, SITE_RELEASE)), File.read(summary)]
      end
    end

    def expect_status_to_name(text)
      Shell.wait_until("the status to name #{text}", seconds: NOTICED_SECONDS, every: 2) do
        server.machine.try(*server.machine.puppet, 'galera', 'status').out.split.join(' ').include?(text)
      end
    end

    # A run that is under way would start a server that the scenario stops.
    def wait_for_watchers_runs_to_end
      Shell.wait_until("the watchers' runs to end", seconds: REPAIR_SECONDS, every: 0.5) do
        cluster.members.none? { |machine| machine.try('systemctl', 'is-active', '--quiet', AGENT_RUN).ok? }
      end
    end

    def with_noop_setting(machine)
      conf = "#{machine.platform.confdir}/puppet.conf"
      before = machine.run('cat', conf)
      machine.write(conf, "#{before}noop = true\n")
      yield
    ensure
      machine.write(conf, before)
    end
  end
end

Lab::Scenario.define 'site-unattended', "a recovery needs no Puppet Server, and applies none of the site's changes" do
  with_ledger do |ledger|
    declare_base_profile('release' => 'approved')
    server.environment.copy('feature')
    expect_ok run_on([member(1), member(3)])
    expect_ok run_agent(member(2), '--environment', 'feature')
    note 'a change waits for its window, a file has drifted, and the base profile is broken'
    declare_base_profile('release' => 'unapproved', 'failing' => true)
    run_agent(member(1), '--noop')
    member(3).write(Lab::Scenario::SITE_RELEASE, 'edited by hand')
    before = site_files
    server.without_puppet_server do
      stop_one_after_another(ledger)
      boot(*cluster.members)
      expect_back_by_itself(ledger, restarts: 1..1)
      wait_for_watchers_runs_to_end
    end
    expect site_files == before, "the site's files have changed: #{site_files.map(&:first)}"
    run = run_agent(member(2))
    expect run.output.include?("Using environment 'production'"), 'db2 has stayed in the feature branch'
  end
ensure
  server.environment.remove('feature')
end

Lab::Scenario.define 'site-failing-profile', 'runs recover beside a failing base profile; status names obstacles' do
  manual_runs
  with_ledger do |ledger|
    declare_base_profile('failing' => true)
    stop_one_after_another(ledger)
    boot(*cluster.members)
    runs = run_together
    expect runs.all? { |run| run.code == 6 }, "the runs hide the failure: #{Lab::AgentRun.table(runs).join('; ')}"
    expect_whole(restarts: 1..1)

    declare_base_profile({})
    expect_ok run_agent(member(2))
    stop_database(member(2))
    with_noop_setting(member(2)) do
      run = run_agent(member(2))
      expect run.output.match?(/Galera_member\[member\].*\(noop\)/), 'a noop run reports no pending start'
      expect_status_to_name("because 'noop' is set")
    end
    expect_ok run_agent(member(2))
    wait_until_whole
  end
  note 'db3 comes with a new disk, and the base profile keeps it from being installed'
  declare_base_profile('failing' => true)
  cluster.renew([member(3).name], installed: true)
  run_on([member(3)])
  expect_status_to_name('its last agent run failed at File[/etc/site/motd]')
  self.class.spoilt = true
end

Lab::Scenario.define 'site-renumbered', 'all members come back with new IP addresses, and recover by themselves' do
  with_ledger do |ledger|
    stop_one_after_another(ledger)
    cluster.members.each { |machine| Lab::Network.renumber(machine.name) }
    boot(*cluster.members)
    expect_back_by_itself(ledger, restarts: 1..1)
    wait_for_watchers_runs_to_end
    expect_ok(expect_databases_untouched { run_together })
  end
ensure
  self.class.spoilt = true
end
