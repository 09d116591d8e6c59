# frozen_string_literal: true

require_relative '../planned_options'

Puppet::Face.define(:galera, '0.1.0') do
  action(:rebuild, supports_noop: true) do
    summary "Replace one member's data with that of the others, and keep the old data aside."
    arguments '<cluster> <member>'
    description <<-TEXT
      Use it for a member with damaged files or different rows, or for the loser of a tied vote. A member that serves is
      drained and stopped in its turn. It copies its data directory, and joins by a full state transfer. Without room for
      the copy nothing is replaced. The command is refused unless another member is Synced, or the cluster waits for this
      member's failed crash recovery. It then starts with the data of the others.

      Exit codes: 0 if the member is Synced again or the work was only shown, 1 if it was refused, 2 if the member has no
      room or is not back in time. Interrupting the command does not cancel the work; --cancel does.
    TEXT
    examples <<-TEXT
      $ puppet galera rebuild cluster_1 db3.example.com --yes

      $ puppet galera rebuild cluster_1 db3.example.com --from db2.example.com --discard --yes
    TEXT
    returns "A hash: 'cluster', 'member', 'done', 'by', 'said', 'waits_for', 'to_do_it', 'finished', 'status'."

    option '--from MEMBER' do
      summary 'The member that sends the data. Default: any Synced one.'
    end
    option '--discard' do
      summary 'Keep no copy of the old data.'
    end
    option '--cancel' do
      summary 'End a rebuild that has not begun to replace the data.'
    end
    shared_options :force, :yes
    option '--timeout TIME' do
      summary 'How long to wait, such as 2h; 0 not to wait. Default: 30m.'
    end
    shared_options :reason, :orchestrator

    when_invoked { |cluster, member, options| PuppetX::Galera::PlannedOptions.new(cluster, options).rebuild(member) }

    when_rendering(:console) { |result| PuppetX::Galera::PlannedWork.text(result) }
  end
end
