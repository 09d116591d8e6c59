# frozen_string_literal: true

require_relative '../../plan/cli/operator'
require_relative '../system/duration'
require_relative 'cluster_job'
require_relative 'planned_work'
require_relative 'replica_status'

module PuppetX
  module Galera
    module Cli
      # `puppet galera demote`: a planned stop, after which each member publishes its last position. The members' jobs
      # begin first, so that the cluster keeps running if one of them cannot do that.
      class DemoteCommand
        EFFECT = "each member uploads its last position; 'puppet galera promote' on a replica then loses nothing"
        DONE = "each member has uploaded its last position; now run 'puppet galera promote' on a replica"
        UNKNOWN = "WARNING: no replica reports to the orchestrator; 'puppet galera replica' shows whether one is ready"

        def initialize(cluster, options)
          api = Plan::Operator.at(options[:orchestrator], reason: options[:reason])
          @apply = options[:yes] == true
          @force = options[:force] == true
          @patience = Duration.seconds('--timeout', options[:timeout] || '30m')
          raise ArgumentError, '--timeout must not be 0' if @patience.zero?

          @job = ClusterJob.new(api, cluster, 'demote', { 'name' => options[:title] })
          @work = PlannedWork.new(api, cluster, apply: @apply, patience: 0)
        end

        def call
          @job.submit(apply: false)
          takers = check_replicas(@job.overview['replicas'].to_a)
          @job.submit if @apply
          raise Puppet::Error, 'Not all members were ready in time, so the cluster was not stopped' if @apply && !ready?

          result = @work.stop
          return result.merge('said' => [*result['said'], EFFECT, takers]) unless @apply

          finished = all? { |status| status['state'] == 'done' }
          status = ClusterStatus.of_overviews([@job.overview]) unless finished
          said = [*result['said'], finished ? DONE : EFFECT, takers]
          result.merge('said' => said, 'waits_for' => [], 'finished' => finished, 'status' => status)
        end

        private

        # Returns a sentence. A replica need not report to the orchestrator at all.
        def check_replicas(rows)
          ready = rows.select { |row| row['ready'] }.map { |row| row['name'] }
          return "#{ready.join(' or ')} can take over" if ready.any?
          return UNKNOWN if rows.empty?

          text = "no replica is ready to take over (#{rows.map { |row| ReplicaStatus.line(row) }.join('; ')})"
          return "WARNING: #{text}" if @force || @job.overview['health'] == 'stopped'

          raise Puppet::Error, "#{text}; repair that, or add --force"
        end

        def ready?
          all? { |status| status['ready'] }
        end

        def all?(&condition)
          @job.follow(@patience) do |statuses|
            raise Puppet::Error, @job.failure(statuses) if statuses.values.any? { |status| status['state'] == 'failed' }

            statuses.values.all?(&condition)
          end == true
        end
      end
    end
  end
end
