# frozen_string_literal: true

require_relative '../../mariadb/sql'
require_relative '../../system/activity'
require_relative '../error'
require_relative 'relay_log'
require_relative 'statement_text'

module PuppetX
  module Galera
    module Backup
      module Logs
        # The replication thread of a private server. Unlike `mariadb-binlog | mariadb`, it expects the error with which
        # a statement was logged, and runs it as the account that has sent it. It never connects to a primary.
        class Applier
          # Users' settings must neither hide a difference nor refuse what the cluster has accepted. Without symbolic
          # links the server ignores DATA DIRECTORY, which names the running server's files.
          OPTIONS = %w[--server-id=4294967294 --replicate-same-server-id --skip-log-slave-updates
                       --slave-exec-mode=STRICT --slave-ddl-exec-mode=STRICT --slave-skip-errors=OFF
                       --slave-parallel-threads=0 --slave-run-triggers-for-rbr=NO --slave-type-conversions=
                       --replicate-events-marked-for-skip=REPLICATE --gtid-strict-mode=OFF --gtid-ignore-duplicates=OFF
                       --gtid-pos-auto-engines= --init-slave= --relay-log-recovery=OFF --relay-log-space-limit=0
                       --slave-sql-verify-checksum=ON --loose-slave-max-statement-time=0 --skip-symbolic-links
                       --slave-max-allowed-packet=1G --innodb-strict-mode=OFF --innodb-force-primary-key=OFF
                       --loose-simple-password-check=OFF --loose-cracklib-password-check=OFF
                       --loose-password-reuse-check=OFF --secure-timestamp=NO].freeze
          FILTERS = 'SELECT VARIABLE_NAME FROM information_schema.GLOBAL_VARIABLES ' \
                    "WHERE VARIABLE_NAME RLIKE '^REPLICATE_.*_(DB|TABLE)$'"
          # A DROP is logged without an error even if one of its tables, sequences or views did not exist. A server that
          # starts drops the events that have ended. A GRANT on a dropped routine fails for its client, but another
          # member can still have the routine in its cache, and logs it.
          NO_SUCH_OBJECT = [1051, 1305, 1539, 1965, 4089, 4091, 4092].freeze
          # Each member creates the watcher's accounts outside of its log, so a backup may lack them.
          NO_SUCH_ACCOUNT = [1133, 1141, 1269, 1396].freeze
          OWN_ACCOUNT = /\b(?:TO|FROM|USER)\s+['"`]?galera_(?:probe|watch)(?![\w$.-])[^,]*\z/i.freeze
          # Galera's applier ignores DDL that fails. These errors occur there if a statement needs what only its own
          # session or member has: a temporary or unreplicated table, or CURRENT_USER and the roles granted to it.
          # MariaDB also cuts the text of a routine that ends with `END schema.name`, which is then a syntax error.
          ONLY_AT_ORIGIN = [1017, 1064, 1133, 1146, 1959, 1961, 1962].freeze
          STALL_SECONDS = 600
          SHORTEST_POLL = 0.002
          LONGEST_POLL = 0.1
          # Columns of SHOW SLAVE STATUS
          FILE = 7
          OFFSET = 8
          RUNNING = 11
          ERROR = 18

          # +server+: the member's own, whose option files the private one has read. +pid+: of the private one.
          def initialize(session, server, pid, history)
            @history = history
            @pid = pid
            @session = session
            @gtid_position = session.query('SELECT @@gtid_slave_pos').join
            filters = session.query(FILTERS).map(&:join)
            if !filters.include?('REPLICATE_REWRITE_DB') && server.configured('replicate_rewrite_db')
              raise Error.new('replicate_rewrite_db would send rows to another schema, and MariaDB before 10.11 ' \
                              'cannot switch it off', 'remove it from the option files during the restore')
            end

            session.query(*filters.map { |name| "SET GLOBAL #{name} = ''" })
          end

          # Returns at once. Call #wait before the next log.
          def start(log)
            log.publish
            @session.query("CHANGE MASTER TO MASTER_HOST = 'unused.invalid', MASTER_USE_GTID = no, " \
                           "RELAY_LOG_FILE = '#{RelayLog::NAME}', RELAY_LOG_POS = #{Binlog::MAGIC.size}")
            resume(log)
          end

          # The number of groups that are applied
          def applied(log, status = slave_status)
            log.count_before(status.fetch(FILE), status.fetch(OFFSET).to_i)
          end

          # Yields while it waits. Returns nil, or the index of the failed group and the error's number, which is 0 if
          # the statement was logged with another result.
          def wait(log, &tick)
            loop do
              status = final_status(&tick)
              count = applied(log, status)
              error = status.fetch(ERROR).to_i
              break if count == log.positions.size && error.zero?
              return [count, error] unless harmless?(error, log.group(count), log.positions[count])

              @session.query('SET GLOBAL sql_slave_skip_counter = 1')
              resume(log)
            end
            reset
            nil
          end

          def reset
            @session.query('RESET SLAVE ALL')
          end

          def finish
            @session.query("SET GLOBAL gtid_slave_pos = #{Sql.text(@gtid_position)}")
          end

          private

          def resume(log)
            @session.query("START SLAVE SQL_THREAD UNTIL RELAY_LOG_FILE = '#{RelayLog::NAME}', " \
                           "RELAY_LOG_POS = #{log.bytes}")
          end

          def slave_status(activity = Activity.new(@pid, limit: STALL_SECONDS))
            @session.query('SHOW SLAVE STATUS') { check(activity) }.fetch(0)
          end

          def final_status
            activity = Activity.new(@pid, limit: STALL_SECONDS)
            pause = SHORTEST_POLL
            loop do
              status = slave_status(activity)
              return status if status[RUNNING] == 'No'

              yield
              Kernel.sleep(pause)
              pause *= 1.5 if pause < LONGEST_POLL
            end
          end

          def check(activity)
            return unless activity.stalled?

            raise Error.new("the replay has made no progress for #{STALL_SECONDS} s", 'check the disk, and try again')
          end

          def harmless?(error, group, positions)
            return false unless group&.standalone
            return true if ONLY_AT_ORIGIN.include?(error) && @history.unlogged?(positions.first.seqno, group.digest)
            return OWN_ACCOUNT.match?(group.query.to_s.b) if NO_SUCH_ACCOUNT.include?(error)

            NO_SUCH_OBJECT.include?(error) && StatementText.of(group.query.to_s).match?(/\A(DROP|GRANT) /i)
          end
        end
      end
    end
  end
end
