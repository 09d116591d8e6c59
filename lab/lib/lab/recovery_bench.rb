# frozen_string_literal: true

require_relative '../../../bench/lib/median'
require_relative 'hand_recovery'
require_relative 'recovery_timeline'
require_relative 'two_clusters'

module Lab
  # Measures how long a cluster takes to come back after an outage of all its members: one that is recovered by hand
  # (HandRecovery) beside one that is recovered by agent runs. The two have machines of their own, and take turns.
  #
  # The outage is the one that Galera does not heal by itself: members are shut down one after the other, with rows
  # between, and power comes back everywhere at once. The clock starts when mariadbd has been started on all machines
  # again, by systemd, and waits for a Primary component.
  class RecoveryBench
    include Median

    GOAL = 1.1

    # `picture`: the file that gets the timeline of a round, if any.
    def initialize(rounds:, picture: nil)
      @rounds = rounds
      @picture = picture
    end

    # Prints the table; returns the exit code, which says whether both came back each time, not whether the goal is met.
    def call
      @clusters = TwoClusters.new(Environment::MANUAL_RUNS)
      results = (1..@rounds).map do |round|
        Shell.say "round #{round} of #{@rounds}"
        { hand: by_hand, agents: by_agents, plain: plain_run }
      end
      puts table(results)
      draw(results) if @picture
      0
    end

    private

    def by_hand
      after_outage(@clusters.hand) do |timeline|
        recovery = HandRecovery.new(@clusters.hand)
        seconds = Shell.step('recovered by hand') { recovery.call }
        { seconds: seconds, synced: timeline.synced_after, lanes: [recovery.lane, *timeline.database_lanes] }
      end
    end

    def by_agents
      after_outage(@clusters.agents) do |timeline|
        runs = Shell.step('recovered by agent runs') { @clusters.run_agents('--evaltrace') }
        { seconds: runs.map(&:seconds).max, synced: timeline.synced_after,
          lanes: timeline.agent_lanes(runs).zip(timeline.database_lanes).flatten }
      end
    end

    def plain_run
      { seconds: @clusters.run_agents('--tags', 'nothing_has_this_tag').map(&:seconds).max }
    end

    def after_outage(machines)
      @clusters.keep_rows(machines) do |ledger|
        @clusters.cut_power(machines, ledger)
        yield RecoveryTimeline.new(machines)
      end
    end

    # ---- telling it

    def table(results)
      hand, agents, plain = %i[hand agents plain].map { |way| median(results.map { |one| one[way][:seconds] }) }
      ['', *lanes_lines(middle(results)), '',
       seconds_line("by hand, #{TwoClusters::MEMBERS} members", hand), seconds_line('plain agent runs together', plain),
       seconds_line("agent runs together, #{TwoClusters::MEMBERS} members", agents),
       seconds_line('of these until all were Synced', median(results.map { |one| one[:agents][:synced] })),
       ratio_line(agents / (hand + plain), results)]
    end

    def ratio_line(ratio, results)
      each = results.map { |one| one[:agents][:seconds] / (one[:hand][:seconds] + one[:plain][:seconds]) }
      format('%<what>-46s %<ratio>7.2f   (goal %<goal>.1f; medians of %<rounds>d, one by one %<each>s)',
             what: 'agents / (by hand + plain run)', ratio: ratio, goal: GOAL, rounds: results.length,
             each: each.map { |one| format('%<one>.2f', one: one) }.join(', '))
    end

    def seconds_line(what, seconds)
      format('%<what>-46s %<seconds>7.2f s', what: what, seconds: seconds)
    end

    # Where the seconds went, lane by lane.
    def lanes_lines(round)
      %i[hand agents].flat_map do |way|
        round[way][:lanes].map do |lane|
          spans = lane.spans.map { |span| format('%<from>.1f %<kind>s', from: span.from, kind: span.kind) }
          "#{lane.name.ljust(14)} #{spans.join(', ')}"
        end
      end
    end

    # The round whose recovery by agents took the median time, or the one beside it.
    def middle(results)
      results.sort_by { |one| one[:agents][:seconds] }[results.length / 2]
    end

    def draw(results)
      round = middle(results)
      groups = { 'by hand, knowing everything' => round[:hand][:lanes],
                 "by 'puppet agent -t' on all members at the same time" => round[:agents][:lanes] }
      longest = round.values_at(:hand, :agents).map { |way| way[:seconds] }.max
      File.write(@picture, TimelinePicture.new(groups, longest).svg)
    end
  end
end
