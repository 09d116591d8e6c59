# frozen_string_literal: true

require 'json'
require_relative '../machines/postgresql_packages'

# docs/standby.md, followed with two more machines: `standby` and `pg`.

module Lab
  # Orchestrators on other hosts than the Puppet Server's.
  class Scenario
    ORCHESTRATOR_PROFILE = 'site-modules/profile/manifests/orchestrator.pp'
    POSTGRESQL_PASSWORD = %(a "pass" \\ word's)
    SINGLE_ORCHESTRATOR = <<~PUPPET.gsub(/^/, '  ')
      class { 'galera::orchestrator':
      }
      galera::cluster { 'cluster_1':
        cluster_size => 3,
      }
    PUPPET
    MEMBER_NODE = <<~PUPPET
      node %<name>s {
        class { 'galera::member':
          cluster  => 'cluster_1',
          snapshot => lookup('lab::snapshot'),
        }
      }
    PUPPET
    # Beyond the goal of 10 s for the takeover, a watcher needs a second to connect, on a host that runs six machines.
    TAKEOVER_SECONDS = 30

    private

    def standby_guide
      @standby_guide ||= Guide.new('docs/standby.md', domain: Settings::DOMAIN)
    end

    def standby_host
      Machine.new('standby')
    end

    def postgresql_host
      Machine.new('pg')
    end

    # The lab has its usual machines, catalog and SQLite store afterwards, whatever happens in the block.
    def with_other_hosts(*names)
      cluster.choose_platforms({})
      cluster.renew(names)
      server.machine.write('/etc/hosts', Settings.hosts_file)
      yield
    ensure
      remove_other_hosts(names.map { |name| Machine.new(name) }.select(&:exist?))
    end

    def remove_other_hosts(machines)
      keep_whole_journals([server.machine, *machines, *cluster.members])
      cluster.remove(machines)
      self.class.runs_with = { 'site' => 'of docs/standby.md' } # other scenarios must not reuse this cluster
      reset_server
    end

    def reset_server
      server.stop_orchestrator
      PostgresqlPackages.withdraw(server.machine)
      server.machine.run('systemctl', 'start', 'puppetserver') # an interrupt may have come while it was starting
      server.install_module(Release.find)
      server.machine.run('rm', '-f', server.environment.path(ORCHESTRATOR_PROFILE))
      server.machine.write(Server::APPLIED, '')
      server.environment.write('cluster_size' => size)
      server.forget_cluster
    end

    def keep_whole_journals(machines)
      machines.each do |machine|
        journal = Shell.try('journalctl', '--no-pager', '--merge', "--directory=#{machine.journal_dir}", '-n', '3000')
        File.write(File.join(log_dir, "#{machine.name}.whole-journal"), journal.out)
      end
    end

    # `on_server`: the body of the Puppet Server's node.
    def form_cluster_with(on_server, more_nodes = '')
      fresh_cluster({ 'profile::orchestrator_password' => POSTGRESQL_PASSWORD }, {})
      server.machine.write(server.environment.path(SITE), "node '#{server.machine.certname}' {\n#{on_server}}\n" \
                                                          "#{format(MEMBER_NODE, name: 'default')}#{more_nodes}")
      expect_ok run_together
      expect_whole
    end

    # From the status port of this machine's orchestrator; nil unless that is the active one.
    def health_at(machine)
      answer = Shell.try('ip', 'netns', 'exec', Network.namespace(machine.name), 'curl', '--silent', '--fail',
                         '--noproxy', '*', '--max-time', 2,
                         "#{ToldStatus::LOOPBACK}/plan/v1/clusters/#{Settings::CLUSTER}/overview")
      JSON.parse(answer.out) if answer.ok?
    end

    # The orchestrator there is active, and all watchers report to it.
    def wait_for_watchers_at(machine, seconds: REPAIR_SECONDS)
      Shell.step("#{name}: all watchers report a healthy cluster to #{machine.name}") do
        Shell.wait_until("all watchers to report to #{machine.name}", seconds: seconds, every: 0.25) do
          overview = health_at(machine)
          overview && overview['health'] == 'healthy' && overview['members'].all? { |one| one['watched'] }
        end
      end
    end

    # The block moves the store on the Puppet Server's host.
    def expect_store_moved(&)
      before = cluster_variables
      expect before.key?('nodes'), "the orchestrator shows no state: #{before}"
      expect_databases_untouched(&)
      wait_for_watchers_at(server.machine)
      after = cluster_variables
      changed = (before.keys | after.keys).reject { |key| before[key] == after[key] }
      expect changed.empty?, "the move changed #{changed.join(', ')} of the cluster's plan"
    end

    # No member has lost its conversation, or fails to reach the orchestrator.
    def expect_runs_without_warnings
      runs = run_together
      expect_ok runs
      warnings = runs.flat_map { |run| run.output.lines.grep(/\AWarning: .*(orchestrator|starts over)/) }
      expect warnings.empty?, "agent runs warn: #{warnings.join}"
    end

    # Galera cannot come back by itself, so exactly one member must get a grant.
    def expect_one_grant_after_power_cut(ledger)
      forget_views
      boot(*cluster.members)
      wait_until_restored
      ledger.wait_for_rows(5)
      count = self.class.bootstraps(cluster.members) - @bootstraps
      expect count == 1, "the cluster was bootstrapped #{count} times, not once"
      @bootstraps += 1
    end

    def prepare_postgresql_host
      [standby_host, postgresql_host].each { |host| PostgresqlPackages.offer(host) }
      postgresql_host.run('puppet', 'ssl', 'bootstrap')
      follow standby_guide, 'Prepare PostgreSQL'
      postgresql_host.run('runuser', '-u', 'postgres', '--', 'psql', '--set=ON_ERROR_STOP=1',
                          input: "ALTER ROLE plan_orchestrator PASSWORD $$#{POSTGRESQL_PASSWORD}$$")
    end

    # Between the change of the parameter and the move.
    def expect_nobody_served
      expect health_at(server.machine).nil?, 'the orchestrator serves an empty PostgreSQL store beside its SQLite store'
    end

    def expect_both_orchestrators_use_tls
      query = 'SELECT DISTINCT client_addr, ssl FROM pg_stat_activity JOIN pg_stat_ssl USING (pid) ' \
              "WHERE usename = 'plan_orchestrator' ORDER BY 1"
      found = postgresql_host.run('runuser', '-u', 'postgres', '--', 'psql', '-At', '-c', query).split
      wanted = [server.machine, standby_host].map { |machine| "#{machine.address}|t" }
      expect found == wanted, "PostgreSQL's clients are #{found}, not #{wanted}"
    end

    def expect_recovery_without_server(ledger)
      hosts = [standby_host, postgresql_host]
      Machine.all_existing.each(&:sync) # what was installed a moment ago
      ledger.wait_for_rows(ROWS)
      without_server(*hosts, *cluster.members) do
        boot(*hosts)
        Shell.step("#{name}: the cluster is back without the Puppet Server's host") do
          expect_one_grant_after_power_cut(ledger)
        end
        wait_for_watchers_at(standby_host)
        standby_host.run('puppet', 'galera', 'status')
      end
      expect health_at(server.machine).nil?, 'the orchestrator that came back is active beside the other'
      server.machine.run('puppet', 'galera', 'status')
    end

    def expect_takeover_from_frozen_one
      note 'the active orchestrator is frozen'
      standby_host.run('systemctl', 'kill', '-s', 'STOP', Server::ORCHESTRATOR_UNIT)
      wait_for_watchers_at(server.machine, seconds: TAKEOVER_SECONDS)
      standby_host.run('puppet', 'galera', 'status')
      standby_host.try('systemctl', 'kill', '-s', 'CONT', Server::ORCHESTRATOR_UNIT) # unless its watchdog has ended it
    end

    # db3 has a node of its own, without the page's orchestrator_url: it finds the standby by server_list.
    def form_cluster_beside_postgresql
      server.machine.write(server.environment.path(ORCHESTRATOR_PROFILE),
                           "class profile::orchestrator {\n#{SINGLE_ORCHESTRATOR}}\n")
      by_server_list = format(MEMBER_NODE, name: "'#{member(3).certname}'")
      Shell.in_parallel([-> { form_cluster_with("  include profile::orchestrator\n", by_server_list) },
                         -> { prepare_postgresql_host }], &:call)
      member(3).run('puppet', 'config', 'set', 'server_list', "#{server.machine.certname},#{standby_host.certname}")
      PostgresqlPackages.offer(server.machine)
    end

    def follow_standby_guide
      keep_ledger do |ledger|
        expect_store_moved { follow standby_guide, 'Move the store to PostgreSQL', 2 => -> { expect_nobody_served } }
        expect_databases_untouched { follow standby_guide, 'Add a standby' }
        wait_for_watchers_at(server.machine)
        expect_both_orchestrators_use_tls
        expect_recovery_without_server(ledger)
        expect_takeover_from_frozen_one
        follow standby_guide, 'Upgrade one at a time'
        expect_store_moved { follow standby_guide, 'Move back to SQLite' }
        expect_runs_without_warnings
        expect_whole
      end
    end
  end
end

Lab::Scenario.define 'standby-orchestrator',
                     'the store goes to PostgreSQL and back; a standby recovers the cluster after a power cut' do
  with_other_hosts('standby', 'pg') do
    form_cluster_beside_postgresql
    follow_standby_guide
  end
end

Lab::Scenario.define 'store-copy-promoted',
                     'a timer copies the store to another host, which is promoted and recovers the cluster' do
  with_other_hosts('standby') do
    form_cluster_with(Lab::Scenario::SINGLE_ORCHESTRATOR)
    host, members = standby_guide.steps('An orchestrator on a host of its own')
    keep_ledger do |ledger|
      follow standby_guide, 'Copies of a SQLite store'
      standby_host.run('systemctl', 'is-active', 'galera-store-copy.timer')
      expect_databases_untouched do
        follow standby_guide, 'Promote a copy', 1 => -> { take(host) }, 2 => -> { take(members) }
      end
      wait_for_watchers_at(standby_host)
      standby_host.run('puppet', 'galera', 'status')
      cluster.members.each(&:sync)
      cut(*cluster.members)
      expect_one_grant_after_power_cut(ledger)
    end
  end
end
