# frozen_string_literal: true

require_relative '../job_commands'

Puppet::Face.define(:galera, '0.1.0') do
  action(:compare, supports_noop: true) do
    summary 'Check that all members have the same rows, definitions and accounts.'
    arguments '<cluster>'
    description <<-TEXT
      All Synced members read their tables at the same position, while the cluster serves. The command names the tables
      and other objects that differ.

      Exit codes: 0 if they are the same, 1 if they could not be compared, 2 if they differ, or if the comparison
      has not finished in time.
    TEXT
    examples <<-TEXT
      $ puppet galera compare cluster_1
    TEXT
    returns "A hash: 'cluster', 'finished', 'health' ('healthy', 'different' or 'unknown'), 'tables', 'seqno', " \
            "'differences', 'unchecked', 'more', 'notes'."

    option '--timeout TIME' do
      summary 'How long to wait, such as 90s; 0 not to wait. Default: 1d.'
    end
    shared_options :orchestrator

    when_invoked { |cluster, options| PuppetX::Galera::JobCommands.new(cluster, options).compare }

    when_rendering(:console) { |result| PuppetX::Galera::JobCommands.compare_text(result) }
  end
end
