# frozen_string_literal: true

require_relative '../history'

Puppet::Face.define(:galera, '0.1.0') do
  action(:history, supports_noop: true) do
    summary 'Show who did what to a cluster, and what happened to it.'
    arguments '<cluster>'
    description <<-TEXT
      Lists the commands that the cluster has accepted, and the changes of its health and of its members, oldest first.
      BY is the certname that sent a command. If somebody ran it by sudo or su, their login name stands in front, as
      that host states it. The entry says what was ordered, and its --reason; later ones show how a job has ended.
      Commands that run on a member without the orchestrator, such as `restore_table`, are not listed. The orchestrator
      keeps the last 1,000 commands and 1,000 other entries. A member that keeps changing gets 150 entries, and then one
      every five minutes.

      Exit codes: 0 on success, 1 otherwise.
    TEXT
    examples <<-TEXT
      $ puppet galera history --since 2h

      $ puppet galera history cluster_1 --commands
    TEXT
    returns "A hash: 'cluster', 'notes', and 'events' with 'time', 'by', 'person', 'reason', 'member', 'text'."

    option '--since TIME' do
      summary 'Only entries since this time, such as 9:05, or within this duration, such as 2h.'
    end
    option '--commands' do
      summary "Only operators' commands."
    end
    option '--limit COUNT' do
      summary "How many to show at most. Default: #{PuppetX::Galera::Cli::History::DEFAULT_LIMIT}."
    end
    shared_options :orchestrator

    when_invoked { |cluster, options| PuppetX::Galera::Cli::History.new(options).of(cluster) }

    when_rendering(:console) { |result| PuppetX::Galera::Cli::History.text(result) }
  end
end
