# frozen_string_literal: true

# What `puppet galera status` says between agent runs.

module Lab
  # What it asks.
  class Scenario
    # Exit codes of `puppet galera status`.
    HEALTHY = 0
    UNKNOWN = 1
    NOT_HEALTHY = 2

    private

    # On the Puppet Server's host. What it prints has all of `saying`.
    def expect_status(code, *options, saying:)
      asked = server.machine.try('puppet', 'galera', 'status', Settings::CLUSTER, *options)
      note "puppet galera status: exit code #{asked.status}, #{asked.out.lines.first.to_s.strip}"
      expect asked.status == code, "it ended with #{asked.status}, not #{code}: #{asked.out}#{asked.err}"
      missing = saying.reject { |text| asked.out.include?(text) }
      expect missing.empty?, "puppet galera status does not say #{missing.inspect}: #{asked.out}"
    end

    # While the member's run waits, one more agent starts with the same lock, and one with another.
    def expect_further_agents_to_fail(machine)
      further = []
      declare('member_parameters' => { 'wait' => SHORT_WAIT })
      first = run_agent(machine) do |line|
        next unless line.include?('Applying configuration') && further.empty?

        further << Thread.new { AgentRun.new(machine).call }
        further << Thread.new { AgentRun.new(machine, '--agent_catalog_run_lockfile=/run/another.lock').call }
      end
      refused, beside = keep(further.map(&:value))
      declare
      expect_ok first
      expect refused.code == 1 && refused.output.include?('already in progress'),
             "the second agent ended with #{refused.code} (#{refused.meaning})"
      expect [4, 6].include?(beside.code), "one beside it ended with #{beside.code} (#{beside.meaning})"
    end
  end
end

Lab::Scenario.define 'status-of-stopped-members', 'in an outage the status is true, and a second agent is refused' do
  manual_runs
  with_ledger do |ledger|
    expect_ok run_together
    expect_status Lab::Scenario::HEALTHY, saying: ["#{Lab::Settings::CLUSTER}: healthy"]
    stop_one_after_another(ledger)
    Lab::Shell.wait_until('the silence to be noticed', seconds: Lab::ToldStatus::MACHINE_SECONDS) do
      server.machine.try('puppet', 'galera', 'status', Lab::Settings::CLUSTER).status == Lab::Scenario::UNKNOWN
    end
    expect_status Lab::Scenario::UNKNOWN, saying: cluster.members.map { |machine| "#{machine.certname} is silent" }

    first, second, third = cluster.members
    boot(first, second)
    expect_further_agents_to_fail(first)
    expect_waiting_for(run_in_vain(first, second), third.certname)
    expect Lab::Status.wsrep(first).nil?, 'db1 answers by SQL although db3 is missing'
    expect_status Lab::Scenario::NOT_HEALTHY,
                  saying: ["#{Lab::Settings::CLUSTER}: down", "#{third.certname} is silent", ' is old',
                           "all members wait for #{third.certname}",
                           "puppet galera exclude #{Lab::Settings::CLUSTER} #{third.certname}"]
    boot(third)
    expect_back(ledger, restarts: 1..1)
    expect_status Lab::Scenario::HEALTHY, saying: ["#{Lab::Settings::CLUSTER}: healthy"]
  end
end
