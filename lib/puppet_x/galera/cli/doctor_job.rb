# frozen_string_literal: true

require_relative '../doctor/cluster_checks'
require_relative 'cluster_job'

module PuppetX
  module Galera
    module Cli
      # Gets the results of Doctor::MemberChecks from all database servers, or the reason why one has none.
      class DoctorJob
        AGAIN = "then run 'puppet galera doctor' again"
        ARBITRATOR = 'Galera::Arbitrator['

        def initialize(api, overview)
          @job = ClusterJob.new(api, overview['cluster'], 'doctor', {})
          @rows = overview['members'].select { |row| row['role'] && !row['resource'].start_with?(ARBITRATOR) }
        end

        def preview
          word = @job.submit(apply: false)
          word.merge('said' => ["#{@job.members.join(', ')} check themselves", *word['said']],
                     'to_do_it' => 'leave out --noop')
        end

        # By certname
        def results(seconds)
          return by_member { unchecked('not asked', 'leave out --timeout 0') } if seconds.zero?

          @job.submit
          statuses = await(seconds)
          by_member do |row|
            status = statuses[row['certname']]
            status ? answer(row, status) : left_out(row)
          end
        rescue Puppet::Error => e
          raise unless e.cause.is_a?(Plan::Operator::NotTaken)

          by_member { unchecked("not asked: #{e.message}", nil) }
        end

        private

        def by_member
          @rows.to_h { |row| [row['certname'], yield(row)] }
        end

        def await(seconds)
          disabled = @rows.select { |row| row['agent'] == 'disabled' }.map { |row| row['certname'] }
          last = {}
          @job.follow(seconds) do |statuses|
            last = statuses
            statuses.all? { |name, status| %w[done failed].include?(status['state']) || disabled.include?(name) }
          end
          last
        end

        def answer(row, status)
          case status['state']
          when 'done' then status['result']
          when 'failed' then unchecked("the checks failed: #{status['error']}", "remove the cause, #{AGAIN}")
          when 'running' then unchecked('the checks have not finished', 'raise --timeout')
          else unchecked('no agent run has started the checks', row['run_obstacle'] || 'raise --timeout')
          end
        end

        def left_out(row)
          if !Doctor::ClusterChecks.reporting?(row)
            unchecked('no watcher reports', "check the machine and galera-watch, #{AGAIN}")
          elsif row['health'] == 'healthy' && row['planned'] != 'maintenance'
            unchecked('its last report is out of date', "run 'puppet agent -t' there, #{AGAIN}")
          else
            unchecked('is in maintenance, or not known to be healthy', "bring it back into service, #{AGAIN}")
          end
        end

        def unchecked(text, fix)
          { 'unchecked' => [{ 'check' => 'member', 'text' => text, 'next' => fix }] }
        end
      end
    end
  end
end
