# frozen_string_literal: true

module PuppetX
  module Galera
    module Doctor
      # What the orchestrator's answers show: all that the status reports, and precautions that are missing.
      class ClusterChecks
        CHECKS = %w[health notices agents backup standby].freeze

        # A member stays 'watched' after its machine has gone silent.
        def self.reporting?(row)
          row['watched'] && !row['run_obstacle'].to_s.start_with?('it does not report')
        end

        # Both as in docs/orchestrator.openapi.yaml
        def initialize(overview, orchestrators)
          @overview = overview
          @orchestrators = orchestrators
        end

        def call
          unknown, problems = @overview['problems'].partition { |one| one['health'] == 'unknown' }
          waits = @overview['waits'].map { |one| entry('health', "the cluster waits for #{one['for']}", one['next']) }
          reported = waits + copied('health', problems) + copied('notices', @overview['notices'].to_a)
          { 'findings' => reported + agents + backups + standby, 'unchecked' => copied('health', unknown) + unwatched }
        end

        private

        def entry(check, text, fix, member = nil)
          { 'check' => check, 'member' => member, 'text' => text, 'next' => fix }
        end

        def copied(check, entries)
          entries.map { |one| entry(check, one['text'], one['next'], one['member']) }
        end

        def watched
          @overview['members'].select { |row| ClusterChecks.reporting?(row) }
        end

        def unwatched
          watched.empty? ? [entry('backup', 'no watcher reports the backups', 'start galera-watch on the members')] : []
        end

        # A disabled agent is among the notices.
        def agents
          watched.select { |row| row['run_obstacle'] && row['agent'] != 'disabled' }.map do |row|
            entry('agents', "would not recover by itself: #{row['run_obstacle'].split(', ').first}",
                  "remove 'noop' or 'agent_runs => false'", row['certname'])
          end
        end

        def backups
          all = @overview['backups'].to_a
          return all.filter_map { |backup| untested(backup) } if all.any? || watched.empty?

          [entry('backup', 'no member reports a backup', 'declare a galera::backup (docs/backup.md)')]
        end

        # Without binary logs there is nothing to replay, and a verification is the whole restore.
        def untested(backup)
          name, rehearsal = backup.values_at('name', 'rehearsal')
          if !backup['newest']
            entry('backup', "no backup '#{name}' is known yet", "run 'puppet galera backup #{@overview['cluster']}'")
          elsif rehearsal && !rehearsal['passed']
            entry('backup', "no rehearsed restore of '#{name}' has passed",
                  "run 'puppet galera backups #{name} --rehearse' on a member, when there are two backups with no " \
                  'restore between them')
          elsif !rehearsal && !backup['verified']
            entry('backup', "no backup '#{name}' is verified",
                  "run 'puppet galera backups #{name} --verify newest' on a member")
          end
        end

        def standby
          return [] if @orchestrators['orchestrators'].any? { |one| one['role'] == 'standby' }

          fix = @orchestrators['store'] == 'sqlite' ? 'add one' : 'start plan-orchestrator on a second host'
          [entry('standby', "no standby orchestrator runs: without #{@orchestrators['name']}, a cluster that is down " \
                            'needs an emergency start', "#{fix} (docs/standby.md)")]
        end
      end
    end
  end
end
