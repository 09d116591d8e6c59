# frozen_string_literal: true

require_relative '../site/example_setup'
require_relative '../clients/outside_client'

# A production site that runs the last release, and its upgrade as the manual describes it.
module Lab
  # What the upgrades of such a site need.
  class Scenario
    private

    # Yields the site, and its machines in the order of an upgrade.
    def with_site_of_last_release
      site = ExampleSetup.new(self.class.platforms)
      with_last_release do
        form_example_site(site)
        ProxyHost.provide(cluster) do |proxies|
          expect_ok run_on(proxies.map(&:machine))
          yield site, [server.machine, *cluster.members, *proxies.map(&:machine), site.replica]
        end
      ensure
        cluster.remove([site.replica].select(&:exist?))
      end
    end

    def form_example_site(site)
      cluster.choose_platforms(site.platforms)
      site.form(cluster) do
        site.declare(server.environment)
        expect_ok [orchestrator_run, *run_on(cluster.members), *run_on(cluster.members)]
      end
    end

    # Clients write through the proxies while the block runs. Yields the ledger of the direct client.
    def without_interruption(site, &)
      seen = OutsideClient.watch(site, File.join(log_dir, 'clients.jsonl')) { keep_ledger(&) }
      complaints = seen.complaints(planned: true).values.flatten
      expect complaints.empty?, complaints.join('; ')
      note "#{seen.orders.size} transactions through the proxies, and none was interrupted"
    end

    def expect_site_at_work
      note await_status(/\A\S+ healthy/, /following, lag \d+ s$/, /\A(?!.*a rolling \w+ by )/m)
      planned('backup')
    end

    def expect_programs_of(version)
      versions = [server.machine.run('plan-orchestrator', '--version')[/[\d.]+/], *watcher_versions]
      expect versions.all?(version), "orchestrator and watchers have the releases #{versions}, and not #{version}"
    end

    # Each member also runs nginx, in a rolling group.
    def declare_web_on_members(setting)
      path = server.environment.path('manifests/site.pp')
      manifest = server.machine.run('cat', path).gsub(/^.* # web\n/, '')
      manifest.sub!(/^ *galera::cluster .*\n/) { "#{it}galera::rolling_group { 'web': } # web\n" }
      manifest.sub!(/^ *include galera::member\n/) { it + <<~PUPPET }
        package { 'nginx': ensure => installed } # web
        -> file { '/etc/nginx/conf.d/site.conf': content => '#{setting}' } # web
        ~> service { 'nginx': ensure => running } # web
        galera::rolling_service { 'nginx': group => 'web' } # web
      PUPPET
      server.machine.write(path, manifest)
    end

    # After a power cut of all members, no archiver can tell whether an unlogged statement has changed an account.
    def accept_doubt_about_accounts(replica)
      problems = JSON.parse(replica.try(*replica.puppet, 'galera', 'replica', '--render-as', 'json').out)['problems']
      return if problems.empty?

      expect problems.all? { it['text'].start_with?('check the accounts') }, "the replica has problems: #{problems}"
      replica.run(*replica.puppet, 'galera', 'replica', 'accept', '--yes')
    end

    def expect_mixed_releases
      versions = watcher_versions
      expect versions.uniq.size == 2, "the members have the releases #{versions}"
      note "the members have the releases #{versions.join(', ')}"
    end
  end

  Scenario.define 'upgrade-interrupted',
                  'full transfers and a power cut halfway, then the upgrade of docs/how-to.md, while clients write' do
    with_site_of_last_release do |site, machines|
      expect_programs_of(Releases.last)
      upgraded, _, left_behind = cluster.members
      cluster.members.each { DebianPackages.offer(it, 'nginx', %w[nginx curl socat needrestart]) }
      declare_web_on_members('# 1')
      expect_ok [orchestrator_run, *run_on(cluster.members)]

      copy_release(Release.find)
      without_interruption(site) do
        left_behind.run('puppet', 'agent', '--disable', 'stays at the last release')
        server.reinstall_module(Release.find)
        expect_ok [orchestrator_run, *run_on([upgraded])]
      end
      keep_ledger do |ledger|
        [upgraded, left_behind].each { take_full_transfer(it) }
        left_behind.run('puppet', 'agent', '--enable')
        expect_mixed_releases
        cut_all_and_recover
        ledger.wait_for_rows(Scenario::ROWS)
      end

      without_interruption(site) do
        expect_restarts_of_upgrade { follow(how_to, 'Upgrade this module', without: %w[standby]) }
      end
      expect_programs_of(Release.find.version)
      accept_doubt_about_accounts(site.replica)
      expect_site_at_work
      changed = run_on(machines).reject { |run| run.code.zero? }
      expect changed.empty?, "the manual's runs have left work for another one: #{AgentRun.table(changed).join('; ')}"
      declare_web_on_members('# 2')
      expect_restarts('nginx', cluster.members.map(&:name)) { expect_ok run_on(cluster.members) }
    ensure
      remove_module
    end
  end
end
