# frozen_string_literal: true

require 'digest'
require_relative '../mariadb/table'

module PuppetX
  module Galera
    class Comparison
      # A table, a view or a schema in a comparison after DDL. Its definition includes its triggers.
      class MarkedTable < Table
        # +parts+: a digest of each column, key, constraint, option and trigger. +triggers+: by name in hexadecimal,
        # the event of each.
        attr_reader :parts, :triggers

        # +lines+: the texts of the parts. +with_rows+: whether its rows are compared.
        def initialize(table, lines, triggers, with_rows:)
          super(key: table.key, columns: table.columns, **table.to_h.slice(:type, :engine, :created, :bytes, :indexes))
          @parts = lines.map { |line| Digest::SHA256.hexdigest(line)[0, 12].to_s }.sort
          @triggers = triggers
          @with_rows = with_rows
        end

        # The order of keys does not count: it differs on a member where a migration had to be repeated.
        def summary
          super.merge('definition' => Digest::SHA256.hexdigest([*column_names, *parts].join(' '))[0, 16])
        end

        def rows?
          @with_rows && replicated? && type != 'SEQUENCE'
        end

        # Like all names of columns, in hexadecimal
        def column_names
          stored_columns.map { |column| column.fetch(0) }
        end

        # Empty if it has none
        def primary_key
          unique_keys.fetch('PRIMARY', [])
        end

        # By name, the columns of each
        def unique_keys
          unique = indexes.select { |index| index.fetch(4) == '0' }.sort_by { |index| Integer(index.fetch(1)) }
          unique.group_by { |index| [index.fetch(0)].pack('H*') }
                .transform_values { |rows| rows.map { |row| row.fetch(2) } }
        end

        # The same table with only these columns. +kind+ becomes part of its key.
        def projection(kind, names)
          as(kind).tap { |copy| copy.columns = columns.select { |column| names.include?(column.fetch(0)) }.sort }
        end
      end
    end
  end
end
