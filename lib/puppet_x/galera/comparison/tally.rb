# frozen_string_literal: true

require_relative '../mariadb/description'

module PuppetX
  module Galera
    class Comparison
      # Judges the results of all members, round by round. A table is equal as soon as one round says so. A difference
      # counts only when the next round confirms it: members read definitions at slightly different times, so DDL can
      # make them seem to differ once.
      class Tally
        # Rounds in a row that may pass without deciding any table
        IDLE_ROUNDS = 4

        def initialize
          @pending = nil
          @suspects = {}
          @changes = Hash.new(0)
          @decided = {}
          @idle = 0
        end

        # The keys of the undecided tables; nil before the first round. Those that DDL has hit come last, since it may
        # end the snapshot again.
        def pending
          @pending&.sort_by { |key| [@changes[key], key] }
        end

        def finished?
          !@pending.nil? && (@pending.empty? || @idle >= IDLE_ROUNDS)
        end

        # +results+: {member => {key => result}}
        def add(results)
          before = @pending || results.values.flat_map(&:keys).uniq
          @pending = before.reject { |key| decide(key, results.transform_values { |all| all[key] }) }
          @idle = @pending.size < before.size ? 0 : @idle + 1
        end

        def to_h
          unreadable, different = reportable.partition { |_, found| kind(found) == :unreadable }
          { 'tables' => @decided.count { |key, found| table?(key) && kind(found) != :unreadable },
            'differences' => different.map { |key, found| difference(key, found) },
            'unchecked' => unreadable.map { |key, found| read_errors(key, found) } +
              pending.map { |key| "#{Table.name_of(key)} kept changing during the comparison" }.uniq }
        end

        # The tables that +member+ cannot read, or in which it is not with a majority. 'rivals': without a majority,
        # the members that differ from it.
        def findings_of(member)
          reportable.filter_map do |key, found|
            finding = kind(found) == :unreadable ? damage(key, found, member) : deviation(key, found, member)
            finding && { 'key' => key, 'table' => Table.name_of(key), 'replicated' => true, 'rivals' => [], **finding }
          end
        end

        # By the key of each table that is not equal: its 'sides', each a list of members that agree, and a 'text'
        def differences
          @decided.reject { |_, found| kind(found) == :equal }.to_h do |key, found|
            text = kind(found) == :unreadable ? read_errors(key, found) : difference(key, found)
            [key, { 'sides' => found.keys.sort.group_by { |name| found[name] }.values, 'text' => text }]
          end
        end

        private

        def table?(key)
          Description.outline?(key) && key.include?('.')
        end

        # Of the entries of one object that divide the members alike, the first is enough.
        def reportable
          @decided.sort.reject { |key, found| kind(found) == :equal || missing_with_schema?(key, found) }
                  .uniq { |key, found| [Table.object_of(key), found.keys.group_by { |name| found[name] }.values] }
        end

        def damage(key, found, member)
          return unless found[member]['error']

          { 'text' => read_errors(key, found), 'everywhere' => found.values.all? { |result| result['error'] } }
        end

        def replicated?(found)
          kind(found) != :rows || engine(found) == 'InnoDB'
        end

        def deviation(key, found, member)
          values = kind(found) == :rows ? found : definitions(found)
          majority = values.values.tally.find { |_, count| count * 2 > values.size }
          return if majority && majority.first == values[member]

          { 'text' => difference(key, found), 'replicated' => replicated?(found),
            'rivals' => majority ? [] : values.keys.reject { |name| values[name] == values[member] } }
        end

        # +found+: {member => result, or nil if it lacks the table}. True if the table needs no further round.
        def decide(key, found)
          case kind(found)
          when :dropped then true
          when :skipped then false
          when :changed
            @changes[key] += 1
            @suspects.delete(key)
            false
          else
            return @decided[key] = found if kind(found) == :equal || confirms?(@suspects[key], found)

            @suspects[key] = found
            false
          end
        end

        def kind(found)
          present = found.values.compact
          state = %w[changed skipped].find { |one| present.any? { |result| result['state'] == one } }
          return state.to_sym if state
          return :dropped if present.empty?

          present.size < found.size ? :missing : kind_of_present(present)
        end

        def kind_of_present(present)
          return :unreadable if present.any? { |result| result['error'] }
          return :definition if present.uniq { |result| result['definition'] }.size > 1

          present.uniq.size > 1 ? :rows : :equal
        end

        # Only InnoDB has snapshots. Tables of other engines are read at different times, and must not have changed.
        def confirms?(earlier, found)
          return false unless earlier && kind(earlier) == kind(found)
          return earlier == found if kind(found) == :rows && engine(found) != 'InnoDB'

          definitions(earlier) == definitions(found)
        end

        def definitions(found)
          found.transform_values { |result| result && result['definition'] }
        end

        def engine(found)
          found.values.first['engine']
        end

        def lacking(found)
          found.select { |_, result| result.nil? }.keys
        end

        def missing_with_schema?(key, found)
          schema, table = key.sub(/\A(?!account)\w+:/, '').split('.')
          table && kind(found) == :missing && lacking(found) == lacking(@decided.fetch(schema, {}))
        end

        def difference(key, found)
          name = Table.name_of(key)
          case kind(found)
          when :missing then "#{unless key.include?('.')
                                  'the schema '
                                end}#{name} is missing on #{lacking(found).join(', ')}"
          when :definition
            what = table?(key) ? 'has other columns, indexes or another engine' : Table.difference_of(key)
            "#{name} #{what} #{sides(definitions(found)) { '' }}"
          else
            note = "; by default Galera does not replicate the rows of #{engine(found)}" if engine(found) != 'InnoDB'
            "#{name} has other rows #{sides(found) { |result| " (count #{result['rows']})" }}#{note}"
          end
        end

        # The minority comes first.
        def sides(values)
          groups = values.group_by(&:last).map { |value, pairs| [pairs.map(&:first), yield(value)] }
          first, *rest = groups.sort_by { |names, _| [names.size, names] }.map { |names, note| names.join(', ') + note }
          "on #{first} than on #{rest.join(' and on ')}"
        end

        def read_errors(key, found)
          errors = found.filter_map { |member, result| "#{member} (error #{result['error']})" if result['error'] }
          "#{Table.name_of(key)} cannot be read on #{errors.join(', ')}; run CHECK TABLE there"
        end
      end
    end
  end
end
