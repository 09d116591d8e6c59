# frozen_string_literal: true

require_relative 'cluster'

module Failover
  # Kills a server while it joins, which now and then costs the others their quorum with Galera alone, too.
  # The two sides take turns.
  class JoinerTrial
    include Rig::Waiting

    TURN = 5

    def initialize(_cases, options)
      @kills = options[:rounds]
      @sides = options[:control] ? [true, false] : [true]
      @after_acts = []
      @lost_rows = 0
    end

    def call
      results = @sides.to_h { |watched| [watched, []] }
      delays.each_slice(TURN) do |turn|
        @sides.reverse!.each { |watched| results[watched].concat(Cluster.form(watched: watched) { play(_1, turn) }) }
        puts results.map { |watched, outcomes| describe(watched, outcomes) }.join(' | ')
      end
      puts "watchers have acted after #{@after_acts.size} kills; #{@after_acts.grep_v(:kept).size} cost the quorum"
      worse = worse?(results, %i[lost stuck]) || worse?(results, %i[stuck])
      puts "#{worse || @lost_rows.positive? ? 'FAILED' : 'passed'}; #{@lost_rows} acknowledged rows are lost"
      !worse && @lost_rows.zero?
    end

    private

    # The seconds from the joiner's first link to the kill. They decide the outcome, so both sides get the same ones.
    # Half of them fall into the change of the view, and half into the time in which watchers begin to count the joiner.
    def delays
      Array.new(@kills) { |number| number.even? ? rand(0.3..1.5) : rand(1.5..4.0) }
    end

    # With equal risks, each loss is as likely on one side as on the other. Chance exceeds this bound once in 20 trials.
    def worse?(results, kinds)
      watched, alone = [true, false].map { |side| results.fetch(side, []).count { |one| kinds.include?(one) } }
      watched - alone > 1.645 * Math.sqrt(watched + alone)
    end

    def describe(watched, outcomes)
      "#{watched ? 'watchers' : 'Galera alone'}: #{outcomes.size} kills, #{outcomes.size - outcomes.count(:kept)} " \
        "cost the quorum, #{outcomes.count(:stuck)} until it was forced"
    end

    def play(cluster, turn)
      @cluster = cluster
      @client = cluster.client
      outcomes = turn.map do |delay|
        acts = cluster.count_acts
        kill_joiner(delay).tap { |outcome| @after_acts << outcome if cluster.count_acts > acts }
      end
      @client.stop
      cluster.keep_logs('joiner')
      cluster.force_quorum
      @lost_rows += cluster.lost_rows
      outcomes
    ensure
      @client&.stop
    end

    def kill_joiner(delay)
      *sound, joiner = @cluster.servers
      joiner.stop && sleep(Cluster::RESTART_SECONDS) if joiner.alive?
      settled = nil
      losses, = @cluster.count_views(sound) do
        connect(joiner)
        sleep delay
        joiner.stop(:KILL)
        killed = now
        settled = within(30) { settled?(sound) }
        sleep [killed + Cluster::RESTART_SECONDS - now, 0].max
      end
      return losses.zero? ? :kept : :lost if settled

      @cluster.keep_logs('joiner-stuck')
      @cluster.force_quorum
      :stuck
    end

    def connect(joiner)
      FileUtils.rm_f(joiner.data('gvwstate.dat'))
      seen = joiner.log.size
      joiner.launch
      await('the joiner to connect', every: 0.01) do
        !joiner.alive? || File.binread(joiner.path('server.log'), nil, seen).include?('connection established')
      end
    end

    def settled?(sound)
      @client.await_commit(1) && sound.all? { |one| one.serves_among?(2) && one.status['evs_state'] == 'OPERATIONAL' }
    end
  end
end
