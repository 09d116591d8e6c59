# frozen_string_literal: true

require_relative '../backup/logs/replay'
require_relative '../backup/logs/volatile'
require_relative 'blockers'
require_relative 'relay_log'
require_relative 'statement'

module PuppetX
  module Galera
    module Replica
      # A replay on the server that serves the replica's readers, and whose data must survive a crash.
      class Replay < Backup::Logs::Replay
        ANY_ROW = 'BEGIN NOT ATOMIC DECLARE EXIT HANDLER FOR SQLEXCEPTION SELECT 1; SELECT 1 FROM %s LIMIT 1; END'
        NOTED_TABLES = 200

        def initialize(step, host, session)
          blockers = Blockers.new(session)
          super(step, host.database.datadir, host.config, ->(_) { blockers.check })
          @step = step
          @host = host
          @session = session
          @start_id = host.database.start_id
          @risky = []
        end

        private

        def new_log
          RelayLog.new(@directory, @files)
        end

        # Only InnoDB's rows are committed together with the position.
        def add(group, file, positions)
          note_empty_table(group, positions.last) if group.standalone
          super
          atomic = !group.query && group.maps.all? { |map, _, _| @tables.innodb?(map) }
          @risky << positions.first.to_a unless atomic || Statement.changes_nothing?(group)
        end

        # Each server fills a new column by itself, which makes no difference without rows.
        def note_empty_table(group, position)
          table = Backup::Logs::Volatile.statement?(group.query.to_s) && Statement.altered_table(group) or return
          apply
          return if @session.query(format(ANY_ROW, table)).any?

          @host.state.update('on_empty' => [*@host['on_empty'], position.to_a].last(NOTED_TABLES))
        end

        # See Checkpoint.
        def hand_over
          wait
          if @risky.any?
            @host.activity.update('risky' => @risky.shift(@risky.size))
            @host.state.update('exposed' => @start_id)
          end
          super
        end

        def finish
          Bookmark.new(@step.to).write(@session) unless Bookmark.read(@session)&.position == @step.to
        end
      end
    end
  end
end
