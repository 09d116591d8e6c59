# frozen_string_literal: true

require_relative 'binlog'
require_relative 'route'

module PuppetX
  module Galera
    module Backup
      module Logs
        # Reads the event groups of consecutive legs from their segments. Where the source changes, it checks that both
        # logs have the same transaction, which the indexes cannot always show.
        class LegReader
          # Two logs have different transactions with one seqno.
          class Forked < Error; end

          # +merger+: a Merger. +apart+: the Positions after transactions that it must leave alone.
          def initialize(details: false, merger: nil, apart: [])
            @details = details
            @merger = merger
            @apart = apart.map(&:seqno)
          end

          # Yields each group of +leg+ with the open file, and the Positions before and after it. Of transactions that
          # are merged it yields only the last, with the Position before the first, and their Merged.
          def each_group(leg, path, &block)
            @last = [leg.from.seqno, leg.stamp] if leg.stamp && @last&.first != leg.from.seqno
            position = Position.new(leg.segment.after || -1, 0)
            check(leg, position, leg.segment.after_stamp)
            return if File.open(path, 'rb') { |file| read(leg, file, position, &block) } == leg.to

            raise Damaged, "the archived segment #{leg.segment.name} does not match its index"
          end

          private

          # Returns the Position that it has reached.
          def read(leg, file, position)
            log = Binlog.new(file, details: @details)
            offset = log.first_offset
            merged = nil
            while position < leg.to && (group = log.group_at(offset))
              before = position
              position = position_after(leg, group, before)
              if position > leg.from
                @last = [group.seqno, group.stamp] if group.seqno
                yield group, file, before, position, merged
                merged = @merger&.after(group, file, merge_limit(leg, position))
              end
              offset = merged ? merged.last_start : group.stop
            end
            position
          end

          def merge_limit(leg, position)
            [leg.to.seqno, *@apart.select { |seqno| seqno > position.seqno }.map(&:pred)].min
          end

          def position_after(leg, group, before)
            return Position.new(before.seqno, before.statements + 1) unless group.seqno

            Position.new(group.seqno, 0).tap { |position| check(leg, position, group.stamp) }
          end

          def check(leg, position, stamp)
            return unless @last&.first == position.seqno && stamp && @last.last && stamp != @last.last

            raise Forked.new("the logs of #{leg.segment.member} and another member have different transactions with " \
                             "the seqno #{position.seqno}", 'restore to a position before the cluster was split')
          end
        end
      end
    end
  end
end
