# frozen_string_literal: true

module PuppetX
  module Galera
    module Backup
      module Logs
        # The state after the transaction +seqno+ and so many of the statements that follow it.
        Position = Struct.new(:seqno, :statements) do
          include Comparable

          def <=>(other)
            to_a <=> other.to_a
          end

          def to_s
            statements.zero? ? seqno.to_s : "#{seqno}+#{statements}"
          end
        end

        # What is proved to follow a backup, and in which segments it is.
        class Route
          # The step from the transaction +from+ to the next one, +low+, and the +statements+ between them.
          Stretch = Struct.new(:from, :low, :statements)

          # The transactions above +from+ up to +to+, which are in +segment+. +stamp+: of +from+, if any index has it.
          # +total+: their number, with the statements.
          Passage = Struct.new(:segment, :from, :to, :stamp, :total) do
            def stretch_above(seqno)
              seqno = [seqno, from].max
              run = segment.run_above(seqno)
              run.low <= seqno ? Stretch.new(seqno, seqno + 1, []) : Stretch.new(run.after, run.low, run.statements)
            end

            def ddl_stretches
              segment.main_runs.select { |run| run.ddl? && run.low > from && run.low <= to }
                     .map { |run| Stretch.new(run.after, run.low, run.statements) }
            end

            def count_up_to(seqno)
              (total if seqno == to) || segment.runs.sum { |run| run.count_between(from, seqno) }
            end

            # nil if no transaction remains.
            def up_to(seqno)
              return self if seqno >= to

              last = seqno > from ? segment.floor(seqno) : from
              Passage.new(segment, from, last, stamp, count_up_to(last)) if last > from
            end
          end

          # What to replay from one segment: all above the Position +from+, up to +to+. +stamp+: the one that the
          # transaction of +from+ must have there, if another log says so.
          Leg = Struct.new(:segment, :from, :to, :stamp)

          # origin::   the Position of the backup
          # obstacle:: why it ends early (see Goal::OBSTACLES), or nil
          attr_reader :backup, :origin, :passages, :obstacle

          def initialize(backup, origin, passages, obstacle)
            @backup = backup
            @origin = origin
            @passages = passages
            @obstacle = obstacle
          end

          # The last proved seqno.
          def reach
            passages.empty? ? backup.seqno : passages.last.to
          end

          # Without what follows the transaction +seqno+.
          def cut(seqno, obstacle)
            Route.new(backup, origin, passages.filter_map { |passage| passage.up_to(seqno) }, obstacle)
          end

          # The stretch that has what comes next after a transaction, or nil.
          def stretch_above(seqno)
            passages.bsearch { |passage| passage.to > seqno }&.stretch_above(seqno)
          end

          def ddl_stretches
            passages.flat_map(&:ddl_stretches)
          end

          # The Positions that the data can have had at +seqno+, which is between the backup's and #reach. There are
          # several if a statement has this seqno or a neighbouring one, and something else has used up the others.
          def positions_at(seqno)
            return [origin] if seqno == backup.seqno

            stretch = stretch_above(seqno - 1)
            return [Position.new(seqno, 0)] if seqno >= stretch.low

            base, taken = stretch.from == origin.seqno ? [backup.seqno, origin.statements] : [stretch.from, 0]
            count = stretch.statements.size
            ([count - (stretch.low - 1 - seqno), taken].max..[count, taken + seqno - base].min)
              .map { |statements| Position.new(stretch.from, statements) }
          end

          # As --until-seqno takes it.
          def text(position)
            return position.to_s unless position.seqno == origin.seqno

            Position.new(backup.seqno, position.statements - origin.statements).to_s
          end

          def legs(target)
            parts(target).chunk_while { |one, other| one.first.segment.equal?(other.first.segment) }.map do |same|
              passage, from = same.first
              Leg.new(passage.segment, from, same.last.last, passage.stamp)
            end
          end

          # Of the transactions and statements up to +target+
          def count(target)
            parts(target).sum { |passage, from, to| passage.count_up_to(to.seqno) - from.statements + to.statements }
          end

          private

          def parts(target)
            passages.filter_map do |passage|
              from = [Position.new(passage.from, 0), origin].max
              [passage, from, [Position.new(passage.to, 0), target].min] if from < target
            end
          end
        end
      end
    end
  end
end
