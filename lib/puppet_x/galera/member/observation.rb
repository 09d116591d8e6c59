# frozen_string_literal: true

require_relative 'job_record'
require_relative '../system/command'
require_relative 'components'
require_relative 'data_marks'
require_relative '../mariadb/datadir'
require_relative '../mariadb/installed_version'
require_relative 'marker'
require_relative 'verdict'
require_relative 'kept_copies'
require_relative 'member_state'
require_relative 'start_progress'
require_relative 'workspace'
require_relative '../mariadb/recovery_pool'
require_relative '../mariadb/server'
require_relative '../mariadb/server_program'
require_relative '../mariadb/system_tables'
require_relative '../mariadb/unit'

module PuppetX
  module Galera
    # One look at a member: everything about it that a decision about its cluster can rest on, and nothing decided.
    class Observation
      BOOT_ID = '/proc/sys/kernel/random/boot_id'

      def self.boot_id
        File.read(BOOT_ID).strip
      end

      # The Server::Status that `to_h` has read, or nil if no server ran
      attr_reader :status

      def initialize(unit:, datadir:, state:, server: Server.new)
        @unit = unit
        @datadir = datadir
        @state = state
        @server = server
        @marks = DataMarks.new(datadir)
      end

      # A Hash that is JSON as it stands; the keys are documented with the type galera_observe.
      def to_h
        look = @unit.look
        found = @datadir.user_schemas
        user_data = !found.empty?
        snapshot = installed_snapshot(user_data)
        facts = alive?(look) ? from_server(look) : from_files(look, user_data, snapshot)
        unit_facts(look).merge(facts, origin(look, facts), release(facts['release']))
                        .merge('safe_to_bootstrap' => @datadir.safe_to_bootstrap?, 'user_data' => user_data,
                               'data_found' => found, 'snapshot' => snapshot,
                               'held' => @state.held? && look.given_up.nil?, 'grant' => @state.token,
                               'boot_id' => self.class.boot_id, 'incarnation' => @state.incarnation,
                               'data_incarnation' => @datadir.incarnation,
                               'last_view' => @datadir.last_view, 'companions' => @datadir.companions,
                               'installed' => installed?, 'recovery_error' => @datadir.recovery_error,
                               'transfer_interrupted' => interrupted?(look, user_data, snapshot) || zero_uuid?(facts))
      end

      private

      def unit_facts(look)
        { 'running' => alive?(look), 'unit_state' => look.active_state, 'invocation' => look.invocation,
          'busy' => StartProgress.new(@unit, @state).busy?(look) }
      end

      # Where the data comes from. The marks describe a stopped server: a running one may be in the middle of DDL.
      def origin(look, facts)
        stopped = !alive?(look)
        cut_off = stopped || %w[non-Primary Disconnected].include?(facts['cluster_status'])
        { **recorded_history(facts['state_uuid'], (facts['seqno'] if stopped)),
          'kept_copies' => kept_copies, 'drained' => Drain::Marker.new(@state).exist?,
          'needs_transfer' => stopped && @marks.needs_transfer?, 'restored' => stopped && @marks.restored?,
          'forced' => cut_off && @marks.forced?, 'verdict' => verdict(stopped, facts), 'rebuilt' => @state.rebuilt,
          'view_record' => @datadir.view_record, 'fence_unchecked' => File.exist?(MemberState::FENCE_UNCHECKED),
          'restore' => Background::JobRecord.new('restore', @state).summary }
      end

      # +position+: that of a stopped server.
      def recorded_history(state_uuid, position)
        components = Components.new
        own = @marks.own?(@state.incarnation)
        { 'components' => components.of(state_uuid, up_to: position),
          'departures' => components.departures(state_uuid, up_to: position, stopped_at: (position if own)) }
      end

      # A new history, and a cluster that ran with the zero UUID, leave the same traces as a rejection.
      def verdict(stopped, facts)
        return if @state.new_history || facts['zero_seqno'] || !(stopped || facts['cluster_status'] == 'Disconnected')

        Gate::Verdict.new(@datadir, @unit, @server).find
      end

      def kept_copies
        KeptCopies.new(@datadir).paths + (@datadir.exist? ? Restore::Workspace.new(@datadir.path).old_data : [])
      end

      # +running+: the version of a server that answers.
      def release(running)
        series = Release.parse(running)
        { 'release' => running || (InstalledVersion.new(@state).of(@server.command.program) if installed?),
          'needs_upgrade' => !series.nil? && SystemTables.new(@datadir.path).need_upgrade?(series) }
      end

      # One that starts may run at any moment: nothing is read of its files meanwhile.
      def alive?(look)
        look.running? || look.starting?
      end

      # Every MariaDB has a status in its cluster, though it be in none: an answer without it cannot be made out.
      def from_server(look)
        @status = @server.status
        uuid = status.state_uuid || @datadir.recorded_position.uuid
        { 'sql' => status.sql == 'ok' && status.cluster_status.nil? ? 'refused' : status.sql,
          'cluster_status' => status.cluster_status, 'local_state' => status.local_state,
          'cluster_size' => status.cluster_size, 'state_uuid' => uuid, 'seqno' => status.seqno || -1,
          'own_seqno' => seqno_at_start(look, uuid), 'replication' => status.replication,
          'cluster_name' => status.cluster_name, 'started_by' => status.started_by, 'sql_reason' => status.reason,
          'zero_seqno' => nil, 'release' => status.version }
      end

      # Of another history it had nothing of this one.
      def seqno_at_start(look, uuid)
        its, _, seqno = @unit.start_position(look).to_s.rpartition(':')
        return nil if its.empty?

        its == uuid ? seqno.to_i : -1 # a GTID of the server's own may follow
      end

      def from_files(look, user_data, snapshot)
        position = position(look, user_data, snapshot)
        { 'sql' => 'none', 'cluster_status' => nil, 'local_state' => nil, 'cluster_size' => nil,
          'state_uuid' => position.uuid, 'seqno' => position.seqno,
          'own_seqno' => (position.seqno unless position.uuid && position.seqno.negative?),
          'replication' => nil, 'cluster_name' => nil, 'started_by' => nil, 'sql_reason' => nil,
          'zero_seqno' => position.zero_seqno }
      end

      # What was written down at a clean stop, else what InnoDB recovers to. There is nothing to recover on a disk
      # that was never in a cluster: an empty one, or one that holds only the snapshot. One that was Synced says so.
      # A server that does not end keeps the data locked: its position is found when the member is held.
      def position(look, user_data, snapshot)
        recorded = @datadir.recorded_position
        return recorded if recorded.seqno >= 0 || look.given_up || !worth_recovering?(user_data, snapshot)

        recover || recorded
      end

      # If an interrupted agent run has left a recovery running, that finishes first, and this one is short.
      def recover
        @state.await_recovery
        @datadir.remove_unused_coordinator_log(@server.options)
        known = @state.known_position(@datadir.path) unless @server.configured('innodb_log_group_home_dir')
        return @datadir.parse_position(known) if known

        pool = RecoveryPool.options(@server.options)
        runner = @state.recovery(@server.command.recovery_wrapper)
        @datadir.recover_position(@server.command, runner: runner, options: pool) do |found|
          @state.leave_position(found, @datadir.path)
        end
      end

      def worth_recovering?(user_data, snapshot)
        return false if !installed? || !@datadir.initialised? || @datadir.transfer_files?

        return true if @marks.interrupted_ddl? || @marks.restored?
        return user_data || !@datadir.recorded_position.uuid.nil? if @datadir.grastate?

        user_data && (snapshot.nil? || !@datadir.incarnation.nil?)
      end

      # A transfer ended in the middle: its own marks are there, or a data directory that lost its identity has data.
      def interrupted?(look, user_data, snapshot)
        return false if alive?(look)
        return true if @datadir.transfer_files? || @marks.unsynced_transfer?

        return false if @state.new_history || @marks.interrupted_ddl?

        @marks.suspect? || lost_identity?(user_data, snapshot)
      end

      def lost_identity?(user_data, snapshot)
        @datadir.zero_uuid? && user_data && (snapshot.nil? || !@datadir.incarnation.nil?)
      end

      # Such data counts as an interrupted transfer: it may be replaced, and only an operator starts with it.
      def zero_uuid?(facts)
        !facts['zero_seqno'].nil? && !@state.new_history
      end

      def installed_snapshot(user_data)
        about = @state.snapshot unless @marks.restored?
        about && (user_data || @datadir.witness?(about['sha256'])) ? about['sha256'] : nil
      end

      def installed?
        ServerProgram.installed?
      end
    end
  end
end
