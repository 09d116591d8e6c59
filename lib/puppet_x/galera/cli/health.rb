# frozen_string_literal: true

module PuppetX
  module Galera
    # The healths of clusters, which the orchestrator judges, and how long the report of an agent run counts.
    class Health
      # The worst first.
      ALL = %w[failed down blocked degraded stopped unknown maintenance healthy].freeze
      # From the beginning of an agent run until the member speaks.
      RUN_SECONDS = 600
      UNITS = { 'days' => 86_400, 'h' => 3600, 'min' => 60 }.freeze

      # Of several clusters; nothing is known of none.
      def self.worst(healths)
        ALL.find { |one| healths.include?(one) } || 'unknown'
      end

      # Whether a command that starts the members has nothing left to wait for.
      def self.settled?(overview)
        return true if %w[healthy maintenance].include?(overview['health'])

        problems = overview.fetch('problems', []).reject { |one| one['health'] == 'maintenance' }
        %w[degraded unknown].include?(overview['health']) && problems.any? && problems.all? { |one| one['persistent'] }
      end

      # A number of seconds for people.
      def self.span(seconds)
        seconds = [seconds, 0].max
        unit, length = UNITS.find { |_, one| seconds >= 2 * one }
        unit ? "#{(seconds / length).floor} #{unit}" : "#{seconds.floor} s"
      end

      # How long the last run of an agent counts, in seconds.
      attr_reader :max_age

      # +max_age+: by default agent runs are as far apart as this node's.
      def initialize(max_age = nil, now: Time.now)
        @max_age = max_age || (Puppet[:runinterval] + (Puppet[:splay] ? Puppet[:splaylimit] : 0) + RUN_SECONDS)
        @now = now
      end

      # Of a process that has no database server to check, by the time of its last run
      def problems_of_run(name, time)
        return [] if @now - time <= @max_age

        [{ 'health' => 'unknown', 'text' => "#{name} last ran its agent #{self.class.span(@now - time)} ago",
           'next' => "run 'puppet agent -t'" }]
      end
    end
  end
end
