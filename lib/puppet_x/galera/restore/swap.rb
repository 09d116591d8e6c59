# frozen_string_literal: true

require_relative '../system/account_files'
require_relative '../member/job_record'
require_relative '../member/data_move'
require_relative '../comparison/findings'
require_relative '../mariadb/datadir'
require_relative '../snapshot/beginning'
require_relative '../member/workspace'
require_relative 'events'

module PuppetX
  module Galera
    module Restore
      # Moves the old data out of a stopped member's data directory, and the prepared data in. A journal in the member's
      # state lets any later agent run finish that, so after a power cut the data is either all old or all new.
      #
      # The new data counts as an installed snapshot: it has no state UUID, and members that have restored the same
      # position join the one that starts the cluster without a full state transfer.
      class Swap
        def initialize(state)
          @state = state
          @record = Background::JobRecord.new('restore', state)
        end

        # Raises if the data was not replaced.
        def call
          @state.swapping = journal_for(@record.read['result']) unless @state.swapping
          finish
          raise Puppet::Error, @record.read['error'] unless @record.read['state'] == 'swapped'
        end

        # Does nothing unless a swap has begun.
        def finish
          journal = @state.swapping or return
          @files = AccountFiles.of(journal['datadir'])
          @move = DataMove.new(@files)
          return unless journal['emptied'] || move_old_data(journal)

          datadir, staging = journal.values_at('datadir', 'staging')
          @move.call(from: staging, to: datadir) if File.directory?(staging)
          Workspace.new(datadir).discard
          conclude(Datadir.new(datadir), journal)
        end

        private

        def journal_for(prepared)
          workspace = Workspace.new(prepared['datadir'])
          unless Datadir.new(workspace.staging).initialised?
            raise Puppet::Error, "the prepared data in #{workspace.staging} is gone; the member keeps its old data"
          end

          prepared.merge('staging' => workspace.staging, 'kept' => workspace.path_for_old_data(Time.now))
        end

        # If that fails, the old data goes back, and the member can start with it.
        def move_old_data(journal)
          datadir, kept = journal.values_at('datadir', 'kept')
          Workspace.new(datadir).create(kept)
          @move.vacate(datadir, to: kept, staging: journal['staging'])
        rescue SystemCallError => e
          give_up(datadir, kept, "cannot move the old data aside: #{e.message}")
          false
        else
          @state.swapping = journal.merge('emptied' => true)
          true
        end

        def give_up(datadir, kept, reason)
          if File.directory?(kept)
            @move.call(from: kept, to: datadir)
            @files.remove_directory(kept)
          end
          Workspace.new(datadir).discard
          @record.fail_with(reason)
          @state.swapping = nil
        end

        def conclude(datadir, journal)
          sha256 = journal['sha256']
          @move.relabel(datadir.path)
          datadir.leave_witness(sha256, File.stat(datadir.path))
          beginning = Snapshot::Beginning.new(datadir: datadir, state: @state).remembered(sha256, 'restored')
          @state.snapshot = { 'title' => 'restore', 'sha256' => sha256, 'beginning' => beginning }
          Events.new(@state.path).swapped
          Comparison::Findings.new(directory: File.join(@state.path, 'status')).clear
          @record.update('state' => 'swapped', 'kept' => journal['kept'])
          @state.swapping = nil
        end
      end
    end
  end
end
