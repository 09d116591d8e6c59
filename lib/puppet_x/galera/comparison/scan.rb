# frozen_string_literal: true

require_relative '../system/command'
require_relative '../mariadb/session'
require_relative '../mariadb/table'
require_relative '../mariadb/sql'

module PuppetX
  module Galera
    class Comparison
      # Computes the checksums of tables in one snapshot.
      class Scan
        # For before the snapshot. A session that logs keeps its metadata locks at a rollback to a savepoint.
        SETTINGS = 'SET SESSION sql_log_bin = 0'
        CHANGED = { 'state' => 'changed' }.freeze
        SKIPPED = { 'state' => 'skipped' }.freeze
        # No such schema, column or table; aborted by Galera; interrupted; rebuilt after the snapshot
        BY_DDL = [1049, 1054, 1146, 1213, 1317, 1412].freeze
        # DDL on the table that is being read rolls the transaction back, and with it the savepoint.
        SNAPSHOT_LOST = [1213, 1305, 1317].freeze

        # +session+ is in the snapshot's transaction.
        def initialize(session, tables)
          @session = session
          @tables = tables
        end

        # {key => result}, without the tables that were not reached. Yields its progress.
        def call
          readable, others = @tables.partition(&:rows?)
          results = others.to_h { |table| [table.key, {}] }
          each_with_progress(readable) do |table, text|
            began = Command.monotonic
            results[table.key] = checksum(table) { yield "#{text}, for #{(Command.monotonic - began).round} s" }
          rescue Session::Failed => e
            raise unless SNAPSHOT_LOST.include?(e.number)

            return results.merge(table.key => CHANGED)
          end
          results
        end

        private

        def each_with_progress(tables)
          total = [tables.sum(&:bytes), 1].max
          tables.each.with_index(1).inject(0) do |done, (table, number)|
            yield table, "#{100 * done / total}% done, table #{number} of #{tables.size}: #{Table.name_of(table.key)}"
            done + table.bytes
          end
        end

        # The rollback releases the table's metadata lock, so that later DDL on it does not abort the snapshot. It also
        # proves that the checksum is from the snapshot.
        def checksum(table, &tick)
          @session.start('SAVEPOINT scan', Sql.guarded(table.checksum_query), 'ROLLBACK TO SAVEPOINT scan')
          rows, sum = await(&tick).last
          return { 'rows' => Integer(rows), 'sum' => sum } unless rows == 'error'

          BY_DDL.include?(Integer(sum)) ? CHANGED : { 'error' => Integer(sum) }
        end

        def await(&tick)
          @session.finish(timeout: nil, &tick)
        rescue Puppet::Error, SignalException => e
          cancel unless e.is_a?(Session::Failed) && SNAPSHOT_LOST.include?(e.number)
          raise
        end

        # The server would read a large table to its end, even without a client. After a restart of the server the id
        # is another connection's.
        def cancel
          client = @session.server.client
          found = client.run(input: "SELECT ID FROM information_schema.PROCESSLIST WHERE ID = #{@session.id} " \
                                    "AND ID <> CONNECTION_ID() AND INFO LIKE '%AS galera\\_comparison,%';\n")
          client.run(input: "KILL CONNECTION #{@session.id};\n") if found.ok? && !found.out.empty?
        end
      end
    end
  end
end
