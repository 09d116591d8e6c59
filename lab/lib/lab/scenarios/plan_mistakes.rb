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
