# frozen_string_literal: true

require_relative '../../mariadb/sql'

module PuppetX
  module Galera
    module Backup
      module Logs
        # Compares logged tables with those of the server that replays them. The server compares only the types of
        # the columns that both have: it drops the values of further ones, and does not know their names.
        class TableCheck
          # Unique keys on long values and system versioning add columns that only the log shows.
          QUERIES = [
            'SELECT ENGINE, TABLE_TYPE FROM information_schema.TABLES WHERE %s',
            "SELECT COUNT(DISTINCT INDEX_NAME) FROM information_schema.STATISTICS WHERE %s AND INDEX_TYPE = 'HASH'",
            "SELECT HEX(COLUMN_NAME), GENERATION_EXPRESSION <=> 'ROW START' FROM information_schema.COLUMNS WHERE %s " \
            'ORDER BY ORDINAL_POSITION'
          ].freeze
          # Not from a digit on, which may be the version of an executable comment.
          WORD = /[a-z_]\w*/.freeze
          # A longer statement may have been cut off.
          LONGEST_DDL = 32_768

          # A table of the server. +columns+: their number, with hidden ones.
          class Definition
            attr_reader :engine, :type, :names, :columns

            def initialize(rows)
              @engine, @type = rows.fetch(0)
              listed = rows.drop(2)
              @names = listed.map { |row| [row.first].pack('H*').force_encoding(Encoding::UTF_8) }
              period = type == 'SYSTEM VERSIONED' && listed.none? { |row| row.last == '1' } ? 2 : 0
              @columns = names.size + period + rows.fetch(1).first.to_i
            end
          end

          def initialize(session)
            @session = session
            @definitions = {}
            @words = {}
          end

          # Forgets the tables that this DDL may change: those whose first word it contains, or in doubt all.
          def forget(group)
            text = group.query.to_s
            words = text.b.downcase.scan(WORD).flatten
            plain = group.standalone && text.ascii_only? && text.size < LONGEST_DDL
            return @definitions.clear unless plain && (words & %w[database schema]).empty?

            [nil, *words].each { |word| @definitions.delete(word) }
          end

          # Whether the other methods can answer without the server.
          def known?(map)
            !similar(map)[[map.schema, map.table]].nil?
          end

          # A backup has none of its rows, and a restart would remove them anyway.
          def memory?(map)
            definition(map)&.engine == 'MEMORY'
          end

          def innodb?(map)
            definition(map)&.engine == 'InnoDB'
          end

          # Whether the rows are known to fit, a rollback undoes them, and it does not matter where transactions end.
          def mergeable?(map)
            own = definition(map) if known?(map)
            own&.engine == 'InnoDB' && own&.type == 'BASE TABLE' && !mismatch(map)
          end

          # Why the logged rows do not fit, or nil.
          def mismatch(map)
            own = definition(map) or return "#{map.name} does not exist"
            return "#{map.name} has #{own.columns} columns, and its logged rows have #{map.columns}" if
              own.columns != map.columns

            names = map.names or return
            here, logged = own.names.zip(names).find { |one, other| !one.casecmp?(other.to_s) }
            "#{map.name} has the column #{here} where its logged rows have #{logged}" if here
          end

          private

          # The known tables with the same first word
          def similar(map)
            word = @words[map.table] ||= map.table.ascii_only? ? map.table.downcase[WORD] : nil
            @definitions[word] ||= {}
          end

          def definition(map)
            similar(map)[[map.schema, map.table]] ||= begin
              table = "TABLE_SCHEMA = #{Sql.text(map.schema)} AND TABLE_NAME = #{Sql.text(map.table)}"
              rows = @session.query(*QUERIES.map { |query| format(query, table) })
              Definition.new(rows) if rows.size > 2
            end
          end
        end
      end
    end
  end
end
