# frozen_string_literal: true

require_relative 'binlog'
require_relative 'merged'

module PuppetX
  module Galera
    module Backup
      module Logs
        # Joins consecutive transactions that only change rows, so that the server commits once for all of them. Most
        # events of a replay pass through this loop, which therefore reads as little of each as it can.
        class Merger
          MAX_TRANSACTIONS = 500
          # Larger transactions gain nothing.
          WINDOW = 1 << 20
          # Offsets in an event
          TYPE = 4
          LENGTH = 9
          ROWS_FLAGS = 25
          GTID_FLAGS = 31
          # Standalone, DDL and XA
          SPECIAL_GTID = 0xe1
          # With these checks off, InnoDB loads an empty table in bulk until the transaction ends.
          UNCHECKED_ROWS = 6

          # The block says whether the rows of a TableMap may be merged.
          def initialize(&mergeable)
            @mergeable = mergeable
            @maps = Hash.new { |known, body| known[body] = TableMap.new(body) } # steep:ignore
            @accepted = {}
            @window = ''.b
            @start = @checksum = 0
          end

          # Call it when the block's answers may have changed.
          def forget
            @accepted.clear
          end

          # The transactions that directly follow +group+, up to the seqno +limit+; nil if the next one needs more care.
          def after(group, file, limit)
            @checksum = group.checksum? ? 4 : 0
            at = move_window(file, group.stop)
            merged = Merged.new
            while merged.size < MAX_TRANSACTIONS && (commit = read_transaction(at, merged.events))
              seqno = @window.byteslice(commit + Binlog::HEADER, 8).to_s.unpack1('Q<').to_i
              break if seqno > limit

              merged.commit(seqno, @start + at)
              at = commit + length_at(commit)
            end
            merged if merged.size.positive?
          end

          private

          # Returns the offset's place in the window.
          def move_window(file, offset)
            unless file.equal?(@file) && offset.between?(@start, @start + (WINDOW / 2))
              @window = file.pread((file.size - offset).clamp(0, WINDOW), offset)
              @file = file
              @start = offset
            end
            offset - @start
          end

          # Appends its table maps and rows to +events+. Returns the place of its commit, or nil.
          def read_transaction(at, events)
            return unless byte(at + TYPE) == Binlog::GTID && byte(at + GTID_FLAGS).nobits?(SPECIAL_GTID)

            length = length_at(at)
            while (length = length_at(at += length)).positive?
              type = byte(at + TYPE)
              return at if type == Binlog::XID
              next if type == Binlog::ANNOTATION
              return unless type == Binlog::TABLE_MAP ? accepted?(at, length) : plain_rows?(type, at)

              events << @window.byteslice(at, length).to_s
            end
          end

          def accepted?(at, length)
            body = @window.byteslice(at + TableMap::PREFIX, length - TableMap::PREFIX - @checksum).to_s
            @accepted[body] ||= @mergeable.call(@maps[body])
          end

          def plain_rows?(type, at)
            Binlog::ROWS.key?(type) && byte(at + ROWS_FLAGS).nobits?(UNCHECKED_ROWS)
          end

          # 0 unless the whole event is in the window.
          def length_at(at)
            length = @window.byteslice(at + LENGTH, 4)&.unpack1('V').to_i
            length >= Binlog::HEADER && at + length <= @window.bytesize ? length : 0
          end

          def byte(at)
            @window.getbyte(at) || 0
          end
        end
      end
    end
  end
end
