# frozen_string_literal: true

require_relative 'marked_tables'

module PuppetX
  module Galera
    class Comparison
      # The transactions of a Rewrite, in the order of the primary key. Each commits only if it has left this member's
      # rows exactly as they were.
      class Chunk
        # The table cannot be rewritten, and the message says why.
        class Unsound < StandardError; end

        COPY = 'mysql.galera_chunk'

        # The block gives the progress.
        def initialize(comparison, table, &progress)
          @comparison = comparison
          @table = table
          @progress = progress
          @name = Table.quoted(table.key)
          @columns = table.column_names.map { |name| Table.quoted(name) }.join(', ')
          @key = table.primary_key.map { |name| Table.quoted(name) }
          @finished = @outdated = false
        end

        def finished?
          @finished
        end

        # DDL has changed the table since it was examined.
        def outdated?
          @outdated
        end

        # Returns the number of rows; nil if it is outdated. +size+: nil for all that are left. The +session+ is a new
        # one after an error, which DDL may have caused.
        def rewrite_next(session, size)
          return unless session == @session || unchanged?(session)

          @session = session
          @last ||= key_at(session, 'TRUE', "#{@key.join(' DESC, ')} DESC LIMIT 1")
          last = @last or return 0.tap { @finished = true }
          upto = (key_at(session, range(last), "#{@key.join(', ')} LIMIT 1 OFFSET #{size - 1}") if size) || last
          rewrite(session, range(upto))&.tap do
            @after = upto
            @finished = upto == last
          end
        end

        private

        # From the first read on, DDL on the table aborts the transaction. So the definition is checked after that.
        def rewrite(session, where)
          count = lock_and_copy(session, where)
          return unless unchanged?(session)

          checksum = "SELECT COUNT(*), SUM(#{@table.row_hash(@table.columns)}) FROM #{@name} WHERE #{where}"
          before, deleted, after = query(session, checksum, "DELETE FROM #{@name} WHERE #{where}", 'SELECT ROW_COUNT()',
                                         "INSERT INTO #{@name} (#{@columns}) SELECT * FROM #{COPY}", checksum)
          raise Unsound, 'its rows would not stay the same' unless before == after && deleted == [count]

          query(session, 'COMMIT')
          Integer(count)
        end

        def lock_and_copy(session, where)
          rows = "SELECT #{@columns} FROM #{@name}"
          query(session, "CREATE TEMPORARY TABLE IF NOT EXISTS #{COPY} #{rows} LIMIT 0", "TRUNCATE #{COPY}",
                'START TRANSACTION', "INSERT INTO #{COPY} #{rows} WHERE #{where} FOR UPDATE", 'SELECT ROW_COUNT()').join
        end

        def unchanged?(session)
          @outdated = MarkedTables.new(@comparison).read_one(session, @table.key)&.summary != @table.summary
          !@outdated
        end

        # The primary key of a row, as literals
        def key_at(session, where, order)
          values = @table.primary_key.map { |name| literal(name) }.join(', ')
          query(session, "SELECT #{values} FROM #{@name} WHERE #{where} ORDER BY #{order}").first
        end

        # An expression that gives the column's value as SQL. A text takes the collation of the column beside it.
        def literal(name)
          column = Table.quoted(name)
          case @table.columns.assoc(name)&.fetch(1)
          when /int\z|decimal|year/ then "#{column} + 0"
          when /binary/ then "CONCAT('X''', HEX(#{column}), '''')"
          else "CONCAT('_utf8mb4 X''', HEX(CAST(#{column} AS CHAR CHARACTER SET utf8mb4)), '''')"
          end
        end

        def range(upto)
          after = @after
          [(beyond(after, '>', '>') if after), beyond(upto, '<', '<=')].compact.join(' AND ')
        end

        # MariaDB uses no index for (a, b) > (1, 2).
        def beyond(values, operator, last_operator)
          *first, (column, value) = @key.zip(values)
          first.reverse.reduce("#{column} #{last_operator} #{value}") do |rest, (name, literal)|
            "(#{name} #{operator} #{literal} OR #{name} = #{literal} AND #{rest})"
          end
        end

        def query(session, *statements)
          session.query(*statements, timeout: nil) { @comparison.tick(@progress.call) }
        end
      end
    end
  end
end
