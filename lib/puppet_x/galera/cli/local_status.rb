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
      OBSTACLES = { 'full_disk' => 'has a full disk', 'rejects_queries' => 'rejects queries',
                    'connections_full' => 'has reached max_connections',
                    'writes_stalled' => 'commits nothing, although writes are waiting' }.freeze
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
        return problem('maintenance', 'this member is in maintenance', ASK) if in_maintenance?
        return problem('degraded', "this member is #{state}", how_to_start) unless serving?

        seen = report['seen'] || {}
        obstacle = OBSTACLES.find { |field, _| seen[field] }&.last
        obstacle = "does not serve clients: #{seen['client_reason']}" if seen['client'] == 'refused'
        problem('degraded', "this member #{obstacle}", ASK) if obstacle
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

      def problem(health, text, step)
        { 'health' => health, 'text' => text, 'next' => step }
      end
    end
  end
end
