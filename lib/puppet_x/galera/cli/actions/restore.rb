# frozen_string_literal: true

require_relative '../job_commands'
require_relative '../planned_work'

Puppet::Face.define(:galera, '0.1.0') do
  action(:restore, supports_noop: true) do
    summary 'Replace the data of a cluster with a backup, up to a time or a position.'
    arguments '<cluster>'
    description <<-TEXT
      All members prepare the data while the cluster serves. Then they stop, swap their data, keep the old, and start with a
      new state UUID. Everything that was written after the restored position is lost. Without --until, --until-seqno or
      --latest the backup is restored as it is.

      Exit codes: 0 if the restore has finished or was only shown, 1 if it was refused or has failed, 2 if it has not
      finished in time. Interrupting the command does not cancel the restore; --cancel does.
    TEXT
    examples <<-TEXT
      $ puppet galera restore cluster_1 --until '2027-01-31 18:00:05'

      $ puppet galera restore cluster_1 --until-seqno 81723 --yes
      $ puppet galera restore cluster_1 --latest --skip 81723+1
    TEXT
    returns "A hash: 'cluster', 'done', 'by', 'said', 'waits_for', 'to_do_it', 'finished', 'status', 'target', " \
            "'estimate'."

    shared_options :backup, :until, :until_seqno, :latest, :skip, :title, :from
    option '--cancel' do
      summary 'End a restore that has not begun to swap the data.'
    end
    shared_options :yes
    option '--timeout TIME' do
      summary 'How long to wait, such as 90s; 0 not to wait. Default: 1d.'
    end
    shared_options :reason, :orchestrator

    when_invoked { |cluster, options| PuppetX::Galera::JobCommands.new(cluster, options).restore }

    when_rendering(:console) { |result| PuppetX::Galera::PlannedWork.text(result) }
  end
end
