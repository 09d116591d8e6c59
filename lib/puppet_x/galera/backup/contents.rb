# frozen_string_literal: true

require_relative '../mariadb/description'
require_relative 'counters'

module PuppetX
  module Galera
    module Backup
      # The Comparison::Description of a server without writes, with the checksums of its rows and its Counters.
      class Contents
        # Both by key. +rows+: their number and the sum of their hashes, or 'error' and its number.
        attr_reader :definitions, :rows
        attr_reader :counters

        # +session+ must escape its values, as that of a private server does.
        def initialize(session, progress)
          entries = Comparison::Description.read_in(session) { progress.call('reading the definitions') }
          tables = entries.values.filter_map { |entry| entry if entry.is_a?(Comparison::Table) }
          @definitions = entries.transform_values(&:summary)
          @rows = checksums(session, tables.select { |table| table.rows? && table.replicated? }, progress)
          @counters = Counters.new(session, tables)
        end

        # Of users, whose rows were read
        def table_count
          rows.count { |key, found| Comparison::Description.outline?(key) && found.first != 'error' }
        end

        # How this differs from the +expected+ Contents, one phrase for each object. The block gets the keys of the
        # sequences that are behind, and returns those that may be.
        def differences(expected)
          behind = counters.behind(expected.counters)
          late = behind & counters.sequences.keys
          behind -= yield(late) if block_given? && late.any?
          found = (definitions.keys | expected.definitions.keys).sort.filter_map do |key|
            text = difference(key, expected) || ('would give out used numbers again' if behind.include?(key))
            [key, "#{Comparison::Table.name_of(key)} #{text}"] if text
          end
          found.uniq { |key, _| Comparison::Table.object_of(key.to_s) }.map { |pair| pair.fetch(1) }
        end

        private

        def checksums(session, tables, progress)
          tables.each_with_index.to_h do |table, index|
            query = Sql.guarded(table.checksum_query)
            [table.key, session.query(query) { progress.call("read #{index} of #{tables.size} tables") }.fetch(0)]
          end
        end

        def difference(key, expected)
          return 'is missing' unless definitions.key?(key)
          return 'should not exist' unless expected.definitions.key?(key)
          return Comparison::Table.difference_of(key) if definitions[key] != expected.definitions[key]

          row_difference(rows.fetch(key, []), expected.rows.fetch(key, []))
        end

        def row_difference(found, expected)
          return if found == expected
          return "cannot be read (error #{found.last})" if found.first == 'error'
          return "cannot be read in the later backup (error #{expected.last})" if expected.first == 'error'

          found.first == expected.first ? 'has other values' : "has #{found.first} rows instead of #{expected.first}"
        end
      end
    end
  end
end
