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

    private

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
    expect_databases_untouched { upgrade_halfway }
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

Lab::Scenario.define "manifest-of-#{Releases.last}",
                     'galera::member as written for the last release: this one keeps the cluster and its settings' do
  manual_runs
  server.install_module(Lab::EarlierRelease.last)
  fresh_cluster
  self.class.runs_with = { 'site' => "written for #{Releases.last}" } # other scenarios must not reuse this cluster
  declare_node(Lab::Scenario::MEMBER_WITH_HASHES)
  expect_ok [orchestrator_run, *run_together]
  expect_together
  expect_everywhere 'SELECT @@max_connections, COUNT(*) FROM shop.products', /\A300\s+5\z/
  expect_ok run_together # a member that started early learns the others' addresses
  expect member_with_role(0).name == 'db2', 'db2 is not the leader'
  before = cluster_settings

  server.install_module(Lab::Release.find)
  keep_ledger do
    expect_restarts_to_offer_tls { expect_ok [orchestrator_run, *run_together] }
    expect_quiet_runs
  end
  after = cluster_settings
  expect after == before, "the cluster has changed from #{before} to #{after}"
  expect_told(command: true)
ensure
  server.install_module(Lab::Release.find)
  declare
  server.apply_own_catalog
end
