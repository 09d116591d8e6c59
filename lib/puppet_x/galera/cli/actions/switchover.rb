# frozen_string_literal: true

require_relative '../planned_work'
require_relative '../switchover_command'

Puppet::Face.define(:galera, '0.1.0') do
  action(:switchover, supports_noop: true) do
    summary 'Make another member the writer, to which load balancers send their clients.'
    arguments '<cluster> [<member>]'
    description <<-TEXT
      The member is the new writer; without one, any other that can be. The present writer first waits for long
      statements, transactions and locks of its clients, and serves everybody meanwhile. Then it closes the connections
      of galera::haproxy between two transactions, while the proxies hold new ones. No server is restarted.

      Only a cluster whose load balancers check /writer has a writer, as with galera::haproxy. A restart or a
      maintenance needs no switchover: the writer hands over by itself.

      Exit codes: 0 if the member is the writer or the change was only shown, 1 if it was refused or has failed, 2 if it
      has not finished in time.
    TEXT
    examples <<-TEXT
      $ puppet galera switchover cluster_1 db2.example.com --yes
    TEXT
    returns "A hash: 'cluster', 'member', 'done', 'by', 'said', 'waits_for', 'to_do_it', 'finished', 'status'."

    shared_options :yes
    option '--max-wait TIME' do
      summary "How long to wait for clients' long work; then the writer stays. Default: 5m, or 0 with --cut."
    end
    option '--cut' do
      summary 'Cut the work that is left after --max-wait, and move the writer.'
    end
    option '--timeout TIME' do
      summary 'How long this command waits, such as 90s; 0 not to wait. Default: 5m more than --max-wait.'
    end
    shared_options :reason, :orchestrator

    when_invoked do |*arguments|
      cluster, *members, options = arguments
      raise ArgumentError, 'puppet galera switchover needs the name of a cluster' unless options

      PuppetX::Galera::Cli::SwitchoverCommand.new(cluster, options).call(members)
    end

    when_rendering(:console) { |result| PuppetX::Galera::PlannedWork.text(result) }
  end
end
