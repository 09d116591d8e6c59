# frozen_string_literal: true

require_relative 'reservations'
require_relative 'sequence_row'
require_relative 'statement_text'

module PuppetX
  module Galera
    module Backup
      module Logs
        # What a member has logged without replicating it, for the index of its next segment.
        class LocalWrites
          MAX_TABLES = 10
          MAX_DDL = 100
          SETTINGS = /\A\s*SET\s+STATEMENT\s.*?\sFOR\s/im.freeze
          # These change no table.
          HARMLESS = /\A(TRUNCATE|DELETE|XA|GRANT|REVOKE|SET\ (PASSWORD|DEFAULT\ ROLE)|DROP\ TRIGGER|
                       (CREATE|ALTER|DROP|RENAME)(\ OR\ REPLACE)?(\ DEFINER\ ?=\ ?\S+)?\ (USER|ROLE|EVENT))\b/xi.freeze
          # A replay lacks nothing without these.
          NO_CHANGE = /\A(ANALYZE|OPTIMIZE|REPAIR|FLUSH|(CREATE|DROP)(\ OR\ REPLACE)?\ TEMPORARY|
                        ALTER\ TABLE\ \S+\ (ANALYZE|OPTIMIZE|REPAIR|REBUILD)\ PARTITION)\b/xi.freeze
          # Galera does not replicate the DROP of a trigger that does not exist.
          NO_TRIGGER = /\ADROP TRIGGER IF EXISTS\b/i.freeze

          # The StatementText of a statement, without the settings before it
          def self.text_of(group)
            StatementText.of(group.query.to_s.sub(SETTINGS, ''))
          end

          attr_reader :reservations

          def initialize
            @count = 0
            @tables = []
            @ddl = []
            @unplaced = []
            @reservations = Reservations.new
          end

          # +statements+: how many replicated ones have followed the last transaction.
          def add(group, file, statements)
            return if group.without_effect?

            sequences = SequenceRow.in(group, file).each { |row| @reservations.add(row, statements) }
            tables = group.maps.map { |map, _, _| map.name } - sequences.map { |row| row.map.name }
            return if sequences.any? && tables.empty?

            @tables = (@tables | tables).first(MAX_TABLES)
            group.standalone ? add_statement(LocalWrites.text_of(group)) : @count += 1
          end

          def waiting?
            @unplaced.any? || @reservations.waiting?
          end

          # DDL and reservations belong to the segment of the next transaction, which is in this Run.
          def place_before(run)
            @unplaced.each { |text| @ddl << [run.after || (run.low - 1), text] }.clear
            @reservations.place_before(run)
          end

          def move_to(segment)
            segment.local = @count
            segment.local_tables = @tables.shift(@tables.size) if @tables.any?
            segment.local_ddl = @ddl.shift(@ddl.size) if @ddl.any?
            @count = 0
          end

          private

          def add_statement(text)
            return if NO_CHANGE.match?(text) || NO_TRIGGER.match?(text)

            @count += 1
            @unplaced << text unless text.match?(HARMLESS) || @unplaced.size >= MAX_DDL
          end
        end
      end
    end
  end
end
