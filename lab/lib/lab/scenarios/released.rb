# frozen_string_literal: true

require_relative '../earlier_release'

# What users have installed, and this release, in one cluster.

module Lab
  # Members of two releases at once.
  class Scenario
    # The environment that goes on with the earlier release, as a site has one that tries a new module first.
    EARLIER = 'earlier'

    private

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
        AgentRun.new(machine, '--environment', environment).call
      end
      keep(runs)
    end
  end
end

Lab::Scenario.define 'released-upgrade',
                     'an earlier release and this one in one cluster, through an outage: all rows are there' do
  server.install_module(Lab::EarlierRelease.find)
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
    recorded = cluster_variables.fetch('nodes').transform_values { |node| node.dig('report', 'components').to_a.length }
    expect recorded.values.all?(&:positive?), "members do not report their components yet: #{recorded}"
  end
ensure
  server.environment.remove(Lab::Scenario::EARLIER)
  server.install_module(Lab::Release.find)
end
