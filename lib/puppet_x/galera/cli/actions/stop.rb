# frozen_string_literal: true

require_relative '../planned_options'

Puppet::Face.define(:galera, '0.1.0') do
  action(:stop, supports_noop: true) do
    summary 'Stop a whole cluster, and keep it stopped.'
    arguments '<cluster>'
    description <<-TEXT
      Drains all members, and stops them at the same position. Neither agent runs nor reboots start them, and the
      cluster raises no alert. `start` brings it back.

      Exit codes: 0 if the work has finished or was only shown, 1 if it was refused, 2 if it has not finished in time.
      Interrupting the command does not cancel the work.
    TEXT
    examples <<-TEXT
      $ puppet galera stop cluster_1 --yes
    TEXT
    returns "A hash: 'cluster', 'member', 'done', 'by', 'said', 'waits_for', 'to_do_it', 'finished', 'status'."

    shared_options :yes
    option '--timeout TIME' do
      summary 'How long to wait for all members, such as 90s; 0 not to wait. Default: 30m.'
    end
    shared_options :reason, :orchestrator

    when_invoked { |cluster, options| PuppetX::Galera::PlannedOptions.new(cluster, options).stop }

    when_rendering(:console) { |result| PuppetX::Galera::PlannedWork.text(result) }
  end
end
