# frozen_string_literal: true

require_relative '../planned_options'

Puppet::Face.define(:galera, '0.1.0') do
  action(:pause, supports_noop: true) do
    summary 'Keep the module from changing a cluster while you work on it.'
    arguments '<cluster>'
    description <<-TEXT
      The database servers keep running. Until `resume`, neither watchers nor agent runs start, stop or reconfigure
      them, not even after an outage. The command waits until all members have confirmed that. Repeat it to change the
      reason or the end. Status, health checks and backups go on; commands that change the cluster are refused.

      A galera::rolling_group gives no more turns, and the command waits for the end of those that have begun.

      Exit codes: 0 if all members have confirmed or the pause was only shown, 1 if it was refused, 2 if a member has
      not confirmed in time. The cluster is paused then, too.
    TEXT
    examples <<-TEXT
      $ puppet galera pause cluster_1 --for 2h --reason 'repairing a table' --yes
    TEXT
    returns "A hash: 'cluster', 'member', 'done', 'by', 'said', 'waits_for', 'to_do_it', 'finished', 'status'."

    option '--reason TEXT' do
      summary 'Why the cluster is paused.'
    end
    option '--for TIME' do
      summary 'End the pause after this time, such as 30m, 4h or 2d.'
    end
    option '--until TIME' do
      summary "End the pause at this local time, such as '2027-01-31 18:00'."
    end
    shared_options :yes
    option '--timeout TIME' do
      summary 'How long to wait for the members, such as 90s; 0 not to wait. Default: 5m.'
    end
    shared_options :orchestrator

    when_invoked { |cluster, options| PuppetX::Galera::PlannedOptions.new(cluster, options).pause }

    when_rendering(:console) { |result| PuppetX::Galera::PlannedWork.text(result) }
  end
end
