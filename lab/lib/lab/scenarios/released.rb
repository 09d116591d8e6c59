# frozen_string_literal: true

require_relative '../earlier_release'

# What users have installed, and this release, in one cluster.

module Lab
  # Members of two releases at once.
  class Scenario
    # The environment that goes on with the earlier release, as a site has one that tries a new module first.
    EARLIER = 'earlier'
    FIRST_RELEASE = { version: '0.1.0', commit: 'b896a25' }.freeze
    # The first release had most options in the hashes `parameters` and `snapshot`.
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
          %<more>s
        }
      }
    PUPPET
    LATER_PARAMETERS = "override_options => { 'mysqld' => { 'wait_timeout' => 600 } }, drain_timeout => 30,"

    private

    # What the manifest decides: each member's role, and the settings of its server.
    def cluster_settings
      [asked_of_all('SELECT @@max_connections, @@wait_timeout, @@wsrep_cluster_name, @@wsrep_sst_method'),
       asked_of_all("SELECT REGEXP_SUBSTR(@@wsrep_provider_options, 'gcache.size = [^;]*')"),
       cluster.status['members'].to_h { |one| one.values_at('certname', 'role') }]
    end

    # Puppet Server keeps the types of two releases apart only where these files are.
    def generate_types(*environments)
      environments.each do |name|
        server.machine.run('puppet', 'generate', 'types', '--force', '--environment', name)
      end
    end

    # The first member has this release, the others the earlier one.
    def run_both_releases
      note "puppet agent -t on all members, with the earlier release on #{names(cluster.members.drop(1))}"
      runs = Shell.in_parallel(cluster.members) do |machine|
        environment = machine.name == cluster.members.first.name ? 'production' : EARLIER
        AgentRun.new(machine, *lock_arguments, '--environment', environment).call
      end
      keep(runs)
    end
  end
end

Lab::Scenario.define 'released-upgrade', '0.1.0 and this release in one cluster, through an outage: no row is lost' do
  manual_runs
  server.install_module(Lab::EarlierRelease.find(Lab::Scenario::FIRST_RELEASE[:commit]))
  fresh_cluster
  expect_ok run_together
  expect_whole

  keep_ledger do |ledger|
    server.environment.copy(Lab::Scenario::EARLIER)
    server.install_module(Lab::Release.find)
    generate_types('production', Lab::Scenario::EARLIER)
    note 'one member has this release, the others and the orchestrator the earlier one'
    expect_databases_untouched { expect_ok run_both_releases }
    note 'the orchestrator has this release, too'
    expect_databases_untouched { expect_ok [orchestrator_run, *run_both_releases] }
    expect_whole

    stop_one_after_another(ledger)
    boot(*cluster.members)
    expect_ok run_both_releases
    expect_whole(restarts: 1..1)
    ledger.wait_for_rows(5)

    note 'all have this release'
    expect_databases_untouched { expect_ok run_together }
    expect_second_run_changes_nothing
    recorded = cluster_variables.fetch('nodes').transform_values { |one| one.dig('report', 'components').to_a.length }
    expect recorded.values.all?(&:positive?), "members do not report their components yet: #{recorded}"
  end
ensure
  server.environment.remove(Lab::Scenario::EARLIER)
  server.install_module(Lab::Release.find)
end

{ Lab::Scenario::FIRST_RELEASE[:version] => '',
  Releases.last => Lab::Scenario::LATER_PARAMETERS }.each do |version, more|
  commit = Releases.commit(version)
  Lab::Scenario.define "manifest-of-#{version}",
                       "galera::member as written for #{version}: this release keeps the cluster and its settings" do
    manual_runs
    server.install_module(Lab::EarlierRelease.find(commit))
    fresh_cluster
    self.class.runs_with = { 'site' => "written for #{version}" } # other scenarios must not reuse this cluster
    declare_node(format(Lab::Scenario::MEMBER_WITH_HASHES, more: more))
    expect_ok [orchestrator_run, *run_together]
    expect_together
    expect_everywhere 'SELECT @@max_connections, COUNT(*) FROM shop.products', /\A300\s+5\z/
    expect_ok run_together # a member that started early learns the others' addresses
    expect member_with_role(0).name == 'db2', 'db2 is not the leader'
    before = cluster_settings

    server.install_module(Lab::Release.find)
    keep_ledger do
      expect_databases_untouched { expect_ok [orchestrator_run, *run_together] }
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
end
