# frozen_string_literal: true

require_relative '../system/command'

module PuppetX
  module Galera
    # Makes this member the writer. It names itself as the successor in the row that the watchers share, and they do the
    # rest (native/watch/election.h).
    class Switchover
      # More than the largest galera::watcher::handover_timeout
      SECONDS = 360
      POLL = 0.25
      REQUEST = <<~SQL
        SET SESSION wsrep_on = ON, wsrep_retry_autocommit = 5, autocommit = 1;
        UPDATE mysql.galera_writer SET version = version + 1, successor = @@wsrep_node_name WHERE id = 1;
      SQL
      # No row until a member has taken over
      OUTCOME = <<~SQL
        SELECT member = BINARY @@wsrep_node_name, member FROM mysql.galera_writer WHERE successor = '' AND node <> '';
      SQL
      ADVICE = "see 'puppet galera status', and 'journalctl -u galera-watch' on the members"

      def initialize(server)
        @server = server
      end

      def call
        @server.execute(REQUEST)
        deadline = Command.monotonic + SECONDS
        while (outcome = @server.execute(OUTCOME).chomp).empty?
          raise Puppet::Error, "no member has taken over in #{SECONDS} s; #{ADVICE}" if Command.monotonic > deadline

          Kernel.sleep(POLL)
        end
        own, writer = outcome.split("\t", 2)
        raise Puppet::Error, "it could not take over, and #{writer} is the writer; #{ADVICE}" unless own == '1'

        { 'writer' => writer }
      end
    end
  end
end
