# frozen_string_literal: true

require_relative 'marked_tables'
require_relative 'relation'
require_relative 'scan'

module PuppetX
  module Galera
    class Comparison
      # Measures how the members' versions of some tables relate, in one more snapshot. It runs on all of them.
      class Examination
        # A member with at most this many rows sends a hash of each, so that the others can say whether they have them.
        MAX_HASHES = 10_000
        UUID = /\A(uuid(_v\d)?|sys_guid)\(\)\z/i.freeze

        # +filled+: by key, the columns that DDL may have filled.
        def initialize(comparison, filled)
          @comparison = comparison
          @exchange = comparison.exchange
          @filled = filled
        end

        # {key => Relation}. +tables+: this member's MarkedTables of the +keys+.
        def call(keys, tables)
          @comparison.in_snapshot do |session, step|
            shapes = gather("#{step} shapes", keys) { |key| tables[key] && shape_of(tables.fetch(key)) }
            projections = tables.to_h { |key, table| [key, projections_of(table, shapes.fetch(key).values.compact)] }
            own = sums_of(session, projections)
            sums = gather("#{step} sums", keys) { |key| own[key] }
            included = inclusions(session, step, projections, sums)
            keys.to_h { |key| [key, Relation.new(shapes.fetch(key), sums.fetch(key), included.fetch(key))] }
          end
        end

        private

        # {key => {member => what the block gives there}}
        def gather(step, keys)
          all = @exchange.gather(step, keys.to_h { |key| [key, yield(key)] })
          keys.to_h { |key| [key, all.transform_values { |its| its[key] }] }
        end

        def shape_of(table)
          { 'parts' => table.parts, 'definition' => table.summary['definition'], 'columns' => table.column_names,
            'primary_key' => table.primary_key, 'has_rows' => !table.columns.empty? && table.type != 'SEQUENCE',
            'triggers' => table.triggers.keys, 'view' => table.type == 'VIEW' }
        end

        # By the names that Relation explains. Several are often the same, and are then read once.
        def projections_of(table, shapes)
          return {} unless table.rows?

          filled = @filled.fetch(table.key, [])
          kept = shapes.map { |shape| shape['columns'] }.reduce(:&) - filled
          key = shapes.uniq { |shape| shape['primary_key'] }.one? ? table.primary_key : []
          keyed = (kept | key).sort
          # Without a kept column, nothing shows that a filled key stands for the same row on all members.
          unique = kept.empty? ? table.column_names : keyed | may_collide(table, filled)
          lists = { 'keyed' => keyed, 'kept' => kept.sort, 'keys' => (key & filled).empty? ? keyed : key.sort,
                    'unique' => unique.sort }
          lists.transform_values { |names| table.projection(lists.key(names).to_s, names) }
        end

        # The filled columns on which a unique key may depend, unless its values cannot meet those of another member
        def may_collide(table, filled)
          uuids = table.columns.select { |column| [column.fetch(5)].pack('H*').match?(UUID) }.map(&:first) & filled
          keys = table.unique_keys.values.reject { |names| (table.primary_key - names).empty? || (names & uuids).any? }
          (keys.flatten - table.column_names).empty? ? keys.flatten & filled : filled & table.column_names
        end

        # {key => {name of a projection => result of the Scan}}
        def sums_of(session, projections)
          tables = projections.values.flat_map(&:values).uniq(&:key)
          found = Scan.new(session, tables).call { |_text| @comparison.tick('examining the differences') }
          projections.transform_values { |its| its.transform_values { |table| found.fetch(table.key, Scan::SKIPPED) } }
        end

        # {key => {member => the members with fewer rows, all of which it has}}
        def inclusions(session, step, projections, sums)
          hashes = gather("#{step} hashes", sums.keys) do |key|
            counts = sums.fetch(key).transform_values { |its| its&.dig('keyed', 'rows') }
            own = counts[@exchange.member]
            is_small = own&.between?(1, MAX_HASHES) && own < counts.values.compact.max
            row_hashes(session, projections.dig(key, 'keyed')) if is_small
          end
          gather("#{step} inclusions", sums.keys) do |key|
            included(session, projections.dig(key, 'keyed'), hashes.fetch(key).compact)
          end
        end

        def included(session, table, hashes)
          return [] if table.nil? || hashes.empty?

          own = row_hashes(session, table, hashes.values.flat_map(&:keys).uniq) || {}
          hashes.select { |_, its| its.all? { |hash, count| own.fetch(hash, 0) >= count } }.keys
        end

        # {hash => how many rows have it}; nil if DDL has changed the table.
        def row_hashes(session, table, among = nil)
          only = " WHERE #{table.row_hash} IN (#{among.map { |hash| Integer(hash) }.join(', ')})" if among
          # As a number, MariaDB 10.5 would cut a hash down to 2^63 - 1 when the condition leaves one group.
          query = "SELECT CONCAT(#{table.row_hash}), COUNT(*) FROM #{Table.quoted(table.key)}#{only} GROUP BY 1"
          rows = session.query(Sql.guarded(query), timeout: nil) { @comparison.tick('examining the differences') }
          rows.to_h { |hash, count| [hash.to_s, count.to_i] } unless rows.any? { |row| row.first == 'error' }
        end
      end
    end
  end
end
