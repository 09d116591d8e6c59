# frozen_string_literal: true

require_relative 'binlog'
require_relative 'route'

module PuppetX
  module Galera
    module Backup
      module Logs
        # Transactions that the Merger has joined. It remembers their borders, so that a failure can be traced to one.
        class Merged
          # +events+: table maps and rows, perhaps followed by some of a transaction that was not taken.
          # +last_start+: where the last transaction begins in its binary log.
          attr_reader :events, :last_start

          def initialize
            @events = ''.b
            @seqnos = []
            @borders = [0]
            @last_start = 0
          end

          def size
            @seqnos.size
          end

          # The events since the previous call are those of this transaction.
          def commit(seqno, start)
            @seqnos << seqno
            @borders << events.bytesize
            @last_start = start
          end

          # Returns one event group, with the GTID and the commit of +last+, the last transaction. Frees the events.
          def join(last)
            gtid, commit = frame(last)
            (gtid << events.byteslice(0, @borders.fetch(-1)).to_s << commit).tap { events.clear }
          end

          # Takes the result of #join apart. Yields each transaction as a group, with the Positions before and after it.
          def split(joined, before)
            gtid, commit = frame(joined)
            @seqnos.each_with_index do |seqno, index|
              rows = (gtid.bytesize + @borders.fetch(index))...(gtid.bytesize + @borders.fetch(index + 1))
              after = Position.new(seqno, 0)
              yield gtid + joined.byteslice(rows).to_s + commit, [before, after]
              before = after
            end
          end

          private

          # The first and the last event of a group
          def frame(group)
            last = Binlog.last_event_offset(group)
            [group.byteslice(0, Binlog.event_length(group)).to_s, group.byteslice(last..).to_s]
          end
        end
      end
    end
  end
end
