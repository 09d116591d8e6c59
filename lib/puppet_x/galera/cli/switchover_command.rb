# frozen_string_literal: true

require_relative '../../plan/cli/operator'
require_relative '../system/duration'
require_relative 'cluster_job'
require_relative 'cluster_status'
require_relative 'operator_errors'

module PuppetX
  module Galera
    module Cli
      # `puppet galera switchover`: the new writer runs a job that asks the present one to hand over.
      class SwitchoverCommand
        include OperatorErrors

        DEFAULT_MAX_WAIT = '5m'
        MARGIN_SECONDS = 300

        def initialize(cluster, options)
          @cluster = cluster
          @apply = options[:yes] == true
          max_wait = Duration.seconds('--max-wait', options[:max_wait] || (options[:cut] ? '0' : DEFAULT_MAX_WAIT))
          @job_options = { 'seconds' => max_wait, 'cut' => options[:cut] == true }
          @seconds = options[:timeout] ? Duration.seconds('--timeout', options[:timeout]) : max_wait + MARGIN_SECONDS
          @api = Plan::Operator.at(options[:orchestrator], reason: options[:reason])
        end

        # Returns the hash of PlannedWork.
        def call(members)
          raise ArgumentError, 'name one member, or none to take any other' if members.size > 1

          member = members.first || candidate
          job = ClusterJob.new(@api, @cluster, 'switchover', @job_options)
          word = job.submit(apply: @apply, terms: { 'member' => member })
          finished = (!job.result(@seconds).nil? if @apply && @seconds.positive?)
          status = (ClusterStatus.of_overviews([job.overview]) if finished == false)
          word.merge('member' => member, 'finished' => finished, 'status' => status)
        end

        private

        # If there is none, the plan says why.
        def candidate
          rows = with_puppet_errors { @api.overviews(@cluster, Health.new.max_age).first['members'] }
          rows.select { |row| row['role'] && row['writer'] == 'candidate' }
              .min_by { |row| row.values_at('run_obstacle', 'planned').compact.size }&.fetch('certname')
        end
      end
    end
  end
end
