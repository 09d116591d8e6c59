# frozen_string_literal: true

require_relative 'segment'

module PuppetX
  module Galera
    module Backup
      module Logs
        # The archived segments of one state UUID, without the transactions that the cluster has given up.
        #
        # If the cluster is bootstrapped without a member that was ahead, the seqnos above the start position are used
        # again. The starting member's segments record that position and the time, and everything above it that was
        # logged earlier is removed here.
        class History
          # Ordered by their first seqno.
          attr_reader :segments

          def self.milliseconds(time)
            (time.to_r * 1000).floor
          end

          def initialize(segments)
            @starts = segments.filter_map(&:start).uniq.sort
            @segments = @starts.reduce(segments.uniq(&:name)) { |kept, start| apply(start, kept) }
                               .sort_by { |segment| [segment.first_seqno, segment.name] }
          end

          # Whether the backup has such transactions.
          def given_up?(backup)
            gave_up?(backup.seqno, History.milliseconds(backup.time))
          end

          # The same for any data that was at +seqno+ at this time.
          def gave_up?(seqno, time)
            @starts.any? { |start, started| start < seqno && started > time }
          end

          # [seqno, description] of each distinct DDL that was not replicated, after a transaction in this range. It
          # leaves out those for whose seqno and text +excused+ returns true.
          def local_ddl(seqnos, excused = nil)
            all = segments.flat_map { |segment| segment.local_ddl.to_a.map { |entry| [*entry, segment.member] } }
            all.select { |seqno, text| seqnos.cover?(seqno) && !excused&.call(seqno, text) }
               .sort.uniq { |_, text| text }
               .map { |seqno, text, member| [seqno, "#{member} did not replicate '#{text}'"] }
          end

          # The account that has sent a statement, if any log has it.
          def invoker(digest)
            @invokers ||= segments.filter_map(&:invokers).inject({}, :update)
            @invokers[digest.to_s]
          end

          # Whether a member has received a statement that follows this transaction, and has not logged it.
          def unlogged?(seqno, digest)
            runs = segments.filter_map { |segment| segment.run_above(seqno) }.select { |run| run.after == seqno }
            runs.map { |run| run.statements.map(&:digest).count(digest) }.uniq.size > 1
          end

          # The counters after the transaction +seqno+ that an index has as a later seqno, see Amendments.
          def false_seqnos(seqno)
            segments.flat_map { |segment| segment.counters.to_a }
                    .filter_map { |after, xid| xid if after >= seqno && xid > after }
          end

          # The paths of the missing files with transactions above +seqno+
          def lost(seqno)
            segments.select { |segment| segment.last_seqno > seqno }.filter_map(&:lost)
          end

          # nil without segments.
          def newest_seqno
            segments.map(&:last_seqno).max
          end

          # The last transaction that any member had at this time, or nil.
          def seen_by(time)
            segments.filter_map { |one| one.closed <= time ? one.last_seqno : (one.seen_by(time) if one.since <= time) }
                    .max
          end

          # [unseen, seen] of a transaction: the last time at which a member did not have it yet, and the first at which
          # one had it. nil if none has it.
          def sighting(seqno)
            all = segments.select { |segment| segment.contains?(seqno) }.map { |segment| segment.sighting(seqno) }
            [all.map(&:first).max, all.map(&:last).min] if all.any?
          end

          private

          def apply(start, segments)
            seqno, time = start
            ahead, others = segments.partition do |one|
              one.start != start && one.since < time && one.last_seqno > seqno
            end
            ends = ahead.map { |segment| [segment.member, segment.last_seqno, segment.last_stamp] }
            ahead.filter_map { |segment| segment.up_to(seqno) } +
              others.map { |segment| continues_lost?(segment, start, ends) ? segment.detached : segment }
          end

          # A member that was ahead may rejoin by IST. Its log then lacks the cluster's first transactions.
          def continues_lost?(segment, start, ends)
            after = segment.after
            return false if after.nil? || segment.start == start

            ends.include?([segment.member, after, segment.after_stamp]) ||
              (after <= start.first && segment.resumed.to_i > start.first)
          end
        end
      end
    end
  end
end
