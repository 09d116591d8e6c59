# frozen_string_literal: true

module PuppetX
  module Galera
    class Comparison
      # How the members' versions of one table relate. Their rows are compared in these projections:
      #
      #   kept     the columns that all of them have, and that DDL has not filled
      #   keyed    those and the primary key
      #   keys     the primary key; the same as `keyed` unless DDL has filled it
      #   unique   `keyed`, and the filled columns that could collide in another unique key
      class Relation
        # All are by member. +shapes+ and +sums+ have nil where the table is missing; see Examination.
        def initialize(shapes, sums, included)
          @shapes = shapes
          @sums = sums
          @included = included
        end

        # By member, the others that have no part of the definition and no row that it lacks
        def covers
          @shapes.keys.sort.to_h { |name| [name, (@shapes.keys.sort - [name]).select { |other| covers?(name, other) }] }
        end

        # How one member's values can reach the others if only filled columns differ: :in_chunks, :at_once, or nil.
        # With permuted keys or unique values, a part of the rows would collide with the rest, or take their place.
        def rewrite
          shapes = @shapes.values
          return unless shapes.all? && shapes.uniq { |shape| shape['definition'] }.one? && equal_in?('kept', 'keys')

          equal_in?('keyed', 'unique') ? :in_chunks : :at_once
        end

        # For a view or a trigger that some members lack or define otherwise: its kind, a member that has it, and for
        # a trigger its name in hexadecimal. nil if the tables themselves differ.
        def stray_object
          present = @shapes.compact
          return ['VIEW', present.keys.min] if present.values.all? { |shape| shape['view'] }

          common = present.values.map { |shape| shape['triggers'] }.reduce(:&)
          name, shape = present.find { |_, its| (its['triggers'] - common).any? }
          ['TRIGGER', name, (shape['triggers'] - common).first] if shape
        end

        private

        def covers?(name, other)
          own, its = @shapes.values_at(name, other)
          return its.nil? if own.nil? || its.nil?

          (its['parts'] - own['parts']).empty? && (!its['has_rows'] || rows_of?(name, other))
        end

        def rows_of?(name, other)
          own, its = [name, other].map { |member| sum(member, 'kept') }
          return false unless own && its

          own == its || its['rows'].zero? || @included.fetch(name).include?(other)
        end

        def equal_in?(*projections)
          projections.all? do |projection|
            sums = @shapes.keys.map { |name| sum(name, projection) }
            sums.all? && sums.uniq.one?
          end
        end

        # nil if the rows could not be read
        def sum(name, projection)
          found = @sums.dig(name, projection)
          found if found&.key?('sum')
        end
      end
    end
  end
end
