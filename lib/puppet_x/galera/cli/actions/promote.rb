# frozen_string_literal: true

require_relative '../replica_commands'

Puppet::Face.define(:galera, '0.1.0') do
  action(:promote, supports_noop: true, run_on: 'a replica, as root') do
    summary 'Let a replica take writes in place of its cluster.'
    description <<-TEXT
      Applies the rest of the archive whatever the delay, records the promotion in the repository, and restarts the
      server as one that takes writes. This needs neither Puppet Server nor orchestrator.

      Without --force the cluster must have been demoted, and nothing is lost. With --force the preview shows what may
      be lost, and a paused replica is promoted where it is.

      --undo stops the promoted server, lets the first site start again, and seeds the replica. If that server is gone,
      run it with --force on a member.

      Exit codes: 0 if the server takes writes or that was only shown, 1 otherwise. You can repeat the command.
    TEXT
    examples <<-TEXT
      $ puppet galera promote --yes

      $ puppet galera promote --force
    TEXT
    returns "A hash: 'done', 'said', 'to_do_it'."

    option '--force' do
      summary 'Promote although the first site was not demoted, and give up what it has not archived.'
    end
    option '--undo' do
      summary 'Take a promotion back, and give up the writes since.'
    end
    shared_options :yes, :title

    when_invoked { |options| PuppetX::Galera::Cli::ReplicaCommands.new(options).promote }

    when_rendering(:console) { |result| PuppetX::Galera::Cli::ReplicaCommands.text(result) }
  end
end
