# frozen_string_literal: true

module PuppetX
  module Galera
    module Backup
      module Logs
        # The numbers that sequences have reserved without replicating that, for the index of the next segment. A
        # statement that fails or is rolled back leaves such a reservation, and later ones commit numbers from it.
        #
        # Each is a SequenceRow#to_h with the positions 'first' and 'last', between which that sequence has made
        # reservations and no DDL has run.
        class Reservations
          def initialize
            @unplaced = {}
            @placed = []
            @open = {}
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
            ddl = run.ddl?
            @unplaced.each do |(statements, name), row|
              @open.clear if ddl
              position = run.after ? [run.after, statements] : [run.low - 1, 0]
              @placed << (@open[name] = { 'first' => position }) unless @open.key?(name)
              @open.fetch(name).update(row.to_h, { 'last' => position })
            end.clear
            @open.clear if ddl
          end

          # nil if there are none.
          def take
            @open.clear
            @placed.shift(@placed.size) if @placed.any?
          end
        end
      end
    end
  end
end
