# frozen_string_literal: true

require_relative 'table'

module PuppetX
  module Galera
    class Comparison
      # Lists the schemas and tables of users, and the tables of `mysql`. Names are read in hexadecimal: they may
      # contain anything.
      module Catalog
        # The schema `mysql` has statistics, logs and times of each member's own. `#mysql50#` marks a folder in the data
        # directory that no CREATE DATABASE has made, such as lost+found.
        OF_USERS = "BINARY %<schema>s NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema') " \
                   "AND %<schema>s NOT LIKE '#mysql50#%%'"
        IN_SCHEMAS = "WHERE #{format(OF_USERS, schema: 'TABLE_SCHEMA')}"
        WITH_SYSTEM = "WHERE (#{format(OF_USERS, schema: 'TABLE_SCHEMA')} OR BINARY TABLE_SCHEMA = 'mysql')"
        KEY = "CONCAT(HEX(TABLE_SCHEMA), '.', HEX(TABLE_NAME))"
        SCHEMAS = 'SELECT HEX(SCHEMA_NAME) FROM information_schema.SCHEMATA ' \
                  "WHERE #{format(OF_USERS, schema: 'SCHEMA_NAME')}"
        TABLES = "SELECT #{KEY}, TABLE_TYPE, ENGINE, CREATE_TIME, DATA_LENGTH FROM information_schema.TABLES " \
                 "#{WITH_SYSTEM} AND TABLE_TYPE <> 'VIEW'"
        # MariaDB 10.5 calls utf8mb3 utf8.
        COLUMNS = "SELECT #{KEY}, HEX(COLUMN_NAME), DATA_TYPE, IS_GENERATED, HEX(COLUMN_TYPE), IS_NULLABLE, " \
                  "HEX(COLUMN_DEFAULT), HEX(GENERATION_EXPRESSION), REPLACE(COLLATION_NAME, 'utf8mb3_', 'utf8_') " \
                  "FROM information_schema.COLUMNS #{WITH_SYSTEM}"
        INDEXES = "SELECT #{KEY}, HEX(INDEX_NAME), SEQ_IN_INDEX, HEX(COLUMN_NAME), SUB_PART, NON_UNIQUE " \
                  "FROM information_schema.STATISTICS #{WITH_SYSTEM}"

        module_function

        # {key => Table}. Yields while it waits. +names+: the key of the only schema or table to read.
        def read_in(session, names = nil, &tick)
          only = " AND #{condition(names)}" if names
          queries = ["#{SCHEMAS}#{" AND #{condition(names[/\h+/], %w[SCHEMA_NAME])}" if names}", "#{TABLES}#{only}",
                     "#{COLUMNS}#{only} ORDER BY ORDINAL_POSITION", "#{INDEXES}#{only}"]
          answers = queries.map { |sql| session.query(sql, timeout: nil, &tick) }
          tables_of(*answers).to_h { |table| [table.key, table] }.sort.to_h
        end

        # With constant names, the server opens no other table.
        def condition(key, columns = %w[TABLE_SCHEMA TABLE_NAME])
          key.split('.').zip(columns).map { |hex, column| "#{column} = _utf8 X'#{hex}'" }.join(' AND ')
        end

        def tables_of(schemas, tables, *parts)
          columns, indexes = parts.map { |rows| rows.group_by(&:shift) }
          schemas.map { |(key)| Table.new(key: key, columns: [], indexes: [], bytes: 0) } +
            tables.map do |key, type, engine, created, bytes|
              Table.new(key: key, type: type, engine: engine, created: created, bytes: bytes.to_i,
                        columns: columns.fetch(key, []), indexes: indexes.fetch(key, []).sort)
            end
        end
        private_class_method :tables_of
      end
    end
  end
end
