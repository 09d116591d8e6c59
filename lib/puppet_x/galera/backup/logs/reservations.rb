# frozen_string_literal: true

module PuppetX
  module Galera
    module Backup
      module Logs
        # The numbers that sequences have reserved without replicating that, for the index of the next segment. A
        # statement that fails or is rolled back leaves such a reservation, and later ones commit numbers from it.
        #
        # Each is a SequenceRow#to_h with the positions 'first' and 'last', between which that sequence has made
        # reservations and no DDL has run. Other members' backups lack it, so every segment repeats it until the
        # sequence changes on all members.
        class Reservations
          # Matches DDL that may give the name to another sequence, or restart it.
          def self.redefinition(table)
            /\b(SEQUENCE|RENAME)\b.*(?<![\w$])#{Regexp.escape(table)}(?![\w$])/i
          end

          # Those that the next segment repeats, by name
          attr_accessor :standing

          def initialize
            @unplaced = {}
            @placed = []
            @open = {}
            @standing = {}
          end

          # +statements+: how many have followed the last transaction.
          def add(row, statements)
            @unplaced[[statements, row.map.name]] = row
          end

          def waiting?
            !@unplaced.empty?
          end

          # +run+: that of the next transaction.
          def place_before(run)
            return if @unplaced.empty? && @standing.empty?

            @standing.clear unless run.after
            repeat(position(run, 0)) if @placed.empty?
            made = @unplaced.keys.group_by(&:first)
            run.statements.each_with_index do |statement, count|
              place(run, made.delete(count).to_a)
              follow_ddl(statement.text) if statement.text
            end
            place(run, made.values.flatten(1))
            @unplaced.clear
          end

          # nil if there are none. +tables+: the names of those with replicated changes in the segment.
          def take(tables)
            @standing.delete_if { |name, row| row['repeated'] && tables.include?(name) }
            @open.clear
            @placed.shift(@placed.size) if @placed.any?
          end

          private

          def position(run, statements)
            after = run.after
            after ? [after, statements] : [run.low - 1, 0]
          end

          def repeat(position)
            @standing.each_value do |row|
              @placed << row.update({ 'repeated' => true }).merge({ 'first' => position, 'last' => position })
            end
          end

          def place(run, keys)
            keys.each do |statements, name|
              @standing[name] = row = @unplaced.fetch([statements, name]).to_h
              @placed << (@open[name] = { 'first' => position(run, statements) }) unless @open.key?(name)
              @open.fetch(name).update(row, { 'last' => position(run, statements) })
            end
          end

          def follow_ddl(text)
            @open.clear
            @standing.delete_if { |_, row| Reservations.redefinition(row['table']).match?(text) }
          end
        end
      end
    end
  end
end
