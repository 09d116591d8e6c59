# frozen_string_literal: true

require_relative '../../mariadb/server_command'

Puppet::Face.define(:galera, '0.1.0') do
  action(:explain_start, supports_noop: true) do
    summary "Show what a start of this member's database server would do, and why."
    description <<-TEXT
      Applies the rule of MariaDB's unit to the present files and options, and changes nothing. It shows whether the
      server would bootstrap the cluster, join with its own data, or join by a full state transfer, or why it would
      not start. For a running server, this is the start after a crash. Galera may still choose a full transfer
      itself. The fence of a second site, and a wait for the members of a saved view, come before this rule.

      Exit codes: 0 whatever the answer is, 1 after an error.
    TEXT
    examples <<-TEXT
      $ puppet galera explain_start
    TEXT
    returns "A hash: 'would_start', 'said'."

    shared_options :service

    when_invoked do |options|
      raise Puppet::Error, 'Run this as root: it reads the data directory' unless Process.uid.zero?

      answer = PuppetX::Galera::ServerCommand.new(options[:service] || 'mariadb').ask_unit('explain')
      raise Puppet::Error, "This node is no member, or lacks galera-unit: run 'puppet agent -t'" unless answer
      raise Puppet::Error, "galera-unit: #{answer.complaint}" unless [0, 1].include?(answer.status)

      { 'would_start' => answer.ok?, 'said' => (answer.out + answer.err).lines(chomp: true) }
    end

    when_rendering(:console) { |result| result['said'].join("\n") }
  end
end
