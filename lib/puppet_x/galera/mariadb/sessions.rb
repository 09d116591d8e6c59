# frozen_string_literal: true

module PuppetX
  module Galera
    module Drain
      # The sessions of clients on this member's server. Both methods raise Puppet::Error if it does not answer.
      #
      # The server's own threads, replicas and the watcher are not clients. Sessions of the account that this
      # module uses on the Unix socket (administrators) are never closed, and count only while they work.
      class Sessions
        # Each close scans all sessions, so one call must not close thousands.
        BATCH = 250
        # InnoDB refreshes INNODB_TRX only after nobody has read it for 0.1 seconds. The table is current if it has the
        # transaction that begins here. With wsrep_on = OFF, a server outside of the Primary component answers, too.
        PREPARE = <<~SQL
          SET SESSION wsrep_on = OFF, max_statement_time = 0, sql_select_limit = DEFAULT;
          START TRANSACTION WITH CONSISTENT SNAPSHOT;
        SQL
        TRANSACTIONS = 'SELECT trx_mysql_thread_id FROM information_schema.INNODB_TRX'
        CLIENTS = 'information_schema.PROCESSLIST WHERE ID <> CONNECTION_ID() ' \
                  "AND USER NOT IN ('system user', 'event_scheduler', 'galera_probe', 'galera_watch') " \
                  "AND COMMAND NOT IN ('Daemon', 'Binlog Dump') AND COMMAND NOT LIKE 'Slave%'"
        OWN_ACCOUNT = "CONCAT(USER, '@', HOST) = USER()"

        def initialize(server)
          @server = server
        end

        def count
          Integer(@server.execute(<<~SQL))
            #{PREPARE}
            SELECT COUNT(*) FROM #{CLIENTS} AND (NOT #{OWN_ACCOUNT} OR COMMAND <> 'Sleep' OR ID IN (#{TRANSACTIONS}));
          SQL
        end

        # Closes the connections that have been idle for +seconds+ outside of a transaction, the longest idle first.
        #
        # The list of transactions is only valid for sessions that have done nothing since it was read. The server
        # checks that itself right before each KILL, which leaves a client the least time to send a statement.
        # Errors 1094 and 1095: the session has ended, or Galera protects its commit.
        def close_idle(seconds)
          idle = "COMMAND = 'Sleep' AND TIME_MS >= #{(seconds * 1000).round}"
          @server.execute(<<~SQL)
            SET @began = SYSDATE(6);
            #{PREPARE}
            DELIMITER //
            BEGIN NOT ATOMIC
              DECLARE CONTINUE HANDLER FOR 1094, 1095 BEGIN END;
              IF CONNECTION_ID() IN (#{TRANSACTIONS}) THEN
                FOR one IN (SELECT ID FROM #{CLIENTS} AND NOT #{OWN_ACCOUNT} AND #{idle} AND ID NOT IN (#{TRANSACTIONS})
                            ORDER BY TIME_MS DESC LIMIT #{BATCH}) DO
                  IF EXISTS (SELECT 1 FROM information_schema.PROCESSLIST WHERE ID = one.ID AND #{idle}
                             AND TIME_MS * 1000 >= TIMESTAMPDIFF(MICROSECOND, @began, SYSDATE(6))) THEN
                    KILL CONNECTION one.ID;
                  END IF;
                END FOR;
              END IF;
            END //
          SQL
        end
      end
    end
  end
end
