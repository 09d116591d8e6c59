# frozen_string_literal: true

require_relative '../backup/logs/statements'
require_relative 'feed'

module PuppetX
  module Galera
    module Replica
      # Describes what the archive has beyond the replica, for an operator who is about to apply it or to give it up.
      class Backlog
        # A running cluster archives a marker each minute.
        ALIVE_SECONDS = 150

        def initialize(host, feed)
          @host = host
          @feed = feed
        end

        def own_end
          place(@host['position'].first, @host['time'])
        end

        # nil if the replica has all of it
        def archive_end
          goal = @feed.own_goal
          place(goal.route.reach, end_time(goal)) if goal && goal.route.reach > @host['position'].first
        end

        # Whether the first site has written lately
        def alive?
          goal = @feed.own_goal
          goal ? age(end_time(goal)) <= ALIVE_SECONDS : false
        end

        def alive_warning
          goal = @feed.own_goal
          return unless goal && alive?

          "WARNING: the first site wrote #{age(end_time(goal))} s ago. If it still runs, 'puppet galera demote' " \
            "there allows a promotion that loses nothing. To practise, use 'puppet galera replica drill'"
        end

        # About the DDL up to the Position +to+, or all of it: it may be the mistake that a delay has held back.
        def ddl_warnings(to = nil)
          goal = @feed.own_goal or return []
          seqno, statements = @host['position']
          span = Backup::Logs::Position.new(seqno, statements)...(to || @feed.end_of(goal, nil))
          texts = goal.route.ddl_stretches.flat_map { |stretch| ddl_in(stretch, span) }
          return [] if texts.empty?

          ["WARNING: this also applies, newest first: #{Backup::Logs::Omissions.list(texts.reverse)}"]
        end

        private

        def ddl_in(stretch, span)
          within = stretch.statements.select.with_index do |_, index|
            span.cover?(Backup::Logs::Position.new(stretch.from, index))
          end
          within.filter_map(&:text).grep_v(Backup::Logs::Statements::OWN_TABLES)
        end

        def end_time(goal)
          goal.time_of(@feed.end_of(goal, nil))
        end

        def age(time)
          Time.now.to_i - (time / 1000)
        end

        def place(seqno, time)
          "position #{seqno} (#{Backup::Logs::Goal.time_text(time)}, #{age(time)} s ago)"
        end
      end
    end
  end
end
