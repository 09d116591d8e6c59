# frozen_string_literal: true

require_relative '../planned_options'

Puppet::Face.define(:galera, '0.1.0') do
  action(:resume, supports_noop: true) do
    summary 'End the pause of a cluster.'
    arguments '<cluster>'
    description <<-TEXT
      All members check their servers again, and the cluster decides from these reports alone. Stopped servers are
      started, and changes that have waited are made. The command returns when all members have reported.

      A galera::rolling_group gives turns again: after a pause, or after the orchestrator's store has lost data.

      Exit codes: 0 if they have or the end was only shown, 1 after an error, 2 if a member has not reported in time.
    TEXT
    examples <<-TEXT
      $ puppet galera resume cluster_1 --yes
    TEXT
    returns "A hash: 'cluster', 'member', 'done', 'by', 'said', 'waits_for', 'to_do_it', 'finished', 'status'."

    shared_options :yes
    option '--timeout TIME' do
      summary 'How long to wait for the members, such as 90s; 0 not to wait. Default: 5m.'
    end
    shared_options :reason, :orchestrator

    when_invoked { |cluster, options| PuppetX::Galera::PlannedOptions.new(cluster, options).resume }

    when_rendering(:console) { |result| PuppetX::Galera::PlannedWork.text(result) }
  end
end
