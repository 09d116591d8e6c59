# frozen_string_literal: true

require_relative '../system/disk'
require_relative '../mariadb/datadir'
require_relative '../mariadb/datadir_library'

module PuppetX
  module Galera
    # What Galera's files in a data directory mean, together with this module's marks. native/datadir/classify.h has
    # the rules, by which MariaDB's unit decides, too.
    class DataMarks
      VERDICTS = %w[outvoted lost tied unclear].freeze
      # The agent run holds the lock that a recovery needs.
      SYNC_TIMEOUT = 30

      def initialize(datadir)
        @datadir = datadir
      end

      def interrupted_ddl?
        state['interrupted_ddl']
      end

      def unsynced_transfer?
        state['unsynced_transfer']
      end

      def overwritten?
        state['overwritten']
      end

      def forced?
        state['forced']
      end

      def suspect?
        state['suspect']
      end

      def rejected_in_service?
        state['rejected_in_service']
      end

      def foreign?
        state['foreign']
      end

      def damaged?
        state['damaged']
      end

      def restored?
        state['restored']
      end

      def unsaved?
        state['unsaved']
      end

      def diverged?
        state['is_diverged']
      end

      def ready?
        state['is_ready']
      end

      def joining?
        state['is_joining']
      end

      def needs_transfer?
        state.values_at('transfer_reason', 'interrupted_ddl').any?
      end

      # Whether the server of this installation was ready with the data
      def own?(incarnation)
        DatadirLibrary.call(:is_own_data, @datadir.path, incarnation)
      end

      def verdict
        (VERDICTS & [state['verdict']]).first
      end

      # For a Synced server whose unit has not recorded that.
      def note_ready
        finish_joining if joining?
        change(:accept_view) unless ready?
      end

      # The state UUID stays until Galera itself requests the transfer. If no donor is found, the data still counts.
      def note_diverged
        change(:note_diverged)
        clear_rejection
      end

      # The data lacks rows that its position claims. It then counts as an interrupted transfer.
      def note_incomplete
        change(:note_incomplete)
      end

      # The data has lost its state UUID for a harmless reason.
      def note_contained
        change(:note_contained)
      end

      # Before grastate.dat gets its UUID back, which would hide the interruption.
      def note_interrupted_ddl
        change(:note_interrupted_ddl)
      end

      def note_verdict(found)
        change(:note_verdict, found) unless found == verdict
      end

      def clear_rejection
        change(:clear_rejection)
      end

      # The cluster's plan has decided how this member starts.
      def clear_forced
        change(:accept_view) if ready?
      end

      private

      def state
        @datadir.state
      end

      def change(function, *arguments)
        DatadirLibrary.call(function, @datadir.path, *arguments)
      end

      def finish_joining
        Disk.sync(@datadir.path, timeout: SYNC_TIMEOUT)
        change(:finish_joining)
      rescue AdvisedError => e
        Puppet.warning("#{e.message}; the next agent run tries again")
      end
    end
  end
end
