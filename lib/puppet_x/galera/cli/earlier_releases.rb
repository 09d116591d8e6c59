# frozen_string_literal: true

require_relative '../../plan/operator'

module PuppetX
  module Galera
    module Cli
      # Adds the fields that an earlier orchestrator does not send, from the sentences of that release. No other
      # command code may read the orchestrator's sentences.
      module EarlierReleases
        NO_CODE = { 'code' => 'other', 'severity' => 'info' }.freeze
        NO_WATCHER = /\Ais not known to serve clients: (no watcher reports|its watcher is of an earlier)/.freeze
        COMMAND = /\A(?!The )(?<by>.+?) sent (?<input>(?:\w+::)?\w+)(?: (?<value>.*?))?(?:: (?<answers>.*))?\z/m.freeze
        JOB_SUMMARY = /\A(\w+|preview of a restore)(: |\z)/.freeze

        def self.overview(given)
          waits = given['waits'].to_a.map { |wait| { 'code' => 'blocked', 'severity' => 'critical' }.merge(wait) }
          notices = given['notices'].to_a + given['members'].filter_map { |member| agent_notice(member) }
          { 'accepted' => [], 'acceptances' => [], 'checks' => {} }.merge(
            given, { 'members' => given['members'].map { |member| row(member) }, 'waits' => waits,
                     'problems' => given['problems'].to_a.map { |one| entry(one) },
                     'notices' => notices.map { |one| entry(one) } }
          )
        end

        # Of a member
        def self.row(given)
          { 'reporting' => !given['run_obstacle'].to_s.start_with?('it does not report'),
            'unavailable' => given['health'] != 'healthy',
            'announcement_due' => given['run'].to_s.include?('what its server offers has changed') }.merge(given)
        end

        # Before 0.4.0, the orchestrator does not say why no agent run starts by itself.
        def self.run_obstacle(member)
          return member['run_obstacle'] if member.key?('run_obstacle')
          return "its agent is disabled, run 'puppet agent --enable' there" if member['agent'] == 'disabled'

          "it has no watcher, run 'puppet agent -t' there" unless member['watched']
        end

        # Before 0.4.0, the plan would accept a bootstrap of a cluster that serves.
        def self.check_bootstrap(overview)
          old = overview['members'].select { |one| !one.key?('run_obstacle') && one['watched'] && one['role'] }
          names = old.filter_map { |one| one['certname'] if one['state'].to_s.start_with?('Primary/') }
          return if names.empty?

          text = "the cluster is running on #{names.join(', ')}. To start it from the data of one member, first stop " \
                 "the database server on all members ('systemctl stop mariadb')"
          raise Plan::Operator::NotTaken.new(Plan::Table.printable(text), 'refused', nil)
        end

        # Of the timeline. A current orchestrator still has the entries that an earlier one has stored.
        def self.event(given)
          text = given['text']
          return given if given['topic']
          return given.merge(command(text) || change(text)) unless given['member']

          text.start_with?('is asked to run') ? given.merge('topic' => 'run') : given
        end

        def self.entry(given)
          known = NO_WATCHER.match?(given['text']) ? { 'code' => 'no_watcher', 'severity' => 'warning' } : NO_CODE
          known.merge(given)
        end

        def self.agent_notice(member)
          obstacle = member['run_obstacle'].to_s[/\Aits (agent runs are|watcher has) [^,]*/]
          return if member.key?('reporting') || obstacle.nil?

          code, severity = obstacle.include?('noop') ? %w[agent_noop warning] : %w[agent_runs_off info]
          { 'code' => code, 'severity' => severity, 'member' => member['certname'],
            'text' => "would not recover by itself: #{obstacle}", 'next' => "remove 'noop' or 'agent_runs => false'" }
        end

        def self.command(text)
          found = COMMAND.match(text) or return
          answers = found[:answers].to_s.split('; ')
          summary = answers[1] if found[:input].to_s.end_with?('job_requests') && JOB_SUMMARY.match?(answers[1])
          { 'topic' => 'command', 'by' => found[:by], 'input' => found[:input], 'value' => found[:value],
            'answers' => answers, 'summary' => summary }
        end

        def self.change(text)
          return { 'topic' => 'health', 'value' => 'unknown' } if text == 'The cluster is unknown'

          state = text[/\AThe state of the cluster is '(\w+)'\z/, 1]
          state ? { 'topic' => 'state', 'value' => state } : {}
        end
        private_class_method :entry, :agent_notice, :command, :change
      end
    end
  end
end
