# frozen_string_literal: true

require_relative '../../../plan/shared/table'

module PuppetX
  module Galera
    module Backup
      module Logs
        # How a binary log describes a table before its row events.
        class TableMap
          # The event's header, the table's id and flags
          PREFIX = 27
          COLUMN_NAMES = 4
          LENGTH_BYTES = { 252 => 2, 253 => 3, 254 => 8 }.freeze

          # +columns+: their number, with hidden ones. +names+: nil unless binlog_row_metadata was FULL.
          attr_reader :schema, :table, :columns, :types, :names

          # +body+: the event after its PREFIX, without the checksum.
          def initialize(body)
            @body = body
            @offset = 0
            @schema = read_name
            @table = read_name
            @types = read_field
            @columns = types.bytesize
            read_field # the parameters of the columns' types
            read((columns + 7) / 8) # which columns can be NULL
            @names = read_column_names
          end

          def name
            @name ||= Plan::Table.printable("#{schema}.#{table}")
          end

          private

          def read(length)
            @body.byteslice(@offset, [length, @body.bytesize].min.to_i).to_s.tap { |bytes| @offset += bytes.bytesize }
          end

          def read_integer(length)
            read(length).bytes.reverse.inject(0) { |number, byte| (number << 8) | byte }
          end

          def read_length
            first = read_integer(1)
            LENGTH_BYTES.key?(first) ? read_integer(LENGTH_BYTES.fetch(first)) : first
          end

          def read_field
            read(read_length)
          end

          def read_name
            read(read_integer(1) + 1).chop.force_encoding(Encoding::UTF_8)
          end

          def read_column_names
            while @offset < @body.bytesize
              type = read_integer(1)
              length = read_length
              return Array.new(columns) { read_field.force_encoding(Encoding::UTF_8) } if type == COLUMN_NAMES

              read(length)
            end
          end
        end
      end
    end
  end
end
