# frozen_string_literal: true

require 'json'
require_relative '../mariadb/unit'
require_relative '../system/command'
require_relative '../mariadb/datadir'

module PuppetX
  module Galera
    # The first start of a cluster, seen from its end. Galera writes a state UUID before mariadbd has read all of its
    # settings, so a start that fails over a misspelt one leaves data that looks like a cluster's. Whether a cluster was
    # born is known from systemd instead: mariadbd reports that it is ready before it answers any client. Where that
    # never happened no write was ever acknowledged, and what Galera left can go.
    class FirstStart
      # When the unit last began to start, and when it last became ready, in microseconds of this boot.
      BEGAN = 'InactiveExitTimestampMonotonic'
      READY = 'ActiveEnterTimestampMonotonic'

      def self.now
        Process.clock_gettime(Process::CLOCK_MONOTONIC, :microsecond)
      end

      # +since+: a time of this boot (FirstStart.now) before the start.
      def initialize(unit_name, datadir:, since:)
        @unit_name = unit_name
        @datadir = datadir
        @since = since
      end

      # Did the server never become ready? False also when that is not known: systemd may have forgotten the start.
      def served_nobody?
        times = timestamps
        return false unless times && times[BEGAN] >= @since

        times[READY] < @since
      end

      # No server may run meanwhile.
      def clear
        @datadir.leave_history
      end

      private

      def timestamps
        result = Unit.new(@unit_name).show([BEGAN, READY])
        return unless result.ok?

        times = result.out.scan(/^(\w+)=(\d+)$/).to_h.transform_values(&:to_i)
        times if times.keys.sort == [READY, BEGAN].sort
      end
    end
  end
end
