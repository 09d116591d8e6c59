# frozen_string_literal: true

require_relative '../mariadb/session'
require_relative '../system/command'
require_relative 'chunk'
require_relative 'pace'
require_relative 'scan'

module PuppetX
  module Galera
    class Comparison
      # Gives all members this one's values of a table, while the application runs. Each transaction deletes some rows
      # and inserts them again (Chunk). An applier finds a row by its primary key alone, so the other values may differ.
      class Rewrite
        # For a table that must be rewritten in one transaction
        AT_ONCE_ROWS = 20_000
        AT_ONCE_BYTES = 32 * 1024 * 1024
        # For how long clients may keep it from making progress
        PATIENCE = 30
        PAUSE = 0.05
        # A row has changed, the write set is too large, a row is locked; or DDL or another member has interfered.
        TRANSIENT = [1020, 1180, 1205, *Scan::BY_DDL].freeze
        # MariaDB compares these with a constant in another order than it sorts them, or not exactly.
        UNORDERED = /enum|set|bit|float|double|geometry|point|linestring|polygon/.freeze
        # Its transactions never wait for a lock, so no client becomes the victim of a deadlock with them. Foreign keys
        # must not cascade; the row events carry that setting to the others.
        SETTINGS = 'SET SESSION innodb_lock_wait_timeout = 0, foreign_key_checks = 0, check_constraint_checks = 0, ' \
                   "unique_checks = 1, sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES', wsrep_on = ON, " \
                   "sql_log_bin = 1, binlog_row_image = 'FULL', wsrep_trx_fragment_size = 0, wsrep_sync_wait = 0, " \
                   "idle_transaction_timeout = 5, default_tmp_storage_engine = 'InnoDB'"
        ISOLATION = 'SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ WRITE'
        OTHER_WRITER = "SELECT 1 FROM mysql.galera_writer WHERE node <> '' AND member <> BINARY @@wsrep_node_name " \
                       'AND node IN (SELECT node_uuid FROM mysql.wsrep_cluster_members)'

        # +table+: a MarkedTable, as it was examined.
        def initialize(comparison, table)
          @comparison = comparison
          @table = table
          @rows = 0
        end

        # :done, :interrupted or :unsuitable. +how+: see Relation#rewrite.
        def call(how)
          why = obstacle(how)
          return decline(why) if why

          outcome = run(how == :at_once ? nil : Pace.new)
          Puppet.notice("#{name}: rewrote #{@rows} rows#{', and was interrupted' if outcome == :interrupted}")
          outcome
        rescue Chunk::Unsound => e
          decline(e.message)
        ensure
          @session&.close
        end

        private

        def obstacle(how)
          return 'it has no primary key' if @table.primary_key.empty?
          return 'it is system-versioned' if @table.type == 'SYSTEM VERSIONED'
          return 'a trigger would fire' if @table.triggers.values.any?(/INSERT|DELETE/)
          return 'its primary key has no usable order' if unordered_key?
          return 'it has the column FTS_DOC_ID' if @table.column_names.include?('FTS_DOC_ID'.unpack1('H*').to_s.upcase)

          'it is too large for the one transaction that its keys need' if how == :at_once && large?
        end

        # An index on a prefix does not give the rows in their order.
        def unordered_key?
          @table.primary_key.any? { |name| UNORDERED.match?(@table.columns.assoc(name)&.fetch(1)) } ||
            @table.indexes.any? { |index| [index.fetch(0)].pack('H*') == 'PRIMARY' && index.fetch(3) != 'NULL' }
        end

        def large?
          @table.bytes > AT_ONCE_BYTES ||
            session.query("SELECT 1 FROM #{Table.quoted(@table.key)} LIMIT 1 OFFSET #{AT_ONCE_ROWS}").any?
        end

        def decline(why)
          Puppet.notice("#{name} cannot be rewritten: #{why}")
          :unsuitable
        end

        # Without +pace+, one transaction has all rows. Rows beyond the present last key come by replication.
        def run(pace)
          chunk = Chunk.new(@comparison, @table) { "rewriting #{name}, after #{@rows} rows" }
          deadline = Command.monotonic + PATIENCE
          until chunk.outdated? || Command.monotonic > deadline || other_writer?
            began = Command.monotonic
            count = attempt { chunk.rewrite_next(session, pace&.rows) }
            @rows += count.to_i
            return :done if chunk.finished?

            deadline = Command.monotonic + PATIENCE if count
            count ? pace&.committed(Command.monotonic - began) : pace&.failed
          end
          :interrupted
        end

        # An error ends the session, and the server rolls the transaction back.
        def attempt
          yield
        rescue Session::Failed => e
          @session&.close
          @session = nil
          raise Chunk::Unsound, e.message unless TRANSIENT.include?(e.number.to_i) || !@comparison.server.status.synced?

          Kernel.sleep(PAUSE)
          nil
        end

        # After a move of the writer, these transactions would conflict with those of clients. Without a load balancer
        # there is no such table.
        def other_writer?
          attempt { session.query(Sql.guarded(OTHER_WRITER)) } == [['1']]
        end

        def session
          @session ||= Session.new(@comparison.server, raw: false).tap { |one| one.query(SETTINGS, ISOLATION) }
        end

        def name
          Table.name_of(@table.key)
        end
      end
    end
  end
end
