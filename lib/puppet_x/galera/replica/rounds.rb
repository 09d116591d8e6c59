# frozen_string_literal: true

require_relative 'follower'
require_relative 'former_member'
require_relative 'promotion'
require_relative 'seeding'

module PuppetX
  module Galera
    module Replica
      # The work of the replica's service: each round does what the state calls for.
      class Rounds
        PAUSE_SECONDS = 5
        # A seed that fails late has loaded disk and network for a long time.
        LONGEST_PAUSE = 1800
        SITES_SECONDS = 60

        def initialize(host)
          @host = host
          @feed = Feed.new(host)
          @seeding = Seeding.new(host, @feed)
          @next_survey = 0.0
        end

        # Returns the seconds until the next one.
        def call
          began = Command.monotonic
          more = work
          @host.activity.update('error' => nil, 'progress' => nil)
          more ? 0 : PAUSE_SECONDS
        rescue Puppet::Error, SystemCallError => e
          seeded = @host.activity.read['progress']
          report(e.is_a?(AdvisedError) ? e : AdvisedError.new(e.message))
          seeded ? (3 * (Command.monotonic - began.to_f)).ceil.clamp(PAUSE_SECONDS, LONGEST_PAUSE) : PAUSE_SECONDS
        end

        private

        def work
          Promotion.new(@host).resume
          return stay_open if @host['promotion']

          check_no_member
          Swap.new(@host).finish
          more = !@host['closed'] && follow(@follower ||= configure)
          if @host['paused'] || !@seeding.needed?
            survey_sites
            return more
          end

          @seeding.call
          true
        end

        def stay_open
          Opening.new(@host).configure unless @configured
          @configured = true
          false
        end

        # A promotion of this host was abandoned if the host follows again, and the first site still writes.
        def survey_sites
          return if Command.monotonic < @next_survey || @host['paused']

          @next_survey = Command.monotonic + SITES_SECONDS
          rival = @host.records.promotion&.fetch('host')
          @host.activity.update('rival' => rival)
          return unless rival == @host.config.member && Backlog.new(@host, @feed).alive?

          Backup::Sites::Takeover.new(@host.records, nil).withdraw
          @host.activity.update('rival' => nil)
        end

        def follow(follower)
          return false if !@host['state_uuid'] || @host.halted? || (@host['seed_wanted'] && !@host.database.answers?)
          return follower.step { |goal| @feed.end_of(goal, @host.due) } unless @host['paused']

          Checkpoint.new(@host).call
          false
        end

        def configure
          database = @host.database
          if database.configure(following: !@host['state_uuid'].nil?)
            Checkpoint.new(@host).call if database.answers?
            database.restart
          end
          Follower.new(@host, @feed)
        end

        def check_no_member
          return unless FormerMember.new(@host).present?

          raise AdvisedError.new('this node is still set up as a member of a cluster',
                                 "'puppet galera replica seed --yes' removes that, and moves its data aside")
        end

        def report(error)
          Puppet.err(error.message) unless @host.activity.read.dig('error', 'text') == error.text
          @host.activity.update('error' => { 'text' => error.text, 'next' => error.advice }, 'progress' => nil)
        end
      end
    end
  end
end
