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
      # By the watcher's field: the code and the text
      OBSTACLES = { 'full_disk' => ['disk_full', 'has a full disk'],
                    'rejects_queries' => ['queries_rejected', 'rejects queries'],
                    'connections_full' => ['connections_full', 'has reached max_connections'],
                    'writes_stalled' => ['writes_stalled', 'commits nothing, although writes are waiting'] }.freeze
      # A member cannot read the plan's table. spec/orchestrator/checks_spec.rb compares the two.
      SEVERITIES = { 'disk_full' => 'critical', 'writes_stalled' => 'critical', 'queries_rejected' => 'warning',
                     'connections_full' => 'warning', 'clients_refused' => 'warning', 'member_down' => 'warning',
                     'maintenance' => 'info' }.freeze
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
        [own_problem, cluster_problem].compact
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

      def own_problem
        return problem('maintenance', 'this member is in maintenance', ASK, 'maintenance') if in_maintenance?
        return problem('degraded', "this member is #{state}", how_to_start, 'member_down') unless serving?

        seen = report['seen'] || {}
        code, text = OBSTACLES.find { |field, _| seen[field] }&.last
        if seen['client'] == 'refused'
          code = 'clients_refused'
          text = "does not serve clients: #{seen['client_reason']}"
        end
        problem('degraded', "this member #{text}", ASK, code) if code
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
