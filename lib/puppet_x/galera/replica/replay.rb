# frozen_string_literal: true

require_relative '../backup/logs/replay'
require_relative 'blockers'
require_relative 'relay_log'

module PuppetX
  module Galera
    module Replica
      # A replay on the server that serves the replica's readers, and whose data must survive a crash.
      class Replay < Backup::Logs::Replay
        def initialize(step, host, session)
          blockers = Blockers.new(session)
          super(step, host.database.datadir, host.config, ->(_) { blockers.check })
          @step = step
          @host = host
          @session = session
        end

        private

        def new_log
          RelayLog.new(@directory, @files)
        end

        # Only InnoDB's rows are committed together with the position.
        def log_for(group)
          unless @exposed || (!group.query && group.maps.all? { |map, _, _| @tables.innodb?(map) })
            @host.state.update('exposed' => @host.database.start_id)
            @exposed = true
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
