# frozen_string_literal: true

require_relative '../backup/target'

module PuppetX
  module Galera
    module Replica
      # The part of a proved route between two positions, in the form that a replay takes.
      class Step < Backup::Target
        # In a format description event
        VERSION_OFFSET = 21

        attr_reader :archive, :goal, :route, :to

        # +from+: a Bookmark, or nil for the backup.
        def initialize(feed, goal, from, to)
          whole = goal.route
          @route = from ? rest_of(whole, from) : whole
          super(feed.repository, { 'after' => to.to_a, 'transactions' => route.count(to) }, whole.backup)
          @archive = feed.archive
          @goal = goal
          @to = to
          @release = feed.release
        end

        # An older server would give new tables other collations.
        def check(group)
          return if group.description.equal?(@description)

          theirs = Release.parse(group.description.byteslice(VERSION_OFFSET, 8))
          own = @release
          if theirs && own && theirs > own
            raise AdvisedError.new("the next logs are from MariaDB #{theirs}, and this replica has #{own}",
                                   "upgrade it to #{theirs}; it then continues where it is")
          end
          @description = group.description
        end

        # In Unix milliseconds
        def time
          goal.time_of(to)
        end

        # Its last seqno, if a counter is known to have the same value: a replica that stands there has not jumped.
        def checked
          goal.history.false_seqnos(0) & [to.seqno]
        end

        # What the logs lack since the backup
        def notes(on_empty = [], accepted = nil)
          Backup::Logs::Omissions.new(archive, goal, to, skips, accepted).notes(on_empty)
        end

        private

        def rest_of(route, from)
          seqno = from.position.seqno
          passages = route.passages.select { |passage| passage.to > seqno }
          first = passages.shift or return Backup::Logs::Route.new(route.backup, from.position, [], nil)

          cut = Backup::Logs::Route::Passage.new(first.segment, seqno, first.to, from.stamp)
          Backup::Logs::Route.new(route.backup, from.position, [cut, *passages], nil)
        end
      end
    end
  end
end
