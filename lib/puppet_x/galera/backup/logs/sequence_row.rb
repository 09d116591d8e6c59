# frozen_string_literal: true

require 'zlib'
require_relative 'binlog'

module PuppetX
  module Galera
    module Backup
      module Logs
        # The row that MariaDB logs when a sequence reserves numbers. The log does not say that its table is a sequence,
        # so it is recognised by its columns.
        class SequenceRow
          # Bytes of the integer types
          WIDTHS = { 1 => 1, 2 => 2, 9 => 3, 3 => 4, 8 => 8 }.freeze
          # Next, minimum, maximum and start value; increment, cache size, cycle option and round
          COLUMNS = /\A([\x01-\x03\x08\x09])\1{3}\x08\x08\x01\x08\z/n.freeze
          WRITE = 23
          COMPRESSED_WRITE = 166
          # The bitmaps of all columns, and of the two that binlog_row_image = MINIMAL logs
          IMAGES = [0xff, 0x81].freeze

          def self.table?(map)
            COLUMNS.match?(map.types)
          end

          # The last row of each sequence in the group
          def self.in(group, file)
            maps = group.maps.select { |map, _, _| table?(map) }
                        .to_h { |map, offset, _| [file.pread(6, offset + Binlog::HEADER), map] }
            rows = {}
            offset = group.start
            while maps.any? && offset < group.stop
              head = file.pread(TableMap::PREFIX, offset)
              length = Binlog.event_length(head)
              map = maps[head.byteslice(Binlog::HEADER, 6).to_s]
              row = parse(map, file.pread(length - (group.checksum? ? 4 : 0), offset)) if map
              rows[map.name] = row if map && row
              offset += length
            end
            rows.values
          end

          def self.parse(map, event)
            type = event.getbyte(4).to_i
            image = event.getbyte(TableMap::PREFIX + 1)
            return unless [WRITE, COMPRESSED_WRITE].include?(type) && IMAGES.include?(image)

            rows = event.byteslice((TableMap::PREFIX + 2)..).to_s
            rows = Zlib.inflate(rows.byteslice((1 + (rows.ord & 7))..).to_s) if type == COMPRESSED_WRITE
            width = WIDTHS.fetch(map.types.ord)
            size = image == IMAGES.first ? (4 * width) + 25 : width + 8
            new(map, rows.byteslice(-size, width).to_s, rows.byteslice(-8, 8).to_s) if rows.bytesize > size
          rescue Zlib::Error => e
            raise Binlog::Unreadable, "a compressed row of #{map.name} is damaged: #{e.message}"
          end
          private_class_method :parse

          attr_reader :map

          def initialize(map, value, round)
            @map = map
            @value = value
            @round = round
          end

          # For an index. The value is hexadecimal, because only the sequence's definition says whether it has a sign.
          def to_h
            { 'schema' => map.schema, 'table' => map.table, 'next' => @value.reverse.unpack1('H*'),
              'round' => @round.unpack1('Q<') }
          end
        end
      end
    end
  end
end
