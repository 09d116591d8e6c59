# frozen_string_literal: true

require_relative '../member/data_move'
require_relative '../system/durable'
require_relative 'host'
require_relative 'local_writes'

module PuppetX
  module Galera
    module Replica
      # Replaces the replica's data by the prepared data. The next round finishes an interrupted swap.
      class Swap
        def initialize(host)
          @host = host
          @database = host.database
        end

        # +fields+: the state of the new data.
        def call(fields, keep:)
          old = @database.workspace.path_for_old_data(Time.now)
          @host.state.update('swap' => { 'fields' => fields, 'keep' => keep, 'old' => old, 'stage' => 'prepared' })
          finish
        end

        def finish
          return unless @host['swap']

          move_out if journal['stage'] == 'prepared'
          move_in if journal['stage'] == 'emptied'
          @database.configure(following: true)
          Durable.unlink(Host::BARRIER)
          start
          old = journal['old']
          keep = journal['keep'] || LocalWrites.new(@database.files, old, @host.state).rows
          @database.files.remove_directory(old) unless keep
          conclude
        end

        private

        # If that fails, the old data is kept, and the way is free for another seed.
        def start
          @database.enable
          @database.start
        rescue AdvisedError
          conclude
          raise
        end

        def conclude
          @host.activity.update('obstacle' => nil, 'local_change' => nil)
          @host.state.write(journal['fields'])
        end

        def journal
          @host['swap']
        end

        def move_out
          Durable.write(Host::BARRIER, '')
          @database.stop
          @database.workspace.create(journal['old'])
          move = Restore::DataMove.new(@database.files)
          move.vacate(@database.datadir, to: journal['old'], staging: @database.workspace.staging)
          @host.state.update('swap' => journal.merge('stage' => 'emptied'))
        end

        def move_in
          workspace = @database.workspace
          move = Restore::DataMove.new(@database.files)
          move.call(from: workspace.staging, to: workspace.datadir) if File.directory?(workspace.staging)
          move.relabel(workspace.datadir)
          workspace.discard
          @host.state.update('swap' => journal.merge('stage' => 'filled'))
        end
      end
    end
  end
end
