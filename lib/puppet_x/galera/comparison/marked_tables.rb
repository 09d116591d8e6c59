# frozen_string_literal: true

require_relative '../mariadb/description'
require_relative 'marked_table'

module PuppetX
  module Galera
    class Comparison
      # Reads the definitions of some tables, in a time that does not depend on what else the server holds.
      class MarkedTables
        # From this many tables of a schema on, it is quicker to list all of them.
        MANY = 10
        VIEWS = "SELECT #{Catalog::KEY}, HEX(CONCAT_WS(' ', VIEW_DEFINITION, CHECK_OPTION, DEFINER, SECURITY_TYPE)) " \
                'FROM information_schema.VIEWS WHERE '
        TRIGGERS = "SELECT CONCAT(HEX(EVENT_OBJECT_SCHEMA), '.', HEX(EVENT_OBJECT_TABLE)), HEX(TRIGGER_NAME), " \
                   "EVENT_MANIPULATION, HEX(CONCAT_WS(' ', ACTION_TIMING, ACTION_STATEMENT, DEFINER)) " \
                   'FROM information_schema.TRIGGERS WHERE '

        def initialize(comparison)
          @comparison = comparison
        end

        # {key => MarkedTable}. +keys+: of tables and schemas; nil for all. The block says whether the rows of a table
        # are compared.
        def read(keys, &with_rows)
          Description.despite_ddl(@comparison.server) do |session|
            wanted = (keys || session.query(Catalog::SCHEMAS).flatten).to_h { |key| [key, true] }
            all = lookups(wanted.keys).flat_map do |names|
              read_some(session, names, with_rows) { |key| wanted[key] || wanted[key[/\h+/]] }
            end
            all.to_h { |table| [table.key, table] }
          end
        end

        # In a +session+ that escapes its values
        def read_one(session, key)
          read_some(session, key, ->(_) { true }) { |found| found == key }.first
        end

        private

        def lookups(keys)
          keys.group_by { |key| key[/\h+/].to_s }.flat_map do |schema, its|
            its.size >= MANY || its.include?(schema) ? [schema] : its
          end
        end

        def read_some(session, names, with_rows)
          views = session.query(VIEWS + Catalog.condition(names)).to_h { |key, text| [key.to_s, text.to_s] }
          triggers = session.query(TRIGGERS + Catalog.condition(names, %w[EVENT_OBJECT_SCHEMA EVENT_OBJECT_TABLE]))
                            .group_by(&:shift)
          tables = Catalog.read_in(session, names) { tick }.values +
                   views.keys.map { |key| Table.new(key: key, type: 'VIEW', columns: [], indexes: [], bytes: 0) }
          tables.select { |table| yield table.key }.map do |table|
            its = triggers.fetch(table.key, [])
            MarkedTable.new(table, lines_of(session, table, views[table.key]) + its.map(&:join),
                            its.to_h { |name, event| [name.to_s, event.to_s] }, with_rows: with_rows.call(table.key))
          end
        end

        def lines_of(session, table, view)
          return [table.type.to_s] if table.type.nil? || (view && @comparison.outline_only?)
          return [view] if view
          return [table.engine.to_s, *(table.columns + table.indexes).map(&:join)] if @comparison.outline_only?

          text = Definitions.new(session, -> { tick }).create_statement(table)
          text.split('\n').map { |line| line.delete_suffix(',') }
        end

        def tick
          @comparison.tick('listing the tables')
        end
      end
    end
  end
end
