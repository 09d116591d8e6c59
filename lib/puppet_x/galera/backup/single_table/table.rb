# frozen_string_literal: true

require_relative '../../../plan/shared/table'
require_relative '../../mariadb/sql'
require_relative '../../mariadb/table'
require_relative '../error'
require_relative 'foreign_key'

module PuppetX
  module Galera
    module Backup
      module SingleTable
        # A table on one server. It need not exist, and nothing is cached.
        class Table
          ANY_NAME = /#{ForeignKey::NAME}|"(?:[^"]|"")+"|[^\s.`"]+/.freeze
          TRIGGER_TABLE = /\bON\b\s*#{ANY_NAME}(?:\s*\.\s*#{ANY_NAME})?\s*FOR\s+EACH\s+ROW\b/i.freeze

          attr_reader :connection, :schema, :name

          def initialize(connection, schema, name)
            @connection = connection
            @schema = schema
            @name = name
          end

          def sibling(name)
            Table.new(connection, schema, name)
          end

          def quoted
            "#{Sql.identifier(schema)}.#{Sql.identifier(name)}"
          end

          def to_s
            Plan::Table.printable(quoted)
          end

          # From information_schema.TABLES; nil if there is no such table.
          def fact(expression)
            connection.query("SELECT #{expression} FROM information_schema.TABLES WHERE #{named}").dig(0, 0)
          end

          def exist?
            !fact('1').nil?
          end

          def schema?
            connection.query("SELECT 1 FROM information_schema.SCHEMATA WHERE #{same('SCHEMA_NAME', schema)}").any?
          end

          # Name, type, character set and IS_GENERATED of those that have stored values
          def columns
            connection.query('SELECT COLUMN_NAME, DATA_TYPE, CHARACTER_SET_NAME, IS_GENERATED ' \
                             "FROM information_schema.COLUMNS WHERE #{named} AND EXTRA NOT LIKE '%VIRTUAL%' " \
                             "AND IFNULL(GENERATION_EXPRESSION, '') NOT IN ('ROW START', 'ROW END') " \
                             'ORDER BY ORDINAL_POSITION')
          end

          # The number of rows and their hash. Stored generated columns count: they may depend on the session.
          def checksum
            key = [schema, name].map { |part| part.unpack1('H*') }.join('.')
            values = columns.map { |column| [column[0].unpack1('H*').to_s, column[1]] }
            connection.query(Comparison::Table.new(key: key, columns: values).checksum_query).fetch(0)
          end

          # The statement that creates +other+ like this table, without foreign keys
          def definition_for(other)
            definition.sub(ForeignKey::NAME) { other.quoted }.gsub(ForeignKey::CLAUSE, '')
          end

          def foreign_keys
            ForeignKey.all_in(definition, schema)
          end

          # Other tables with a foreign key to this one
          def children
            rows = connection.query('SELECT TABLE_SCHEMA, TABLE_NAME FROM information_schema.KEY_COLUMN_USAGE ' \
                                    "WHERE #{named('REFERENCED_')}")
            (rows.uniq - [[schema, name]]).map { |row| Table.new(connection, row[0], row[1]) }
          end

          # Their quoted names, in the order in which they run
          def triggers
            connection.query('SELECT TRIGGER_NAME FROM information_schema.TRIGGERS ' \
                             "WHERE #{same('EVENT_OBJECT_SCHEMA', schema)} AND #{same('EVENT_OBJECT_TABLE', name)} " \
                             'ORDER BY ACTION_ORDER').map { |row| Sql.identifier(row[0]) }
          end

          # The statements that give +other+ this table's triggers
          def triggers_for(other)
            triggers.flat_map do |trigger|
              row = connection.query("SHOW CREATE TRIGGER #{Sql.identifier(schema)}.#{trigger}").fetch(0)
              unless row[2].valid_encoding? && row[2].scan(TRIGGER_TABLE).one?
                raise Error.new("cannot find the table's name in the trigger #{Plan::Table.printable(trigger)}",
                                'drop the trigger in the copy, and create it in the cluster afterwards')
              end

              ["USE #{Sql.identifier(schema)}",
               "SET SESSION sql_mode = #{Sql.text(row[1])}, collation_connection = #{Sql.text(row[4])}",
               row[2].sub(TRIGGER_TABLE) { "ON #{Sql.identifier(other.name)} FOR EACH ROW" }]
            end
          end

          private

          def definition
            connection.query("SHOW CREATE TABLE #{quoted}").fetch(0).fetch(1)
          end

          def named(prefix = '')
            "#{same("#{prefix}TABLE_SCHEMA", schema)} AND #{same("#{prefix}TABLE_NAME", name)}"
          end

          # The first comparison spares the server a scan of all tables, but may ignore case.
          def same(column, text)
            "#{column} = #{Sql.text(text)} AND BINARY #{column} = #{Sql.bytes(text)}"
          end
        end
      end
    end
  end
end
