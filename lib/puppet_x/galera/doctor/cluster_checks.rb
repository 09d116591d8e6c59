# frozen_string_literal: true

module PuppetX
  module Galera
    module Doctor
      # What the orchestrator's answers show: all that the status reports, and precautions that are missing.
      class ClusterChecks
        # The groups of codes that --ignore takes
        CHECKS = %w[health notices agents backup standby].freeze
        GROUPS = { 'agent_noop' => 'agents', 'agent_runs_off' => 'agents', 'no_backup' => 'backup',
                   'backup_untested' => 'backup', 'standby' => 'standby' }.freeze

        # A member stays 'watched' after its machine has gone silent.
        def self.reporting?(row)
          row['watched'] && row['reporting']
        end

        # Both as in docs/orchestrator.openapi.yaml
        def initialize(overview, orchestrators)
          @overview = overview
          @orchestrators = orchestrators
        end

        def call
          unknown, problems = @overview['problems'].partition { |one| one['health'] == 'unknown' }
          waits = @overview['waits'].map { |one| one.merge('text' => "the cluster waits for #{one['for']}") }
          reported = copied('health', waits + problems) + copied('notices', @overview['notices'].to_a)
          { 'findings' => reported + backups + standby, 'unchecked' => copied('health', unknown) + unwatched }
        end

        private

        def entry(code, text, fix)
          { 'check' => GROUPS[code], 'code' => code, 'member' => nil, 'text' => text, 'next' => fix }
        end

        def copied(group, entries)
          entries.map do |one|
            { 'check' => GROUPS.fetch(one['code'], group), **one.slice('code', 'severity', 'member', 'text', 'next') }
          end
        end

        def watched
          @overview['members'].select { |row| ClusterChecks.reporting?(row) }
        end

        def unwatched
          return [] if watched.any?

          [entry('no_backup', 'no watcher reports the backups', 'start galera-watch on the members')]
        end

        def backups
          all = @overview['backups'].to_a
          return all.filter_map { |backup| untested(backup) } if all.any? || watched.empty?

          [entry('no_backup', 'no member reports a backup', 'declare a galera::backup (docs/backup.md)')]
        end

        # Without binary logs there is nothing to replay, and a verification is the whole restore.
        def untested(backup)
          name, rehearsal = backup.values_at('name', 'rehearsal')
          if !backup['newest']
            entry('no_backup', "no backup '#{name}' is known yet",
                  "run 'puppet galera backup #{@overview['cluster']}'")
          elsif rehearsal && !rehearsal['passed']
            entry('backup_untested', "no rehearsed restore of '#{name}' has passed",
                  "run 'puppet galera backups #{name} --rehearse' on a member, when there are two backups with no " \
                  'restore between them')
          elsif !rehearsal && !backup['verified']
            entry('backup_untested', "no backup '#{name}' is verified",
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
