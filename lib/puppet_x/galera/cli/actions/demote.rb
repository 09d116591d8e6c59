# frozen_string_literal: true

require_relative '../demote_command'

Puppet::Face.define(:galera, '0.1.0') do
  action(:demote, supports_noop: true) do
    summary 'Stop a cluster, so that a replica can take over without losing a write.'
    arguments '<cluster>'
    description <<-TEXT
      Stops the cluster as `stop` does. Each member then uploads its last transactions and its position, which `promote`
      on the replica requires. Until that promotion, `start` takes the demotion back. Afterwards no member starts.
      The cluster keeps serving if a member cannot archive its logs or write to the repository.

      Exit codes: 0 if the work has finished or was only shown, 1 if it was refused or has failed, 2 if it has not
      finished in time. You can repeat the command.
    TEXT
    examples <<-TEXT
      $ puppet galera demote cluster_1 --yes
    TEXT
    returns 'The same hash as `stop`.'

    shared_options :yes, :title
    option '--force' do
      summary 'Demote although none of the replicas that report is ready.'
    end
    option '--timeout TIME' do
      summary 'How long to wait for all members, such as 90s. Default: 30m.'
    end
    shared_options :reason, :orchestrator

    when_invoked { |cluster, options| PuppetX::Galera::Cli::DemoteCommand.new(cluster, options).call }

    when_rendering(:console) { |result| PuppetX::Galera::PlannedWork.text(result) }
  end
end
