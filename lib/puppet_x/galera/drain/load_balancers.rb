# frozen_string_literal: true

require 'json'
require_relative '../system/command'

module PuppetX
  module Galera
    module Drain
      # The load balancers that check this member's health port, as galera-watch records them
      # (native/watch/health/check_log.h). Without a watcher or health checks there are none.
      class LoadBalancers
        FILE = '/run/galera-watch/health-checks.json'
        # Load balancers usually act after two or three equal answers. Several checks may come from one address, so the
        # answers must also span some time.
        ANSWERS = 3
        SPAN_MS = 2900
        # Checks that are further apart are those of a monitoring system, or of a person.
        MAX_INTERVAL_MS = 15_000
        SLACK_MS = 1000

        def initialize(file = FILE)
          @file = file
        end

        # The addresses of those that may not have acted on this answer yet
        def unaware(available:)
          now = Command.monotonic * 1000
          read.select { |peer| checking?(peer, now) && !aware?(peer, available) }.map { |peer| peer['address'] }
        end

        private

        def checking?(peer, now)
          interval = peer['interval_ms']
          interval.between?(1, MAX_INTERVAL_MS) && now <= peer['last_ms'] + (2 * interval) + SLACK_MS
        end

        def aware?(peer, available)
          peer['available'] == available && peer['answers'] >= ANSWERS && peer['last_ms'] - peer['since_ms'] >= SPAN_MS
        end

        def read
          JSON.parse(File.read(@file))
        rescue Errno::ENOENT
          []
        end
      end
    end
  end
end
