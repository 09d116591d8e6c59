# frozen_string_literal: true

# Plans with mistakes, and what a real Puppet Server makes of them: it runs functions under JRuby.

module Lab
  # What these have in common.
  class Scenario
    PLAN = 'site-modules/shop/plans/client.plan'
    # A line that cannot be right, with text that is not ASCII; and how it is told: with the file as modules name it.
    MISTAKE = "  Integer $broken = 'Grüße'\n"
    TOLD = %r{shop/plans/client\.plan:4:\d+: .*^.*Grüße}m
    SERVER_LOG = '/var/log/puppetserver/puppetserver.log'

    private

    # The plan of a shop's client gets another line, its fourth, and this member is to run it.
    def with_mistake_in_plan(machine)
      server.environment.write_node(machine.certname, 'shop_tier' => 'client', 'shop' => 'shop_1', 'shop_wait' => 1)
      text = File.read(File.join(Environment.source_dir, PLAN))
      server.machine.write(server.environment.path(PLAN), text.sub(/^plan .*\{\n/) { |opening| opening + MISTAKE })
      yield
    ensure
      declare
    end

    # Neither the module's nor that of the orchestrator's host. The server remembers what it found of a text, so
    # the plan gets another one.
    def without_planctl
      plan = server.environment.path(PLAN)
      server.machine.write(plan, "#{server.machine.run('cat', plan)}# not seen before\n")
      programs = [server.environment.path('modules/galera/files/bin/planctl'), '/usr/bin/planctl']
      server.machine.run('chmod', 'a-x', *programs)
      yield
    ensure
      server.machine.run('chmod', 'a+x', *programs)
    end
  end
end

Lab::Scenario.define 'plan-mistake', 'the server refuses a catalog whose plan has a mistake, with file and line' do
  manual_runs
  formed_cluster
  machine = member(1)
  with_mistake_in_plan(machine) do
    # Else an agent that gets no catalog applies the last one.
    run = expect_databases_untouched { run_agent(machine, '--no-usecacheonfailure') }
    expect run.code == 1, "the run ended with #{run.code} (#{run.meaning}), though its plan has a mistake"
    expect run.output.match?(Lab::Scenario::TOLD), "the run does not quote the mistake: #{run.output}"

    without_planctl do
      note 'no planctl runs on the server: the member finds the mistake'
      run = run_agent(machine, '--no-usecacheonfailure')
      expect [4, 6].include?(run.code), "the run ended with #{run.code} (#{run.meaning}), not with failures"
      expect run.output.match?(Lab::Scenario::TOLD), "the run does not quote the mistake: #{run.output}"
      log = server.machine.run('cat', Lab::Scenario::SERVER_LOG)
      expect log.include?('the plan shop::tier was not checked'), 'the log of the server does not say so'
    end
  end
  expect_ok run_agent(machine)
  expect_whole
end
