# frozen_string_literal: true

module PuppetX
  module Galera
    # Requests in the row that the watchers share (native/watch/writer/election.h). Each is a commit, so it waits for
    # a running schema change, for up to +seconds+.
    class WriterRow
      UPDATE = 'SET SESSION wsrep_on = ON, wsrep_retry_autocommit = 5, autocommit = 1, max_statement_time = 0; ' \
               'UPDATE mysql.galera_writer SET version = version + 1'
      # No row until a member has taken over
      OUTCOME = <<~SQL
        SELECT member = BINARY @@wsrep_node_name, member FROM mysql.galera_writer WHERE successor = '' AND node <> '';
      SQL

      def initialize(server, seconds)
        @server = server
        @seconds = seconds
      end

      def request_handover
        update('successor = @@wsrep_node_name WHERE id = 1')
      end

      def withdraw_request
        update("successor = '', offered = 0 WHERE successor = @@wsrep_node_name AND node <> ''")
      end

      # Lets a handover from or to this member cut sessions.
      def force_handover
        update("offered = 2 WHERE @@wsrep_node_name IN (member, successor) AND node <> '' AND offered <> 2")
      end

      # [whether this member is the writer, the writer's name]; nil during a handover
      def outcome
        own, writer = @server.execute(OUTCOME).chomp.split("\t", 2)
        [own == '1', writer] if writer
      end

      private

      def update(clauses)
        @server.execute("#{UPDATE}, #{clauses};\n", timeout: @seconds)
      end
    end
  end
end
