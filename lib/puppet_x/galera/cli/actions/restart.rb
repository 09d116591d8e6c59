# frozen_string_literal: true

require_relative '../planned_options'

Puppet::Face.define(:galera, '0.1.0') do
  action(:restart, supports_noop: true) do
    summary 'Restart the database servers or reboot the machines, one member at a time.'
    arguments '<cluster> [<member>]'
    description <<-TEXT
      Each member is drained and restarted; the next one waits until it is Synced and takes clients again. If a member
      does not come back, no other one is restarted until it does. The command is refused unless all are Synced,
      and the others can take over each member's duties.
      The writer goes last.

      The nodes of a galera::rolling_group restart their service in their next agent runs, in turns and also outside
      the window.

      Exit codes: 0 if the work has finished or was only shown, 1 if it was refused, 2 if a member has failed or is not
      back in time. Interrupting the command does not cancel the work; --cancel does.
    TEXT
    examples <<-TEXT
      $ puppet galera restart cluster_1 --yes

      $ puppet galera restart cluster_1 db2.example.com --reboot --yes
    TEXT
    returns "A hash: 'cluster', 'member', 'done', 'by', 'said', 'waits_for', 'to_do_it', 'finished', 'status'."

    option '--reboot' do
      summary 'Reboot each machine instead of restarting its database server.'
    end
    option '--cancel' do
      summary 'End a rolling restart that is under way, and call off the reboots that galera::reboot has asked for.'
    end
    shared_options :allow_read_only, :force, :yes
    option '--timeout TIME' do
      summary 'How long to wait for each member, such as 90s; 0 not to wait. Default: 30m.'
    end
    shared_options :reason, :orchestrator

    # With named parameters around a splat, Puppet would pass the options as a member.
    when_invoked do |*arguments|
      cluster, *members, options = arguments
      raise ArgumentError, 'puppet galera restart needs the name of a cluster' unless options

      PuppetX::Galera::PlannedOptions.new(cluster, options).restart(members)
    end

    when_rendering(:console) { |result| PuppetX::Galera::PlannedWork.text(result) }
  end
end
