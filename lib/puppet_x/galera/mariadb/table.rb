# frozen_string_literal: true

require 'digest'
require_relative '../../plan/shared/table'
require_relative 'sql'

module PuppetX
  module Galera
    class Comparison
      # A table on this member, or a schema. +key+: the names of schema and table in hexadecimal, joined by a dot.
      # It may begin with a kind; see Description.
      Table = Struct.new(:key, :type, :engine, :created, :bytes, :columns, :indexes, keyword_init: true)

      # Its names, and how its rows are read.
      class Table
        # The kinds of entries that describe a table or a schema, and what people call them
        ASPECTS = { '' => '', 'definition' => '', 'system' => '', 'history' => 'the history of ' }.freeze
        # The schema `mysql`
        SYSTEM = '6D7973716C.'
        # Statements change these on all members, although they are not InnoDB.
        REPLICATED_SYSTEM_TABLES = /\A(func|servers|time_zone\w*)\z/.freeze

        def self.quoted(key)
          Sql.qualified(key.rpartition(':').last.split('.'))
        end

        # For people
        def self.name_of(key)
          kind, _, names = key.rpartition(':')
          parts = names.split('.', -1).map { |name| Sql.qualified([name]) }
          Plan::Table.printable(ASPECTS.fetch(kind, "#{kind} ") + parts.join(kind == 'account' ? '@' : '.'))
        end

        # The same for all entries that describe one object
        def self.object_of(key)
          kind, _, names = key.rpartition(':')
          ASPECTS.key?(kind) ? names : key
        end

        def self.difference_of(key)
          key.start_with?('account:') ? 'has other privileges or another login' : 'has another definition'
        end

        def name
          [key.split('.').last].pack('H*')
        end

        def system?
          Table.object_of(key).start_with?(SYSTEM)
        end

        def as(kind)
          dup.tap { |copy| copy.key = "#{kind}:#{key}" }
        end

        # Whether Galera replicates its rows by default
        def replicated?
          engine == 'InnoDB' || (system? && name.match?(REPLICATED_SYSTEM_TABLES))
        end

        # What must be the same on all members
        def summary
          digest = Digest::SHA256.hexdigest([type, engine, columns, indexes].join(' '))
          { 'engine' => engine, 'definition' => digest[0, 16] }
        end

        # Also changes when another table with the same definition takes this one's name.
        def version
          [summary, created]
        end

        # Other engines keep their rows elsewhere. A sequence has a value of its own on each member. The engine is NULL
        # if the table cannot be opened, which reading it then shows.
        def rows?
          type != 'SEQUENCE' && %w[InnoDB MyISAM Aria MEMORY CSV ARCHIVE ROCKSDB NULL].include?(engine)
        end

        # Gives the number of rows and a sum of their hashes, which depends neither on their order nor on a key. With
        # XOR, equal rows would cancel out. CHECKSUM TABLE depends on the row format and the release.
        def checksum_query
          "SELECT SQL_NO_CACHE COUNT(*) AS galera_comparison, SUM(#{row_hash}) " \
            "FROM #{self.class.quoted(key)}#{' FOR SYSTEM_TIME ALL' if key.start_with?('history:')}"
        end

        # An expression that gives 64 bits for each row
        def row_hash(of = stored_columns)
          values = of.map { |name, kind| value(name, kind) }
          "CAST(CONV(LEFT(MD5(CONCAT_WS(',', #{["''", *values].join(', ')})), 16), 16, 10) AS UNSIGNED)"
        end

        def stored_columns
          columns.reject { |_, _, generated| generated == 'ALWAYS' }
        end

        private

        # QUOTE keeps NULL apart from 'NULL', and one column from the next. As text, a FLOAT would have six digits. Long
        # values are hashed first, because a row may be larger than max_allowed_packet.
        def value(name, kind)
          column = self.class.quoted(name)
          case kind
          when 'float', 'double' then "QUOTE(CAST(#{column} AS DOUBLE))"
          when /blob|text|json|geometry|point|linestring|polygon/ then "QUOTE(MD5(#{column}))"
          else "QUOTE(CAST(#{column} AS BINARY))"
          end
        end
      end
    end
  end
end
