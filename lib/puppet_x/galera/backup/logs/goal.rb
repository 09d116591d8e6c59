# frozen_string_literal: true

require 'time'
require_relative '../error'
require_relative 'history'
require_relative 'proof'

module PuppetX
  module Galera
    module Backup
      module Logs
        # Finds the Position that a user means on the Route from one backup, or says why it cannot be restored.
        class Goal
          # The archive does not have all that leads to the position.
          class Unreachable < Error; end

          # The proof cannot begin at this backup. An older one may do.
          class NoOrigin < Unreachable; end

          # Milliseconds before a requested time in which commits may be left out
          TIME_BOUND = 2000
          OBSTACLES = {
            no_origin: 'no archived binary log is known to continue it',
            given_up: 'it has transactions that the cluster gave up when it was started without that member',
            missing: 'no member has archived what comes next',
            unconfirmed: 'a member has not logged something there (failed DDL, or sql_log_bin = 0), and no other ' \
                         "member's log shows what",
            forked: "the members' logs contradict each other, as after two Primary components",
            lost: '%<file>s is missing from the repository',
            local_ddl: '%<ddl>s, as in a rolling schema upgrade'
          }.freeze

          attr_reader :history, :route

          def self.time_text(milliseconds)
            Time.at(milliseconds / 1000).utc.iso8601
          end

          # +options+: those of the Proof.
          def initialize(history, backup, limit = Float::INFINITY, **options)
            @history = history
            @backup = backup
            @route = Proof.new(history, backup, **options).route(limit)
          end

          def latest
            raise gap if route.obstacle

            route.positions_at(route.reach).first
          end

          # +seqno+, and so many statements after it.
          def at_seqno(seqno, statements)
            raise beyond("position #{seqno}") if seqno > route.reach

            position = only(route.positions_at(seqno), seqno)
            return position if statements.zero?

            stretch = route.stretch_above(position.seqno) or raise beyond("position #{seqno}+#{statements}")
            left = stretch.statements.size - position.statements
            return Position.new(position.seqno, position.statements + statements) if statements <= left

            raise Error.new("only #{left} statements directly follow position #{seqno}, not #{statements}",
                            "'puppet galera statements' on a member shows the positions")
          end

          # Everything that any member had committed at this time.
          def at_time(time)
            seqno = [history.seen_by(time) || 0, route.origin.seqno].max
            stretch = route.stretch_above(seqno) or raise beyond(Goal.time_text(time))
            sightings = seqno == stretch.from ? sightings_in(stretch) : []
            taken = sightings.rindex { |_, seen| seen <= time }&.succ || 0
            position = [Position.new(seqno, taken), route.origin].max
            following = seqno < stretch.low ? stretch.low : seqno + 1
            check_bound(time, sightings[position.statements] || history.sighting(following))
            position
          end

          # When the data was at this Position, in Unix milliseconds.
          def time_of(position)
            return History.milliseconds(@backup.time) if position == route.origin
            return history.sighting(position.seqno).last if position.statements.zero?

            sightings_in(route.stretch_above(position.seqno)).fetch(position.statements - 1).last
          end

          # Like History#sighting, for each statement of a stretch.
          def sightings_in(stretch)
            return [] if stretch.statements.empty?

            digests = stretch.statements.map(&:digest)
            lists = runs_of(stretch).map(&:statements)
            lists.select { |list| list.map(&:digest) == digests }.transpose
                 .map { |same| [same.map(&:unseen).max, same.map(&:seen).min] }
          end

          # Of the Route's obstacle
          def cause
            first, *more = history.local_ddl(route.reach..).map(&:last)
            ddl = "#{first}#{" and #{more.size} more ('puppet galera statements' lists them)" if more.any?}"
            format(OBSTACLES.fetch(route.obstacle), file: history.lost(route.reach).first, ddl: ddl)
          end

          # The error for a Route with an obstacle.
          def gap
            kind = route.passages.empty? ? NoOrigin : Unreachable
            recent = history.segments.any? do |one|
              one.closed > History.milliseconds(Time.now) - Proof::CLOCK_TOLERANCE
            end
            later = ', or try again when all members have uploaded, in a minute' if recent
            later = ', or with --skip local-ddl if no column has changed' if route.obstacle == :local_ddl
            kind.new("the binary logs after backup #{@backup.id} have a gap: #{cause}. The last provable position is " \
                     "#{ending}", "restore with --backup #{@backup.id} --until-seqno #{route.reach}#{later}")
          end

          private

          # In all logs
          def runs_of(stretch)
            runs = ddl_runs.fetch(stretch.low) if stretch.statements.any?(&:text)
            runs ||= history.segments.filter_map { |segment| segment.run_above(stretch.from) }
            runs.select { |run| run.after == stretch.from && run.low == stretch.low }
          end

          def ddl_runs
            @ddl_runs ||= history.segments.flat_map(&:main_runs).select(&:ddl?).group_by(&:low)
          end

          def ending
            "#{route.reach} (#{Goal.time_text(time_of(route.positions_at(route.reach).first))})"
          end

          def beyond(wanted)
            return gap if route.obstacle

            Unreachable.new("the archive does not reach #{wanted}: the last position in it is #{ending}",
                            'use --latest for that position: nothing was written since, or it is not uploaded yet')
          end

          def only(positions, seqno)
            return positions.first if positions.size == 1

            raise Error.new("position #{seqno} is next to DDL, whose own seqno the binary logs do not have",
                            "choose between #{route.text(positions.first)} and #{route.text(positions.last)}; " \
                            "'puppet galera statements' on a member shows what lies between them")
          end

          def check_bound(time, (unseen, seen))
            return if unseen >= time - TIME_BOUND

            raise Error.new("no archiver ran between #{Goal.time_text(unseen)} and #{Goal.time_text(seen)}, so the " \
                            "position at #{Goal.time_text(time)} is unknown",
                            "find it with 'puppet galera statements' on a member, and use --until-seqno")
          end
        end
      end
    end
  end
end
