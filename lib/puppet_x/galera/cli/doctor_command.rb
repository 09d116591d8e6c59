# frozen_string_literal: true

require_relative '../doctor/bundle'
require_relative '../doctor/cluster_checks'
require_relative '../doctor/member_checks'
require_relative '../doctor/report'
require_relative '../doctor/zone_check'
require_relative '../system/duration'
require_relative 'doctor_job'

module PuppetX
  module Galera
    module Cli
      # `puppet galera doctor`
      class DoctorCommand
        include OperatorErrors

        DEFAULT_TIMEOUT = '2m'
        CHECKS = (Doctor::ClusterChecks::CHECKS + Doctor::MemberChecks::CHECKS).freeze

        def initialize(options)
          @noop = options[:noop]
          @seconds = Duration.seconds('--timeout', options[:timeout] || DEFAULT_TIMEOUT)
          @ignored = options[:ignore].to_s.split(',').map(&:strip)
          @bundle = options[:bundle] && Doctor::Bundle.new(options[:bundle])
          @api = Plan::Operator.at(options[:orchestrator])
        end

        def call(cluster)
          with_puppet_errors do
            overview = overview_of(cluster)
            check_ignored(overview['checks'].keys)
            job = DoctorJob.new(@api, overview)
            @noop ? job.preview : report(cluster, job.results(@seconds))
          end
        end

        private

        def check_ignored(codes)
          name = (@ignored - CHECKS - codes).first or return
          more = ', and the codes of docs/checks.md' if codes.any?
          raise ArgumentError, "--ignore: there is no check #{name.inspect}; the checks are #{CHECKS.join(', ')}#{more}"
        end

        def overview_of(cluster)
          @api.overviews(cluster, Health.new.max_age).first
        end

        def report(cluster, results)
          overview = overview_of(cluster)
          orchestrators = @api.orchestrators
          shared = Doctor::ClusterChecks.new(overview, orchestrators).call
          shared['findings'] += Doctor::ZoneCheck.new(overview['members'], results).findings
          all = { nil => shared }.merge(results)
          @bundle&.write(Doctor::Report.of(all, [], overview.slice('checks')), results,
                         overview: overview, orchestrators: orchestrators, timeline: @api.timeline(cluster))
          { 'cluster' => cluster, 'bundle' => @bundle&.path }.merge(Doctor::Report.of(all, @ignored, overview))
        end
      end
    end
  end
end
