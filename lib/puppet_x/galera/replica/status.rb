# frozen_string_literal: true

require 'time'
require_relative '../backup/logs/route'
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
                       'replica_paused' => 'warning', 'data_kept' => 'warning', 'logs_incomplete' => 'warning' }.freeze
        SEEDS_AGAIN = 'the replica seeds again as soon as a backup allows it'
        SEED = "after the next backup, run 'puppet galera replica seed'"
        RESUME = "'puppet galera replica advance' goes up to a position; when you have what you need, run 'resume'"

        def initialize(host)
          @host = host
          @state = host.state.read
          @activity = host.activity.read
        end

        def to_h
          problems = [*of_services, *(@state['promotion'] ? of_promotion : [*of_data, *of_lag]), *of_copies].compact
          serves = (problems.map { |one| one['code'] } & %w[server_down data_in_doubt not_seeded]).empty?
          { 'cluster' => @host.config.cluster, 'state' => phase, 'health' => problems.empty? ? 'healthy' : 'degraded',
            'serves' => serves, 'fresh' => serves && !late?, 'state_uuid' => @state['state_uuid'],
            'position' => position&.to_s, 'time' => time&.iso8601, 'lag' => lag,
            'delay' => @host.setting('delay'), 'progress' => @activity['progress'], 'problems' => problems }
        end

        private

        def phase
          return 'promoted' if @state['promotion']
          return 'paused' if @state['paused']

          @state['state_uuid'] && !@state['doubt'] && !@activity['progress'] ? 'following' : 'seeding'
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

        def late?
          lag.to_i > @host.setting('max_lag')
        end

        def of_services
          error = @activity['error']
          down = @state['state_uuid'] && !@host.database.answers?
          runs = Lock.held?('service')
          [(problem('service_down', 'galera-replica is not running', journal('galera-replica')) unless runs),
           (problem('server_down', 'the database server does not answer', journal(@host.config.service)) if down),
           (problem('round_failed', error['text'], error['next'] || journal('galera-replica')) if error)]
        end

        def of_promotion
          return [] unless File.exist?(Host::UNANNOUNCED)

          [problem('promotion_unannounced', 'the repository has no record of the promotion, so the old site can start',
                   'keep that site off, and give this node write access to the repository')]
        end

        def of_data
          return [problem('not_seeded', 'the replica has no data yet', 'wait for its seed')] unless @state['state_uuid']

          doubt = @state.dig('doubt', 'text') || (Host::INTERRUPTED if @host.interrupted?)
          obstacle = @host.lasting_obstacle
          notes = @state['notes'].values.flatten.uniq
          [(problem('data_in_doubt', "the data may be wrong: #{doubt}", SEEDS_AGAIN) if doubt),
           (problem('cannot_follow', obstacle['text'], SEEDS_AGAIN) if obstacle),
           *notes.map { |note| problem('logs_incomplete', note, SEED) }]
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
