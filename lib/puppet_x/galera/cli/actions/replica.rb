# frozen_string_literal: true

require_relative '../replica_commands'

Puppet::Face.define(:galera, '0.1.0') do
  action(:replica, supports_noop: true, run_on: 'a replica, as root') do
    summary 'Show or steer a replica, or hold a drill with it.'
    arguments '[status|pause|advance|resume|seed|check|accept|drill|end-drill]'
    description <<-TEXT
      `status`, the default, shows the replica's position, lag and problems. `pause` stops it at once, and needs no
      --yes. `advance` applies the archive up to a position whatever the delay, and leaves the replica paused. `resume`
      ends a pause. `seed` replaces the data by a new restore. `check` tests the write access that a promotion needs,
      with a small file in the repository, and compares settings and release with the members'. `accept` ends the
      present doubts about data and settings without a seed.

      `drill` opens the server for writes, and does not affect the first site. `end-drill` deletes those writes, and
      seeds the replica again.

      Exit codes: 0 on success, 1 after an error, 2 if the status has a problem.
    TEXT
    examples <<-TEXT
      $ puppet galera replica

      $ puppet galera replica pause

      $ puppet galera replica advance --until-seqno 4711 --yes
    TEXT
    returns "A hash. Of `status`: 'state', 'health', 'position', 'time', 'lag', 'problems'. Otherwise 'done', 'said'."

    shared_options :until, :until_seqno, :yes

    when_invoked do |*arguments|
      *words, options = arguments
      PuppetX::Galera::Cli::ReplicaCommands.new(options).replica(words.empty? ? 'status' : words.join(' '))
    end

    when_rendering(:console) { |result| PuppetX::Galera::Cli::ReplicaCommands.text(result) }
  end
end
