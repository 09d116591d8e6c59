# frozen_string_literal: true

require_relative '../../plan/cli/noop_actions'
require_relative '../backup/logs/request'
require_relative '../replica/acceptance'
require_relative '../replica/drill'
require_relative '../replica/former_member'
require_relative '../replica/promotion'
require_relative '../replica/status'
require_relative '../replica/swap'
require_relative 'undo_promotion'

module PuppetX
  module Galera
    module Cli
      # Reads the command lines of `puppet galera replica` and `promote`, and runs the command.
      class ReplicaCommands
        VERBS = %w[status pause resume advance seed check accept drill end-drill].freeze

        def self.text(result)
          lines = result['said'] || status_lines(result)
          lines += ["#{Plan::NoopActions::UNCHANGED}; to do it: #{result['to_do_it']}"] if result['to_do_it']
          lines.map { |line| Plan::Table.printable(line) }.join("\n")
        end

        def self.status_lines(status)
          delay = " in addition to its delay of #{status['delay']} s" if status['delay'].positive?
          lag = ", with a lag of #{status['lag']} s#{delay}" if status['lag']
          ["replica of #{status['cluster']}: #{status.values_at('state', 'progress', 'health').compact.join(', ')}",
           *("position #{status['position']} of #{status['time']}#{lag}" if status['position']),
           *status['problems'].flat_map do |one|
             ["#{one['severity']} [#{one['code']}] #{one['text']}", "  next: #{one['next']}"]
           end]
        end
        private_class_method :status_lines

        def initialize(options, host = nil)
          @options = options
          @host = host
        end

        def replica(verb)
          raise ArgumentError, "give one of #{VERBS.join(', ')}, not #{verb.inspect}" unless VERBS.include?(verb)
          if (verb == 'advance') == @options.slice(:until, :until_seqno).empty?
            raise ArgumentError, "'advance' needs --until or --until-seqno, and the others take neither"
          end
          return Replica::Status.new(host).to_h if verb == 'status'

          check_allowed(verb)
          send(verb.tr('-', '_'))
        end

        def promote
          return undo if @options[:undo]

          force = @options[:force] == true
          return preview(*Replica::Promotion.new(host, force: force).preview) unless @options[:yes]

          change { Replica::Promotion.new(host, force: force).call }
        end

        private

        def host
          @host ||= Replica::Host.load
        end

        def check_allowed(verb)
          raise AdvisedError, 'this server was promoted, and no longer follows' if host.promoted?
          return if %w[check end-drill].include?(verb)
          raise AdvisedError.new('a drill is under way', Replica::Status::END_DRILL) if host.drill?
          return unless %w[accept advance drill].include?(verb) && (host['closed'] || !host['state_uuid'])

          raise AdvisedError.new('the replica has no data yet', 'wait for its seed')
        end

        def undo
          said = UndoPromotion.new(@options).call(apply: @options[:yes] == true)
          @options[:yes] ? done(said) : preview(*said)
        end

        def drill
          @options[:yes] ? change { Replica::Drill.new(host).start } : preview(*Replica::Drill.new(host).preview_start)
        end

        def end_drill
          @options[:yes] ? change { Replica::Drill.new(host).finish } : preview(*Replica::Drill.new(host).preview_end)
        end

        def accept
          acceptance = Replica::Acceptance.new(host)
          @options[:yes] ? change { acceptance.call } : preview(*acceptance.preview)
        end

        # It needs no confirmation, because it is a race against the delay.
        def pause
          return preview('the replica stops applying', to_do_it: 'leave out --noop') if @options[:noop]

          change do
            host.state.update('paused' => true)
            Replica::Checkpoint.new(host).call if host['state_uuid'] && host.database.answers?
            [paused_at]
          end
        end

        def resume
          ask_service('the replica follows again, and applies all that is older than its delay', { 'paused' => nil })
        end

        def seed
          backup = host.due ? 'the newest backup that is as old as its delay' : 'the newest backup'
          former = Replica::FormerMember.new(host).tap(&:check_stopped)
          effect = "#{"a member's services, settings and state are removed from this node; " if former.present?}" \
                   "the replica restores #{backup}, and restarts with it; the old data is kept unless the new has " \
                   'all its transactions'
          ask_service(effect, { 'seed_wanted' => true, 'paused' => nil }) { former.remove }
        end

        def check
          records = host.records
          return preview("a file is written to #{records.place}", to_do_it: 'leave out --noop') if @options[:noop]

          Backup::Sites::Deadline.new.call { records.tap(&:check_coherent).check_writable }
          done(["a promotion can write to #{records.place}", *differences.map { |text| "WARNING: #{text}" }])
        end

        def differences
          theirs = host.repository.inventory.usable.last&.release
          text = "the newest backup is of MariaDB #{theirs}, and this replica has #{feed.release}, so it cannot seed"
          [*(text if theirs && theirs != feed.release), *host.activity.read['differences']]
        end

        def ask_service(effect, fields)
          return preview(effect) unless @options[:yes]

          change do
            host.state.update(fields)
            yield if block_given?
            [effect]
          end
        end

        def advance
          to = destination
          effect = "the replica applies all up to position #{to}, stays paused there, and cannot go back"
          return preview(effect, *Replica::Backlog.new(host, feed).ddl_warnings(to)) unless @options[:yes]

          change do
            host.state.update('paused' => true)
            follower = Replica::Follower.new(host, feed)
            nil while follower.step { to }
            next [paused_at] if host['position'] == to.to_a

            raise AdvisedError.new("#{paused_at}, not at #{to}", "see 'puppet galera replica'")
          end
        end

        def destination
          request = Backup::Logs::Request.new(@options.slice(:until, :until_seqno).transform_keys(&:to_s))
          goal = host['state_uuid'] && feed.own_goal
          raise AdvisedError.new('the replica cannot follow the archive', "see 'puppet galera replica'") unless goal

          to = position_in(goal, request)
          return to if to && (to.to_a <=> host['position']) != -1

          raise AdvisedError.new('the replica has passed that position', "'puppet galera restore_copy' can go back")
        end

        # nil if it is before the goal's backup.
        def position_in(goal, request)
          time = request.time
          backup = goal.route.backup
          return if time ? time < backup.time : request.seqno < backup.seqno
          return goal.at_time(Backup::Logs::History.milliseconds(time)) if time

          goal.at_seqno(request.seqno, request.statements)
        rescue Backup::Logs::Goal::Unreachable => e
          raise AdvisedError.new(e.text, "'puppet galera statements' shows the positions")
        end

        def paused_at
          "the replica is paused at position #{Replica::Status.new(host).to_h['position'] || 'none'}"
        end

        def feed
          @feed ||= Replica::Feed.new(host)
        end

        def preview(*said, to_do_it: 'add --yes')
          { 'done' => false, 'said' => said, 'to_do_it' => to_do_it }
        end

        def done(said)
          { 'done' => true, 'said' => said, 'to_do_it' => nil }
        end

        def change
          Replica::Lock.take do
            Replica::Swap.new(host).finish
            Replica::Closing.new(host).finish
            done(yield)
          end
        end
      end
    end
  end
end
