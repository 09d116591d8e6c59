# frozen_string_literal: true

require 'json'
require_relative 'catalog'
require_relative 'exclusions'
require_relative 'sql'

module PuppetX
  module Galera
    class Comparison
      # Reads how a server's objects are defined. Tables give their SHOW CREATE. For all else it takes every column of
      # the system table from which the server makes that text, since only there can Exclusions be named.
      class Definitions
        GRANTS = %w[global_priv db tables_priv columns_priv procs_priv proxies_priv roles_mapping].freeze
        # For each system table: the kind of its objects, and the columns that name one
        SOURCES = {
          'information_schema.SCHEMATA' => %w[definition SCHEMA_NAME],
          'information_schema.VIEWS' => %w[view TABLE_SCHEMA TABLE_NAME],
          'information_schema.TRIGGERS' => %w[trigger TRIGGER_SCHEMA TRIGGER_NAME],
          'mysql.proc' => %w[routine db name], 'mysql.event' => %w[event db name]
        }.merge(GRANTS.to_h { |table| ["mysql.#{table}", %w[account User Host]] }).freeze

        # +session+ must escape its values. +tick+ is called while it waits.
        def initialize(session, tick)
          @session = session
          @tick = tick
        end

        # {key => text}, also for these +tables+. The texts have secrets.
        def read(tables)
          objects = SOURCES.flat_map { |source, words| rows(source, words.fetch(0), words.drop(1)) }
          objects.group_by(&:first).transform_values { |rows| rows.map(&:last).sort.join("\n") }
                 .merge(tables.to_h { |table| ["definition:#{table.key}", create_statement(table)] })
        end

        def create_statement(table)
          show = "SET STATEMENT sql_mode = '#{Exclusions::SQL_MODE}', sql_quote_show_create = ON " \
                 "FOR SHOW CREATE TABLE #{Table.quoted(table.key)}"
          text = query(show).join("\t").sub(Exclusions::COUNTER, '')
          table.type == 'SEQUENCE' ? text + query(show.sub('CREATE TABLE', 'CREATE SEQUENCE')).join : text
        end

        private

        def query(statement)
          @session.query(Sql.guarded(statement), timeout: nil) { @tick.call }
        end

        # The key comes last, so that no text of a user can pass for the end of the answer. The system table has an
        # entry of its own, which differs where it cannot be read.
        def rows(source, kind, names)
          columns = query("SHOW COLUMNS FROM #{source}").map { |row| row.fetch(0).downcase } - Exclusions::COLUMNS
          key = "CONCAT_WS('.', #{names.map { |name| "HEX(#{name})" }.join(', ')})"
          found = query("SELECT #{columns.map { |name| Sql.identifier(name) }.join(', ')}, #{key} FROM #{source} " \
                        "WHERE #{condition(kind, names.fetch(0))}")
          errors, objects = found.partition { |row| row.size == 2 }
          objects.map { |row| object(source, kind, row) } << ["definition:#{key_of(source)}", errors.join]
        end

        def object(source, kind, row)
          ["#{kind}:#{row.pop}", source == 'mysql.global_priv' ? account(row.fetch(2)) : row.join("\t")]
        end

        def key_of(source)
          source.split('.').map { |name| name.unpack1('H*').to_s.upcase }.join('.')
        end

        def condition(kind, schema)
          return "NOT (#{Exclusions::ACCOUNTS})" if kind == 'account'

          of_users = format(Catalog::OF_USERS, schema: schema)
          kind == 'event' ? "#{of_users} AND NOT (#{Exclusions::EVENTS})" : of_users
        end

        # Somebody may have written anything into that column.
        def account(escaped)
          fields = JSON.parse(escaped.gsub('\\\\') { '\\' })
          fields.is_a?(Hash) ? Exclusions.account(fields).join("\t").b : escaped
        rescue JSON::ParserError
          escaped
        end
      end
    end
  end
end
