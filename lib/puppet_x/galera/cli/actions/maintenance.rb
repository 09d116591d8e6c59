# frozen_string_literal: true

require_relative '../planned_options'

Puppet::Face.define(:galera, '0.1.0') do
  action(:maintenance, supports_noop: true) do
    summary 'Take a member out of service for maintenance, or bring it back.'
    arguments '<cluster> <member> on|off'
    description <<-TEXT
      `on` drains the member and stops its database server. It stays stopped across agent runs and reboots, and raises
      no alert. The command is refused if fewer than half of the members would be left, or if those have no weight
      or take no writes. `status` shows how long the member can stay away without a full state transfer.
      Repeat `on` to change the reason or the end.

      `off` starts the server, which takes clients again when it has caught up.

      Exit codes: 0 if the work has finished or was only shown, 1 if it was refused, 2 if it has not finished in time.
      Interrupting the command does not cancel the work.
    TEXT
    examples <<-TEXT
      $ puppet galera maintenance cluster_1 db3.example.com on --reason 'new disks' --for 4h --yes

      $ puppet galera maintenance db3 off --yes
    TEXT
    returns "A hash: 'cluster', 'member', 'done', 'by', 'said', 'waits_for', 'to_do_it', 'finished', 'status'."

    option '--reason TEXT' do
      summary 'Why the member is taken out. Required with `on`.'
    end
    option '--for TIME' do
      summary 'End the maintenance after this time, such as 30m, 4h or 2d.'
    end
    option '--until TIME' do
      summary "End the maintenance at this local time, such as '2027-01-31 18:00'."
    end
    shared_options :allow_read_only, :force, :yes
    option '--timeout TIME' do
      summary 'How long to wait for the member, such as 90s; 0 not to wait. Default: 30m.'
    end
    shared_options :orchestrator

    when_invoked do |cluster, member, switch, options|
      PuppetX::Galera::PlannedOptions.new(cluster, options).maintenance(member, switch)
    end

    when_rendering(:console) { |result| PuppetX::Galera::PlannedWork.text(result) }
  end
end
