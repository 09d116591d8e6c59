# frozen_string_literal: true

require_relative '../mariadb/server'
require_relative '../mariadb/unit'
require_relative '../member/watcher_report'

module PuppetX
  module Galera
    # The health of a cluster on one of its members, which may not read the orchestrator's overview. It is what the
    # orchestrator has just sent to the watcher, unless this member's own server is in a worse state.
    class LocalStatus
      # A donor has all data, and serves.
      SERVING = %w[Primary/Synced Primary/Donor/Desynced].freeze
      # By the watcher's code: the severity and the text. A member cannot read the plan's table of checks, and
      # spec/orchestrator/checks_spec.rb compares the two.
      FAULTS = { 'replication_off' => ['critical', 'runs with wsrep_on = OFF'],
                 'disk_full' => ['critical', 'has a full disk'],
                 'disk_slow' => ['critical', 'has a disk that holds up writes'],
                 'writes_stalled' => ['critical', 'commits nothing, although writes are waiting'],
                 'accounts_lost' => ['critical', 'has lost its accounts'],
                 'own_rows' => ['critical', 'may have rows that the others lack'],
                 'comparison_failed' => ['critical', 'has failed a comparison'],
                 'clients_refused' => ['warning', 'does not serve clients'],
                 'queries_rejected' => ['warning', 'rejects queries'],
                 'connections_full' => ['warning', 'has reached max_connections'] }.freeze
      SEVERITIES = FAULTS.transform_values(&:first).merge('member_down' => 'warning', 'maintenance' => 'info').freeze
      ASK = "run 'puppet galera status' on the orchestrator's host"

      def initialize(cluster, service, arbitrator: false)
        @cluster = cluster
        @service = service
        @arbitrator = arbitrator
      end

      # Of the database server, at this moment
      def state
        @state ||= Unit.new(@service).look.running? ? running_state : 'stopped'
      end

      def writer
        report.dig('seen', 'writer')
      end

      # Each has 'health', 'text' and 'next'. Empty if the cluster is healthy.
      def problems
        [*own_problems, cluster_problem].compact
      end

      private

      def running_state
        return 'running' if @arbitrator

        status = Server.new(@service).status
        status.cluster_status ? "#{status.cluster_status}/#{status.local_state}" : 'running without an answer'
      end

      def serving?
        @arbitrator ? state == 'running' : SERVING.include?(state)
      end

      # Any other stopped member makes the cluster degraded.
      def in_maintenance?
        !serving? && cluster_health == 'maintenance' && %w[held stopped].include?(report.dig('seen', 'server'))
      end

      def own_problems
        return [problem('maintenance', 'this member is in maintenance', ASK, 'maintenance')] if in_maintenance?
        return faults if serving? || (faults.any? && state.start_with?('Primary'))

        [problem('degraded', "this member is #{state}", how_to_start, 'member_down'), *faults]
      end

      def faults
        FAULTS.slice(*FAULTS.keys & report['codes'].to_a).map do |code, (_, text)|
          reason = ": #{report.dig('seen', 'client_reason')}" if code == 'clients_refused'
          problem('degraded', "this member #{text}#{reason}", ASK, code)
        end
      end

      def how_to_start
        return "#{ASK}, or 'puppet agent -t' here" unless cluster_health.empty?

        "run 'puppet agent -t' here; if the orchestrator stays away, 'puppet galera emergency_start' shows how to " \
          'start or join the cluster without it'
      end

      def cluster_problem
        return if cluster_health == 'healthy' || in_maintenance?
        return problem(cluster_health, "the orchestrator reports: #{cluster_health}", ASK) unless cluster_health.empty?

        cause = report.empty? ? 'no watcher of this release runs here' : 'the orchestrator has not sent it lately'
        problem('unknown', "the health of the cluster is not known: #{cause}",
                "#{ASK}, and check 'journalctl -u galera-watch' here")
      end

      def cluster_health
        report['health'].to_s
      end

      def report
        @report ||= WatcherReport.all.find { |one| one['cluster'] == @cluster } || {}
      end

      # An entry that only repeats the orchestrator's health has no code.
      def problem(health, text, step, code = nil)
        { 'code' => code, 'severity' => SEVERITIES[code], 'health' => health, 'text' => text, 'next' => step }
      end
    end
  end
end
