# frozen_string_literal: true

require 'timeout'
require_relative '../../plan/shared/table'
require_relative '../system/duration'
require_relative 'terminal_status'

module PuppetX
  module Galera
    module Cli
      # `puppet galera status --nagios`: one line, and the exit code of a monitoring plugin.
      class NagiosStatus
        # The worst comes first.
        EXIT_CODES = { 'critical' => 2, 'warning' => 1, 'unknown' => 3, 'ok' => 0 }.freeze
        # For entries without a severity, as a member's stored state has them
        BY_HEALTH = { 'failed' => 'critical', 'down' => 'critical', 'blocked' => 'critical', 'degraded' => 'warning',
                      'unknown' => 'unknown' }.freeze

        # With Puppet's start, less than the ten seconds that NRPE waits
        SECONDS = 6

        # Not a StandardError, which Puppet's HTTP client would turn into a failed request that is tried again
        class Overdue < Exception; end # rubocop:disable Lint/InheritException

        # The block returns the status.
        def self.within(timeout, &status)
          seconds = timeout ? Duration.seconds('--timeout', timeout) : SECONDS
          of(Timeout.timeout(seconds, Overdue, &status))
        rescue Overdue
          new('unknown', "no answer within #{seconds} s")
        end

        # +status+: of ClusterStatus. The line has the clusters that are in the worst state.
        def self.of(status)
          groups = status['clusters'].group_by { |cluster| state_of(cluster) }
          worst = (EXIT_CODES.keys & groups.keys).first
          return new('unknown', status['note'] || 'no clusters are known') unless worst

          new(worst, groups[worst].map { |one| "#{one['cluster']}: #{summary(one, worst)}" }.join('; '))
        end

        def self.state_of(cluster)
          rated = cluster['health'] == 'degraded' && cluster['problems'].all? { |one| one['severity'] }
          states = [TerminalStatus.new(cluster).severity, (BY_HEALTH[cluster['health']] unless rated)]
          (EXIT_CODES.keys & states).first || 'ok'
        end

        def self.summary(cluster, state)
          first, *others = TerminalStatus.new(cluster).causes
          return cluster['health'] if state == 'ok' || !first

          others.empty? ? first : "#{first} (and #{others.size} more)"
        end
        private_class_method :state_of, :summary

        def initialize(state, text)
          @state = state
          @text = text
        end

        def exit_code
          EXIT_CODES.fetch(@state)
        end

        # Nagios takes what follows a bar for performance data.
        def to_s
          "#{@state.upcase}: #{Plan::Table.printable(@text).tr('|', '/')}"
        end
      end
    end
  end
end
