# frozen_string_literal: true

require_relative '../system/command'

module PuppetX
  module Galera
    # Whether this member serves an ordinary client over the network. The probe is the watcher's own
    # (native/watch/sql/client_probe.h), so agent runs, status and health port judge alike.
    class ClientProbe
      PROGRAM = '/usr/local/sbin/galera-watch'
      MARKER = '/var/lib/galera-watch/probe-succeeded'
      TIMEOUT = 15
      VERDICTS = %w[served refused unknown].freeze

      # +pid+: of the database server. The verdict is 'unknown' if the program is missing or has no probe yet.
      def self.run(pid, program: PROGRAM)
        result = Command.run(program, '--probe', pid.to_s, timeout: TIMEOUT, env: { 'HOME' => '/root' })
        verdict, _, reason = result.out.strip.partition(': ')
        return new(verdict, reason) if VERDICTS.include?(verdict)

        new('unknown', "cannot run the probe: #{result.complaint.lines.first&.strip}")
      end

      def self.ever_served?
        File.exist?(MARKER)
      end

      attr_reader :verdict, :reason

      def initialize(verdict, reason)
        @verdict = verdict
        @reason = reason
      end

      def served?
        verdict == 'served'
      end

      def refused?
        verdict == 'refused'
      end
    end
  end
end
