# frozen_string_literal: true

require_relative 'checkpoints'
require_relative 'history'
require_relative 'route'

module PuppetX
  module Galera
    module Backup
      module Logs
        # Finds which archived transactions follow a backup. It goes from transaction to transaction, and takes a step
        # only if all logs that have it are compatible, and one of them is known to lack nothing there.
        class Proof
          # Milliseconds by which the clocks of members may differ
          CLOCK_TOLERANCE = 120_000
          PART_SEGMENTS = 30

          # How one segment continues after the current transaction.
          Offer = Struct.new(:segment, :run, :from, :next_seqno, :complete, :statements) do
            def stamp
              run.stamp if next_seqno == run.low
            end
          end

          # Segments that were closed before this time play no part. They may be of a history that the backup ended.
          def self.earliest(backup)
            History.milliseconds(backup.started) - CLOCK_TOLERANCE
          end

          # +past_local_ddl+: whether it goes on after DDL that a member did not replicate, or a lambda that
          # decides that for each (see History#local_ddl). +saved+: see Checkpoints.
          def initialize(history, backup, past_local_ddl: false, saved: {})
            @past_local_ddl = past_local_ddl
            @history = history
            @backup = backup
            earliest = Proof.earliest(backup)
            @segments = history.segments.select { |segment| segment.closed >= earliest }
            @checkpoints = Checkpoints.new(@segments, backup, saved)
          end

          # As far as it can be proved, or at least to the seqno +limit+.
          def route(limit = Float::INFINITY)
            return unfollowed(:given_up) if @history.given_up?(@backup)
            return unfollowed(nil) if @segments.none? { |segment| segment.last_seqno > @backup.seqno }

            first = @checkpoints.fetch('anchor', @backup.seqno) { anchor }
            return unfollowed(:no_origin) unless first

            passages, obstacle = walk(first, [limit, @backup.seqno + 1].max)
            return unfollowed(obstacle == :missing ? :no_origin : obstacle) if passages.empty?

            taken = @checkpoints.fetch('origin', @backup.seqno, passages.first.segment.name) do
              statements_in_backup(passages.first.stretch_above(first))
            end
            return unfollowed(:no_origin) unless taken

            stop_at_local_ddl(Route.new(@backup, Position.new(first, taken), passages, obstacle), limit)
          end

          private

          # The replay does not have that DDL, so later rows could mean something else there.
          def stop_at_local_ddl(route, limit)
            return route if @past_local_ddl == true

            seqno, = @history.local_ddl(route.origin.seqno...[route.reach, limit].min, @past_local_ddl || nil).first
            seqno ? route.cut(seqno, :local_ddl) : route
          end

          def unfollowed(obstacle)
            Route.new(@backup, Position.new(@backup.seqno, 0), [], obstacle)
          end

          # The last transaction in the backup. Only the log of the backup's own member shows that it is this one, and
          # not another with the same seqno.
          def anchor
            return unless own_segment && (own_segment.last_seqno >= @backup.seqno || continued?(own_segment))

            floors = @segments.group_by(&:member).transform_values do |own|
              own.filter_map { |segment| segment.floor(@backup.seqno) }.max
            end
            floors[@backup.member] if floors[@backup.member] == floors.values.compact.max
          end

          # By the same server process, so that its log has lost nothing.
          def continued?(own)
            @segments.any? { |one| one.member == own.member && one.after == own.last_seqno && !one.resumed }
          end

          # The one that the backup's member was writing then.
          def own_segment
            time = History.milliseconds(@backup.time)
            @own_segment ||= @segments.select do |segment|
              segment.member == @backup.member && segment.since <= time && segment.first_seqno <= @backup.seqno
            end.max_by(&:since)
          end

          # Of the statements between the anchor and the next transaction; nil if that is not known.
          def statements_in_backup(stretch)
            count = stretch.statements.size
            possible = [count - (stretch.low - 1 - @backup.seqno), 0].max..[count, @backup.seqno - stretch.from].min
            return possible.first if possible.size == 1

            taken = statements_before_binlog_position(stretch)
            taken if possible.cover?(taken)
          end

          def statements_before_binlog_position(stretch)
            return unless @backup.binlog

            own = offers(@segments.select { |segment| segment.member == @backup.member }, stretch.from).find do |offer|
              offer.from == stretch.from && offer.statements.map(&:digest) == stretch.statements.map(&:digest)
            end
            limit = [@backup.binlog['file'][/\d+\z/].to_i, @backup.binlog['position']]
            own&.statements&.count { |statement| ([statement.file[/\d+\z/].to_i, statement.stop] <=> limit) <= 0 }
          end

          # In parts, each of which is saved, and needs only a few segments.
          def walk(seqno, limit)
            passages = []
            near = []
            taken = 0
            while seqno < limit
              number = (@checkpoints.begun(seqno) / PART_SEGMENTS) + 1
              stop = [limit, *@segments[number * PART_SEGMENTS]&.first_seqno].min
              needed = [@checkpoints.begun(stop) + 1, @segments.size].min
              near = (near + @segments[taken...needed]).select { |segment| segment.last_seqno >= seqno }
              taken = needed
              part, obstacle = saved_part(number, seqno, stop, near, passages.last&.segment || own_segment)
              seqno = passages.concat(part).last&.to || seqno
              return [passages, obstacle] if seqno < stop
            end
            [passages, nil]
          end

          # It also rests on the segments that overlap with those +near+, see #statements_beside.
          def saved_part(number, seqno, stop, near, current)
            horizon = [stop, *near.map(&:last_seqno)].max
            rows, obstacle = @checkpoints.fetch(number.to_s, horizon, seqno, stop, current.name) do
              passages, found = walk_part(seqno, stop, near.dup, current)
              [passages.map { |one| [one.segment.name, one.from, one.to, one.stamp, one.count_up_to(one.to)] },
               found&.to_s]
            end
            [rows.map { |name, *fields| Route::Passage.new(near.find { |one| one.name == name }, *fields) },
             obstacle&.to_sym]
          end

          def walk_part(seqno, stop, waiting, current)
            active = []
            passages = []
            while seqno < stop
              active << waiting.shift while waiting.any? && waiting.first.first_seqno <= seqno
              active.select! { |segment| segment.last_seqno >= seqno }
              step = step_from(seqno, active, waiting.first, current)
              return [passages, step] unless step.is_a?(Route::Passage)

              passages << step unless passages.any? && step.segment.equal?(current)
              current = step.segment
              seqno = passages.last.to = end_of_agreement(step, active, [stop, *waiting.first&.first_seqno].min)
            end
            [passages, nil]
          end

          # A shortcut past write conflicts: while all logs have the same complete runs, #step_from would accept each.
          def end_of_agreement(step, active, stop)
            first, *others = active.map { |segment| segment.runs_above(step.from) }
            seqno = step.to
            first.each_with_index do |run, index|
              follows = index.zero? ? run.high == seqno : run.after == seqno && run.complete
              break unless follows && run.high <= stop && others.all? { |runs| runs[index] == run }

              seqno = run.high
            end
            seqno
          end

          # A Passage, or the obstacle, or nil at the end of the archive. +current+: the last passage's segment.
          def step_from(seqno, active, upcoming, current)
            all = offers(active, seqno)
            exact, covering = all.partition { |offer| offer.from == seqno }
            return (:missing if upcoming || all.any?) if exact.empty?

            stamps = stamps_of(seqno, active)
            return :forked if stamps.size > 1 || contradict?(exact) || skip?(covering, seqno, active)

            source = source_among(all, seqno, current) or return :unconfirmed
            return :lost if source.segment.lost

            Route::Passage.new(source.segment, seqno, next_stop(all, upcoming), *stamps)
          end

          # The next transaction at which any log has something to compare.
          def next_stop(offers, upcoming)
            nearest = offers.map(&:next_seqno).min
            ends = offers.map { |offer| offer.next_seqno == nearest ? offer.run.high : offer.next_seqno }
            [[*ends, *upcoming&.first_seqno].min, nearest].max
          end

          def offers(segments, seqno)
            segments.filter_map do |segment|
              run = segment.run_above(seqno)
              if run && run.low <= seqno
                Offer.new(segment, run, seqno, seqno + 1, true, [])
              elsif run&.after && run.after <= seqno
                Offer.new(segment, run, run.after, run.low, run.complete, run.statements)
              end
            end
          end

          # Several, if logs have different transactions with this seqno.
          def stamps_of(seqno, segments)
            segments.filter_map { |segment| segment.stamp_of(seqno) }.uniq
          end

          # A complete log lacks the current transaction.
          def skip?(covering, seqno, segments)
            covering.any?(&:complete) && segments.any? { |segment| segment.contains?(seqno) }
          end

          # They continue with different transactions, or one has what a complete one lacks.
          def contradict?(offers)
            nearest = offers.map(&:next_seqno).min
            same = offers.select { |offer| offer.next_seqno == nearest }
            most = same.map { |offer| offer.statements.size }.max
            same.filter_map(&:stamp).uniq.size > 1 ||
              offers.select(&:complete).any? { |offer| offer.next_seqno > nearest || offer.statements.size < most }
          end

          # By preference one with the members' rows, and then the segment in use, so that few are fetched.
          def source_among(offers, seqno, current)
            nearest = offers.map(&:next_seqno).min
            candidates = offers.select { |offer| offer.from == seqno && offer.next_seqno == nearest }
            candidates.select { |offer| offer.complete || offers.any? { |other| confirms?(other, offer) } }
                      .max_by { |offer| rank(offer, current) }
          end

          def rank(offer, current)
            segment = offer.segment
            [segment.lost ? 0 : 1, -offer.statements.count(&:recomputed?), segment.equal?(current) ? 1 : 0,
             segment.last_seqno]
          end

          # A write with sql_log_bin = 0 is only missing from the log of the member that made it. So a log lacks nothing
          # if that of another member has nothing more.
          def confirms?(witness, offer)
            return false if witness.segment.member == offer.segment.member
            return true if witness.statements.empty?

            digests = statements_beside(witness, offer).map(&:digest)
            witness.statements.all? do |statement|
              index = digests.index(statement.digest)
              digests = digests.drop(index + 1) if index
            end
          end

          # Those that the offer's member has where the witness has its own. The witness may lack transactions there.
          def statements_beside(witness, offer)
            return offer.statements if [witness.from, witness.next_seqno] == [offer.from, offer.next_seqno]

            range = (witness.from + 1)..witness.next_seqno
            own = @segments.first(@checkpoints.begun(range.end))
                           .select { |one| one.member == offer.segment.member && one.last_seqno >= range.begin }
            runs = own.flat_map(&:runs).select { |run| range.cover?(run.low) }
            runs.uniq(&:low).sort_by(&:low).flat_map(&:statements)
          end
        end
      end
    end
  end
end
