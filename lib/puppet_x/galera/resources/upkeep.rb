# frozen_string_literal: true

require_relative '../emergency/record'
require_relative '../member/data_marks'
require_relative '../member/local_tables'
require_relative '../member/protocol_refusal'
require_relative '../member/start_watch'
require_relative '../restore/swap'
require_relative '../tuning/appliers'
require_relative '../tuning/capacity'
require_relative '../tuning/chosen_sizes'
require_relative '../tuning/durable_writes'
require_relative '../tuning/server_default'

module PuppetX
  module Galera
    # The changes that a member needs whatever its cluster decides, for the provider of galera_observe. Each is a
    # property of that type, so Puppet applies and reports it.
    #
    # The method `pending_NAME` returns the Change for the property NAME, or nil if none is needed. The provider
    # observes the member once, as `seen`; a change updates what it outdates there.
    module Upkeep
      # The other properties would change a database server that only shares the machine with garbd.
      OF_ARBITRATORS = %i[retries emergency].freeze

      # +message+: for Puppet's report, once the block has run.
      class Change
        attr_reader :message

        def initialize(message, &action)
          @message = message
          @action = action
        end

        def apply
          @action.call
        end
      end

      private

      def pending_retries
        return unless protocol_errors && !state.held?

        Change.new("stopped the retries of #{unit.name}, whose protocol Galera refuses") do
          ProtocolRefusal.new(unit: unit, server: server, state: state).end_retries
        end
      end

      def pending_restore
        Change.new('concluded an interrupted restore') { Restore::Swap.new(state).finish } if state.swapping
      end

      def pending_local_tables
        return if Gate::LocalTables.archives(datadir).empty?

        Change.new('processed the tables that were saved before a full state transfer') do
          Gate::LocalTables.keep(datadir)
          raise Puppet::Error, 'an archive could not be unpacked' if Gate::LocalTables.archives(datadir).any?
        end
      end

      def pending_verdict
        verdict = seen['verdict']
        return if verdict.nil? || verdict == marks.verdict

        Change.new("recorded that Galera has rejected the data (#{verdict})") { marks.note_verdict(verdict) }
      end

      def pending_incomplete
        return unless seen['cluster_status'] == 'Disconnected' && skipped_writes?

        Change.new('marked the data as incomplete') { mark_incomplete }
      end

      # This one is applied while it is checked: only an attempt shows whether the file system has the attribute. The
      # same pass takes the attribute from new logs, which inherit it. That is no change, or few runs would be quiet.
      def pending_durable_writes
        release, sql = seen.values_at('release', 'sql')
        return if resource.noop?
        return unless Tuning::DurableWrites.new(server, datadir.path).apply(release: release, answers: sql == 'ok')

        Change.new("changed the attribute for synchronous writes of InnoDB's files in #{datadir.path}") { nil }
      end

      def pending_running_defaults
        missing = synced? ? defaults.values.select(&:missing?) : []
        return if missing.empty?

        Change.new("set #{missing.map(&:assignment).join(', ')} in the running database server") do
          missing.each(&:apply)
        end
      end

      def pending_appliers
        return unless seen['cluster_status'] == 'Primary' && File.exist?(places['config_file'].to_s)

        appliers = Tuning::Appliers.new(server, places['config_file'])
        count = appliers.excess or return
        Change.new("set #{Tuning::Appliers::NAME} = 1 in the running database server, because #{count} appliers can " \
                   'lose rows (CHANGELOG.md#rows-lost-by-parallel-appliers)') { appliers.restore_default }
      end

      # A Synced server may start again, which adopts a cluster that others have made. So may a server with somebody's
      # data and without a cluster, after a boot for instance, until the cluster begins with it.
      def pending_released
        standalone = seen.values_at('running', 'sql', 'state_uuid', 'user_data') == [true, 'ok', nil, true]
        return unless (synced? || standalone) && state.held?

        Change.new("#{unit.name} is in service, so it may start again") do
          state.release
          seen['held'] = false
        end
      end

      def pending_ready
        return unless synced? && (marks.joining? || !marks.ready?)

        Change.new('recorded that the server became ready with this data') do
          marks.note_ready
          raise Puppet::Error, 'the data is not on disk yet' if marks.joining?
        end
      end

      def pending_owned
        return unless synced? && seen['data_incarnation'] != seen['incarnation']

        Change.new('recorded that the data belongs to this installation') do
          datadir.leave_incarnation(seen['incarnation'])
          seen['data_incarnation'] = seen['incarnation']
        end
      end

      def pending_sizes
        chosen = Tuning::ChosenSizes.new(state.path, server)
        return unless seen['installed'] && !chosen.recorded?

        file = places['config_file'] or return
        if File.file?(file)
          Change.new("recorded the sizes that #{file} and the gcache have") { chosen.recover(file) }
        elsif new_machine?
          Change.new('chose the sizes of buffer pool, redo log and gcache') do
            chosen.choose(Tuning::Capacity.new(resource[:service], datadir.path))
          end
        end
      end

      def pending_emergency
        record = Emergency::Record.new(state)
        ids = Array(resource[:settled]) & record.ids
        Change.new("removed the settled emergency records #{ids.join(', ')}") { record.forget(ids) } if ids.any?
      end

      def synced?
        seen.values_at('cluster_status', 'local_state') == %w[Primary Synced]
      end

      # The server has no data but a snapshot, or the machine was reinstalled and has kept a member's data.
      def new_machine?
        return !seen['running'] if seen['data_incarnation']

        !seen['state_uuid'] && (!seen['user_data'] || seen['snapshot'])
      end

      def skipped_writes?
        !datadir.transfer_files? && StartWatch.new(unit: unit, server: server).skipped_writes?(unit.look)
      end

      # After a plain restart the member would be Synced without those rows.
      def mark_incomplete
        @unmarked = true # if the mark fails, the plan gets no data, and so restarts nothing
        marks.note_incomplete
        @unmarked = false
        Puppet.warning("#{unit.name} may have skipped writes after a failed state transfer, so it takes a full one")
      end
    end
  end
end
