# frozen_string_literal: true

require_relative '../../plan/shared/table'

module PuppetX
  module Galera
    # Follows a cluster's overview for a command that waits, and prints each change of a member.
    class Progress
      POLL_MS = 5000
      NEEDS_NOTHING = %w[healthy maintenance stopped].freeze

      # +api+: an Operator. +out+: where progress goes. +quiet+: print nothing of members that stay healthy.
      def initialize(api, cluster, out:, quiet: false)
        @api = api
        @cluster = cluster
        @out = out
        @quiet = quiet
        @shown = {}
      end

      # Yields each new overview until the block returns true or +seconds+ have passed, and returns the last one.
      def follow(seconds)
        deadline = now + seconds
        revision = nil
        loop do
          revision, overview = @api.news(@cluster, revision, ((deadline - now) * 1000).ceil.clamp(0, POLL_MS))
          overview['members'].each { |member| show(member) }
          return overview if yield(overview) || now >= deadline
        end
      end

      def say(text)
        @out.puts(Plan::Table.printable(text))
      end

      private

      def now
        Process.clock_gettime(Process::CLOCK_MONOTONIC)
      end

      def show(member)
        name, state = member.values_at('certname', 'state')
        text = "#{name}: #{state || 'the state of its database server is unknown'}#{hint(member)}"
        @shown[name] ||= text if @quiet && member['health'] == 'healthy' && hint(member).empty?
        say(text) unless @shown[name] == text
        @shown[name] = text
      end

      # Why no agent run starts there by itself
      def hint(member)
        obstacle = member['run_obstacle'] if needs_run?(member)
        obstacle ? "; #{obstacle}" : ''
      end

      # Only a member with a watcher is asked for a `run`, and in a rolling restart only when it is next.
      def needs_run?(member)
        return member['pause'] != 'confirmed' || member['run'] if member['pause']
        return true if member['run'] || !NEEDS_NOTHING.include?(member['health'])

        member['planned'] && member['state'] != member['health']
      end
    end
  end
end
