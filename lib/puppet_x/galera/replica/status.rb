# frozen_string_literal: true

require 'time'
require_relative '../backup/logs/route'
require_relative '../backup/sites/takeover'
require_relative 'host'
require_relative 'lock'

module PuppetX
  module Galera
    module Replica
      # The replica's state and problems at one moment. It never waits for the repository.
      class Status
        # docs/second-site.md explains them.
        SEVERITIES = { 'service_down' => 'critical', 'server_down' => 'critical', 'data_in_doubt' => 'critical',
                       'promotion_unannounced' => 'critical', 'not_seeded' => 'warning', 'round_failed' => 'warning',
                       'cannot_follow' => 'warning', 'replica_behind' => 'warning', 'source_silent' => 'warning',
                       'replica_paused' => 'warning', 'data_kept' => 'warning', 'logs_incomplete' => 'warning',
                       'changed_locally' => 'warning', 'settings_differ' => 'warning', 'in_drill' => 'warning',
                       'other_promoted' => 'warning' }.freeze
        NOT_SERVING = %w[server_down data_in_doubt not_seeded in_drill].freeze
        NOT_READY = [*NOT_SERVING, 'service_down', 'round_failed', 'cannot_follow', 'replica_behind', 'replica_paused',
                     'source_silent', 'other_promoted'].freeze
        ACCEPT = "if it does not matter, run 'puppet galera replica accept'"
        SEEDS_AGAIN = 'the replica seeds again as soon as a backup allows it'
        SEED = "after the next backup, run 'puppet galera replica seed'; #{ACCEPT}"
        END_DRILL = "run 'puppet galera replica end-drill'"
        RESUME = "'puppet galera replica advance' goes up to a position; when you have what you need, run 'resume'"

        def initialize(host)
          @host = host
          @state = host.state.read
          @activity = host.activity.read
        end

        def to_h
          problems = [*of_services, *(@state['promotion'] ? of_promotion : [*of_data, *of_lag]), *of_copies].compact
          serves, ready = [NOT_SERVING, NOT_READY].map { |codes| problems.none? { |one| codes.include?(one['code']) } }
          { 'cluster' => @host.config.cluster, 'state' => phase, 'health' => problems.empty? ? 'healthy' : 'degraded',
            'serves' => serves, 'fresh' => serves && !late?, 'state_uuid' => @state['state_uuid'],
            'position' => position&.to_s, 'time' => time&.iso8601, 'lag' => lag,
            'ready' => ready && phase == 'following',
            'delay' => @host.setting('delay'), 'progress' => @activity['progress'], 'problems' => problems }
        end

        private

        def phase
          return 'drill' if @state.dig('promotion', 'drill')
          return 'promoted' if @state['promotion']
          return 'paused' if @state['paused']

          @state['state_uuid'] && !@host.halted? && !@activity['progress'] ? 'following' : 'seeding'
        end

        def position
          @state['position']&.then { |seqno, statements| Backup::Logs::Position.new(seqno, statements) }
        end

        def time
          Time.at(@state['time'] / 1000).utc if @state['time']
        end

        # The age of the last applied transaction, beyond the delay
        def lag
          [Time.now.to_i - time.to_i - @host.setting('delay'), 0].max if time && !@state['promotion']
        end

        def seeded?
          @state['state_uuid'] && !@state['closed']
        end

        def late?
          lag.to_i > @host.setting('max_lag')
        end

        def of_services
          error = @activity['error']
          down = seeded? && !@host.database.answers?
          runs = Lock.held?('service')
          repair = "#{journal(@host.config.service)}; if its data is damaged, run 'puppet galera replica seed --yes'"
          [(problem('service_down', 'galera-replica is not running', journal('galera-replica')) unless runs),
           (problem('server_down', 'the database server does not answer', repair) if down),
           (problem('round_failed', error['text'], error['next'] || journal('galera-replica')) if error)]
        end

        def of_promotion
          return [problem('in_drill', 'it is open for a drill, and does not follow', END_DRILL)] if phase == 'drill'
          return [] unless File.exist?(Host::UNANNOUNCED)

          [problem('promotion_unannounced', 'the repository has no record of the promotion, so the old site can start',
                   'keep that site off, and give this node write access to the repository')]
        end

        def of_data
          return [problem('not_seeded', 'the replica has no data yet', 'wait for its seed')] unless seeded?

          doubt = @state.dig('doubt', 'text') || (Host::INTERRUPTED if @host.interrupted?)
          obstacle = @host.lasting_obstacle
          [(problem('data_in_doubt', "the data may be wrong: #{doubt}", "#{SEEDS_AGAIN}; #{ACCEPT}") if doubt),
           (problem('cannot_follow', obstacle['text'], SEEDS_AGAIN) if obstacle),
           of_rival, *of_differences]
        end

        def of_rival
          error = Backup::Sites::Takeover.preceded_by(@activity['rival']) if @activity['rival']
          problem('other_promoted', error.text, error.advice.to_s) if error
        end

        def of_differences
          accepted = @state['accepted_notes'].to_h # of release 0.6.0
          notes = @state['notes'].flat_map { |backup, list| list - accepted[backup].to_a }.uniq
          settings = @activity['differences'].to_a - @state['accepted_settings'].to_a
          change = @activity['local_change']
          [*notes.map { |note| problem('logs_incomplete', note, SEED) },
           *settings.map { |text| problem('settings_differ', text, "set override_options or client_tls; #{ACCEPT}") },
           (problem('changed_locally', "it was changed locally, by #{change}", SEED) if change)]
        end

        def of_lag
          return [problem('replica_paused', 'it applies nothing', RESUME)] if @state['paused']
          return [] unless late?

          if @activity.values_at('logs_waiting', 'error', 'obstacle').any? || @state['doubt']
            [problem('replica_behind', "it is #{lag} s behind", 'check its other problems, its disk and its load')]
          else
            [problem('source_silent', "the replica has found nothing new in the archive since #{time&.iso8601}",
                     "check the first site, and that its galera::backup has 'replicas => true'")]
          end
        end

        def of_copies
          kept = File.directory?(@host.database.datadir) ? @host.database.workspace.old_data : []
          (kept - [@state.dig('swap', 'old')]).map do |path|
            problem('data_kept', "#{path} may have rows that exist nowhere else",
                    "look at it with 'puppet galera open_copy #{path}', and then delete it")
          end
        end

        def journal(unit)
          "see 'journalctl -u #{unit}'"
        end

        def problem(code, text, advice)
          { 'code' => code, 'severity' => SEVERITIES.fetch(code), 'text' => text, 'next' => advice }
        end
      end
    end
  end
end
