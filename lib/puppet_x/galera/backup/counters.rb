# frozen_string_literal: true

require_relative '../mariadb/catalog'
require_relative '../mariadb/sql'

module PuppetX
  module Galera
    module Backup
      # Sequences and AUTO_INCREMENT. They need not be equal on two servers, but must give out no number twice.
      class Counters
        OF_USERS = Comparison::Catalog::IN_SCHEMAS
        KEY = Comparison::Catalog::KEY
        COLUMNS = "SELECT #{KEY}, HEX(COLUMN_NAME) FROM information_schema.COLUMNS #{OF_USERS} " \
                  "AND EXTRA LIKE '%auto\\_increment%'"
        VALUES = "SELECT #{KEY}, AUTO_INCREMENT FROM information_schema.TABLES #{OF_USERS} " \
                 "AND ENGINE = 'InnoDB' AND AUTO_INCREMENT > 0"

        # With INCREMENT BY 0, each member rounds the value up by less than the size of the cluster.
        ROUNDING = 16

        # +sequences+: by key, cycles, value and rounding. +overtaken+: the keys of the tables whose next AUTO_INCREMENT
        # is not above their rows. Another server's counter is no measure, since an INSERT that fails raises it, too.
        attr_reader :sequences, :overtaken

        def initialize(session, tables)
          found = tables.select { |table| table.type == 'SEQUENCE' && table.engine == 'InnoDB' }
          @sequences = found.to_h { |table| [table.key, position(session, table.key)] }
          columns = session.query(COLUMNS).to_h { |row| [row.fetch(0), row.fetch(1)] }
          @overtaken = session.query(VALUES).filter_map do |key, value|
            key if key && select(session, "MAX(#{Sql.qualified([columns.fetch(key)])}) >= #{value}", key) == ['1']
          end
        end

        # The keys of those that would give out numbers which the +expected+ ones have passed
        def behind(expected)
          late = sequences.select do |key, (cycles, value, rounding)|
            ([cycles, value + rounding] <=> expected.sequences[key]&.take(2)) == -1
          end
          late.keys + (overtaken - expected.overtaken)
        end

        private

        def position(session, key)
          cycles, value, step = select(session, 'cycle_count, next_not_cached_value, increment', key)
          [cycles.to_i, step.to_i.negative? ? -value.to_i : value.to_i, step == '0' ? ROUNDING : 0]
        end

        def select(session, values, key)
          session.query(Sql.guarded("SELECT #{values} FROM #{Comparison::Table.quoted(key)}")).flatten
        end
      end
    end
  end
end
