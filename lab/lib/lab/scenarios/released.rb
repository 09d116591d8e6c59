# frozen_string_literal: true

require_relative '../site/earlier_release'

# Running clusters of earlier releases get this one.

module Lab
  # Their steps
  class Scenario
    # With most options in the hashes `parameters` and `snapshot`
    MEMBER_WITH_HASHES = <<~'PUPPET'
      node default {
        class { 'galera::member':
          cluster    => 'cluster_1',
          snapshot   => lookup('lab::snapshot'),
          parameters => {
            'wait'                   => 180,
            'desired_role'           => $trusted['hostname'] ? { 'db2' => 0, default => 'follower' },
            'wsrep_provider_options' => 'gcache.size=64M',
            'override_options'       => { 'mysqld' => { 'max_connections' => 300 } },
          },
          override_options => { 'mysqld' => { 'wait_timeout' => 600 } },
          drain_timeout    => 30,
        }
      }
    PUPPET
    # How often a member restarts when it leaves the last release, as docs/module-upgrades.md says
    UPGRADE_RESTARTS = 1

    private

    # The Puppet Server has the last release when the block begins, and this one afterwards.
    def with_last_release
      server.stop_orchestrator
      server.install_module(EarlierRelease.last)
      yield
    ensure
      self.class.spoilt = true
      server.reinstall_module(Release.find)
      declare
    end

    def watcher_versions
      cluster.members.map { |machine| machine.run('/usr/local/sbin/galera-watch', '--version')[/[\d.]+/] }
    end

    # Each member that the block takes from the last release has the documented restarts, and the others have none.
    def expect_restarts_of_upgrade
      versions = watcher_versions
      before = service_starts
      yield
      upgraded = versions.zip(watcher_versions).map { |old, new| old == Releases.last && new != old }
      wanted = upgraded.map { it ? UPGRADE_RESTARTS : 0 }
      Shell.wait_until("the members to restart #{wanted} times", seconds: PLANNED_SECONDS, every: 1) do
        restarts_since(before).sum >= wanted.sum && Status.whole?(cluster.members)
      end
      restarts = restarts_since(before)
      expect restarts == wanted, "the members have restarted #{restarts} times, not #{wanted}"
    end

    def expect_vote_policies(*wanted)
      found = asked_of_all('SELECT @@wsrep_provider_options').values.map { it[/vote_policy = (\d)/, 1].to_i }
      expect found == wanted, "the policies for votes are #{found}, not #{wanted}"
    end

    def upgrade_from_the_proxies
      server.install_module(Release.find)
      expect_databases_untouched { expect_ok run_on(proxies.map(&:machine)) }
      expect_unnoticed
      expect_restarts_of_upgrade { expect_ok run_on(cluster.members) }
      await_end_of_work
      expect_no_faults
      expect_databases_untouched { expect_ok orchestrator_run }
      expect_unnoticed
      planned('switchover', '--yes')
      expect_no_faults
      await_status(/\A\S+ healthy/, /reached by proxy1\S+ proxy2/)
    end

    # What the manifest decides: each member's role, and the settings of its server.
    def cluster_settings
      [asked_of_all('SELECT @@max_connections, @@wait_timeout, @@wsrep_cluster_name, @@wsrep_sst_method'),
       asked_of_all("SELECT REGEXP_SUBSTR(@@wsrep_provider_options, 'gcache.size = [^;]*')"),
       cluster.status['members'].to_h { |one| one.values_at('certname', 'role') }]
    end

    # db1 gets this release, and then the orchestrator. The other members stay too old.
    def upgrade_halfway
      server.machine.run('plan-orchestrator', 'backup', '--force', '/var/backups/orchestrator')
      server.install_module(Release.find)
      expect run_on([member(1)]).all?(&:ok?), 'the run has failed' # it warns if the orchestrator rejects its report
      said = member(1).try(*member(1).puppet, 'galera', 'stop', Settings::CLUSTER, '--yes').err
      expect said.include?('this host needs'), "the command does not refuse the old orchestrator: #{said}"
      note said
      expect_ok [orchestrator_run, *run_on([member(1)])]
      expect_wait_for_old_members
    end

    def expect_wait_for_old_members
      old = /the module on db[23]\S+ db[23]\S+ is older than release/
      note await_status(/planned work waits, because #{old}/)
      said = planned('restart', '--yes', exit_code: 1)
      expect said.match?(old), "a restart is refused for another reason: #{said}"
      note said
    end

    def expect_planned_work_again
      await_status(/\A\S+ healthy/, /\A(?!.*is older than release)/m)
      planned('restart', member(3).certname, '--yes')
    end
  end
end

Lab::Scenario.define 'released-upgrade', 'a cluster of 0.1.0 jumps to this release through an outage, with all rows' do
  manual_runs
  server.stop_orchestrator
  server.install_module(Lab::EarlierRelease.find(Releases.commit('0.1.0')))
  fresh_cluster
  self.class.spoilt = true
  expect_ok run_together
  expect_whole
  decline_self_signed_certificate

  keep_ledger do |ledger|
    before = service_starts
    upgrade_halfway
    restarts = restarts_since(before)
    expect restarts == [Lab::Scenario::UPGRADE_RESTARTS, 0, 0], "the members have restarted #{restarts} times"
    stop_one_after_another(ledger)
    boot(*cluster.members)
    expect_ok run_together
    expect_whole(restarts: 1..1)
    ledger.wait_for_rows(5)

    change(Lab::Scenario::WATCHED)
    run_until_settled(rounds: 10) # the cluster moves to its own keys
    expect keyring(member(1))['current'] != 'puppet', "the cluster still has Puppet's keys"
    expect_planned_work_again
  end
ensure
  server.install_module(Lab::Release.find)
end

Lab::Scenario.define 'upgrade-keeps-settings',
                     'a manifest of the last release keeps its effect; a vote halfway; one restart for each member' do
  with_last_release do
    fresh_cluster
    declare_node(Lab::Scenario::MEMBER_WITH_HASHES)
    expect_ok [orchestrator_run, *run_together]
    expect_together
    expect_everywhere 'SELECT @@max_connections, COUNT(*) FROM shop.products', /\A300\s+5\z/
    complete_address_lists
    expect member_with_role(0).name == 'db2', 'db2 is not the leader'
    before = cluster_settings
    expect_vote_policies 0, 0, 0

    server.install_module(Lab::Release.find)
    expect_restarts_of_upgrade { expect_ok [orchestrator_run, *run_on([member(1)])] }
    expect_vote_policies 1, 0, 0
    vote_out(member(3))
    wait_until_restored
    expect_in_kept_copy(member(3), '1000')

    keep_ledger { expect_restarts_of_upgrade { run_until_settled } }
    expect_vote_policies 1, 1, 1
    expect_quiet_runs
    after = cluster_settings
    expect after == before, "the cluster has changed from #{before} to #{after}"
    expect_told(command: true)
  end
end

# The reverse of the manual's order
Lab::Scenario.define 'upgrade-proxies-first',
                     'proxies, members, then the orchestrator: no client has a fault, and the archive no gap' do
  with_last_release do
    empty_repository
    fresh_cluster(Lab::ProxyHost::VALUES.merge(backup_values(Lab::Scenario::ARCHIVING)))
    ledger = with_proxies do
      start_proxies
      wait_until_archiving
      keep_ledger do
        planned('backup')
        with_clients { upgrade_from_the_proxies }
      end
    end
    uuid = state_uuid
    wait_until_archived
    planned('restore', '--backup', complete_backups.first, '--latest', '--yes')
    expect_restored(ledger, uuid)
  end
end
