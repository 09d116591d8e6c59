# frozen_string_literal: true

require_relative '../../plan/cli/noop_actions'
require_relative '../member/member_state'
require_relative 'line'
require_relative 'member'
require_relative 'plan'
require_relative 'record'
require_relative '../system/duration'

module PuppetX
  module Galera
    module Emergency
      # `puppet galera emergency_start` and `emergency_join`: checks the server, asks the plan, and does what it says.
      # Each method returns
      #
      #   {'member' => 'db1', 'done' => false, 'health' => 'blocked', 'said' => ['…'], 'refusal' => nil,
      #    'members' => [{'member' => 'db1', 'position' => '…:9', 'note' => '…'}], 'risks' => {'missing:db3' => '…'},
      #    'line' => nil, 'to_do_it' => '…'}
      class Command
        EFFECTS = {
          prepare: 'stops its database server unless that is Primary, keeps it stopped, and prints its line',
          preview: "starts the cluster, once it is prepared with 'puppet galera emergency_start --prepare'",
          join: 'stops its database server unless that is Primary, compares its data with the line, and joins'
        }.freeze

        # +options+: those of the command line.
        def self.run(task, lines, options)
          parsed = Line.parse_all(lines.map(&:b).join(' '))
          watch = Duration.seconds('--timeout', options[:timeout] || '30m')
          raise ArgumentError, '--timeout must be between 1s and 1h' unless watch.between?(1, 3600)

          progress = ->(text) { $stderr.write("#{text}\n") }
          Member.exclusively(progress) do |member|
            command = new(member, parsed, accepted: options[:accept].to_s.split(','), watch: watch, progress: progress)
            options[:noop] ? command.dry_run(task) : command.public_send(task)
          end
        end

        def initialize(member, lines, accepted:, watch:, progress:)
          state = MemberState.new
          @member = member
          @lines = lines
          @accepted = accepted
          @watch = watch
          @progress = progress
          @plan = Plan.new(state)
          @record = Record.new(state)
        end

        def prepare
          verdict = ask('prepare')
          return refused(verdict) if verdict['refusal']
          return running('is Primary', verdict) unless verdict['before']

          @record.write(verdict['before'])
          result(verdict, 'done' => true, 'line' => Line.dump(verdict['line']),
                          'said' => ["#{@member.name} is stopped, and stays stopped until the cluster runs.",
                                     "Give the lines of all members to 'puppet galera emergency_start':"])
        end

        def preview
          verdict = ask('start')
          verdict['refusal'] ? refused(verdict) : unconfirmed(verdict, '--yes')
        end

        def start
          verdict = ask('start')
          return refused(verdict) if verdict['refusal']
          return unconfirmed(verdict, '--yes').merge('health' => 'blocked') unless accepted?(verdict)

          tried = false
          outcome = @member.bootstrap(verdict['bootstrap'], boot_id: @seen['boot_id'], watch: @watch) do
            begin_work(verdict, 'starting the cluster')
            tried = true
          end
          tried ? conclude(verdict, outcome, 'has started the cluster') : refused(verdict, advice_on(outcome['reason']))
        rescue Member::NotStarted
          @record.write(verdict['unstarted'])
          raise
        end

        def join
          verdict = ask('join')
          return refused(verdict) if verdict['refusal']
          return unconfirmed(verdict).merge('health' => 'blocked') unless accepted?(verdict)

          attributes = verdict['join'].merge('members' => 2)
          outcome = @member.join(attributes, watch: @watch) { begin_work(verdict, 'joining the cluster') }
          return refused(verdict, outcome['reason']) if declined?(verdict, outcome)

          @record.write(verdict['after']) if outcome['synced']
          @record.write(verdict['pending']) if outcome['started'] && !outcome['synced']
          conclude(verdict, outcome, 'is in the cluster')
        end

        # A check of the server may run crash recovery, so the plan is only asked about one that is held already.
        def dry_run(task)
          said = ["#{@member.name} #{EFFECTS.fetch(task)}.", PuppetX::Plan::NoopActions::UNCHANGED]
          return result({}, 'said' => said) if task == :prepare || !@member.held?

          @seen = @member.observe(noop: true)
          verdict = verdict_on(task == :join ? 'join' : 'start', false)
          return refused(verdict) if verdict['refusal']

          task == :join ? result(verdict, 'said' => said) : unconfirmed(verdict, '--yes')
        end

        private

        def ask(task, hold: false)
          @progress.call('stopping the database server, and reading its position') if hold
          @seen = @member.observe(hold: hold)
          verdict = verdict_on(task, hold)
          verdict['hold'] ? ask(task, hold: true) : verdict
        end

        def verdict_on(task, stop_tried)
          @plan.verdict(@member.knowledge.merge('task' => task, 'observation' => @seen, 'lines' => @lines,
                                                'stop_tried' => stop_tried, 'start_id' => @member.start_id,
                                                'least_serial' => [Time.now.to_i, 1].max))
        end

        def accepted?(verdict)
          (verdict['risks'].keys - @accepted).empty?
        end

        # A restart that did not happen has replaced nothing, although the server is Synced.
        def declined?(verdict, outcome)
          outcome['failed'] || (verdict['join']['restart'] && !outcome['started'])
        end

        def begin_work(verdict, text)
          @record.write(verdict['before'])
          @progress.call(text)
        end

        def conclude(verdict, outcome, text)
          return unfinished(verdict, outcome) unless outcome['synced']

          @member.take_clients if @seen['drained']
          running(text, verdict.merge(ask('prepare').slice('line')))
        end

        def running(text, verdict)
          result(verdict, 'done' => true, 'line' => verdict['line'] && Line.dump(verdict['line']),
                          'said' => ["#{@member.name} #{text}. Restart an arbitrator with 'systemctl restart garb'.",
                                     "On each other member, give this line to 'puppet galera emergency_join':"])
        end

        def unfinished(verdict, outcome)
          result(verdict, 'done' => true, 'health' => 'unfinished',
                          'said' => ["#{@member.name} is not Synced yet, and goes on: #{outcome['reason']}.",
                                     "To finish, run 'puppet galera emergency_join' here when it is Synced, with a " \
                                     "line from 'puppet galera emergency_start --prepare'."])
        end

        def unconfirmed(verdict, *flags)
          flags += ['--accept', verdict['risks'].keys.join(',')] unless verdict['risks'].empty?
          result(verdict, 'said' => ['Nothing was started.'],
                          'to_do_it' => "run the same command with #{flags.join(' ')}")
        end

        def refused(verdict, reason = verdict['refusal'])
          result(verdict, 'health' => 'blocked', 'refusal' => reason, 'risks' => {})
        end

        # The advice of galera_bootstrap is for a cluster that has its orchestrator.
        def advice_on(reason)
          return "#{reason}. Run 'puppet galera emergency_start --prepare' there" if reason.end_with?('already running')

          reason.sub(/ or, if its machine is gone for good.*/,
                     ', or give its name an unused address of your network in /etc/hosts')
        end

        def result(verdict, fields)
          { 'member' => @member.name, 'done' => false, 'health' => 'healthy', 'said' => [], 'refusal' => nil,
            'members' => verdict['members'] || [], 'risks' => verdict['risks'] || {}, 'line' => nil,
            'to_do_it' => nil }.merge(fields)
        end
      end
    end
  end
end
