# frozen_string_literal: true

require_relative '../../mariadb/sql'
require_relative 'reservations'
require_relative 'route'

module PuppetX
  module Galera
    module Backup
      module Logs
        # Moves the sequences of a replaying server past the Reservations of all members. It never moves one back, so a
        # reservation can be applied late or twice, as long as no DDL on its sequence comes between.
        class Sequences
          KIND = ["SELECT 1 FROM information_schema.TABLES WHERE %s AND TABLE_TYPE = 'SEQUENCE'",
                  'SELECT COLUMN_TYPE FROM information_schema.COLUMNS WHERE %s AND ORDINAL_POSITION = 1'].freeze

          # +origin+: the Position of the server's data. It lacks earlier reservations, too, if they are not its own.
          def initialize(session, history, origin, skipped_tables)
            @session = session
            @history = history
            all = history.segments.flat_map { |segment| segment.reservations.to_a }.sort_by { |one| one['first'] }
            all.reject! { |one| skipped_tables.include?("#{one['schema']}.#{one['table']}") }
            @waiting = all.reject { |one| redefined?(one, origin) }
          end

          # Call it before DDL, and at the end. The block must bring the server to that Position.
          def advance(position)
            due = @waiting.take_while { |one| position_of(one['first']) <= position }
            return if due.empty?

            yield
            @waiting.shift(due.size).group_by { |one| one.values_at('schema', 'table') }
                    .each { |(schema, table), same| reserve(schema, table, same) }
          end

          private

          def position_of(pair)
            Position.new(pair.fetch(0), pair.fetch(1))
          end

          def redefined?(reservation, origin)
            last = position_of(reservation['last'])
            last < origin && ddl_on(reservation['table']).any? { |position| position > last && position <= origin }
          end

          # The Positions after the statements that may redefine it
          def ddl_on(name)
            (@ddl ||= {})[name] ||= begin
              pattern = Reservations.redefinition(name)
              @history.segments.flat_map(&:main_runs).flat_map do |run|
                run.statements.each_with_index.filter_map do |statement, index|
                  Position.new(run.after.to_i, index + 1) if pattern.match?(statement.text)
                end
              end
            end
          end

          def reserve(schema, table, reservations)
            where = "TABLE_SCHEMA = #{Sql.text(schema)} AND TABLE_NAME = #{Sql.text(table)}"
            _, type = @session.query(*KIND.map { |query| format(query, where) }).flatten
            return unless type

            name = "#{Sql.identifier(schema)}.#{Sql.identifier(table)}"
            round = reservations.map { |one| one['round'] }.max
            values = reservations.select { |one| one['round'] == round }.map { |one| value(one['next'], type) }
            @session.query(*values.minmax.uniq.map { |value| "DO SETVAL(#{name}, #{value}, 0, #{round})" })
          end

          def value(hex, type)
            negative = hex.match?(/\A[89a-f]/) && !type.include?('unsigned')
            hex.to_i(16) - (negative ? 1 << (4 * hex.size) : 0)
          end
        end
      end
    end
  end
end
