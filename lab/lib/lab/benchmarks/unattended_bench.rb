# frozen_string_literal: true

require_relative '../../../../bench/lib/median'
require_relative 'hand_recovery'
require_relative 'recovery_timeline'
require_relative 'two_clusters'

module Lab
  # Measures how long a cluster takes to come back when nobody types anything, beside one that is recovered by a script
  # that knows everything (HandRecovery). The two have machines of their own, and take turns.
  #
  # The clock starts when mariadbd has been started on the last machine again, the last server is dead, or the network
  # is whole, and ends when all members are Synced.
  class UnattendedBench
    include Median

    GOAL = 1.0
    # Until Galera has formed components without a quorum.
    SPLIT_SECONDS = 60
    PATIENCE = 300

    OUTAGES = {
      'power' => 'power cuts, one after the other, then power everywhere',
      'killed' => 'all database servers are killed, and systemd does not restart them',
      'split' => 'every member is cut off from the others, until none is Primary; then the network is whole again'
    }.freeze

    # `daemon`: the agents' daemons run, as Debian's packages have it; else nobody but cron would start an agent.
    # `resources`: the size of a base profile before the member.
    def initialize(rounds:, outages: OUTAGES.keys, daemon: true, resources: 0, picture: nil)
      @profile = resources.zero? ? {} : { 'base_profile' => { 'resources' => resources } }
      @rounds = rounds
      @outages = outages
      @daemon = daemon
      @picture = picture
    end

    # Prints the table; returns the exit code, which says whether all came back, not whether the goal is met.
    def call
      @clusters = TwoClusters.new(@profile)
      @clusters.start_daemons if @daemon
      results = @outages.to_h do |outage|
        [outage, (1..@rounds).map do |round|
          Shell.say "#{outage}, round #{round} of #{@rounds}"
          @clusters.forget_runs
          { hand: by_hand(outage), alone: alone(outage) }
        end]
      end
      puts('', results.flat_map { |outage, rounds| table(outage, rounds) })
      draw(results) if @picture
      0
    end

    private

    def by_hand(outage)
      strike(@clusters.hand, outage) do
        recovery = HandRecovery.new(@clusters.hand)
        seconds = Shell.step('recovered by hand') { recovery.call }
        { seconds: seconds, lanes: [recovery.lane] }
      end
    end

    def alone(outage)
      strike(@clusters.agents, outage) do
        timeline = RecoveryTimeline.new(@clusters.agents)
        Shell.step('recovered by itself') do
          Shell.wait_until('all to be Synced', seconds: PATIENCE) { Status.whole?(@clusters.agents) }
        end
        seconds = timeline.synced_after
        @clusters.await_agents # a run tells only at its end what it did when
        { seconds: seconds, lanes: timeline.watched_lanes.zip(timeline.database_lanes).flatten }
      end
    end

    # The outage, and what the block makes of it.
    def strike(machines, outage)
      @clusters.keep_rows(machines) do |ledger|
        send("by_#{outage}", machines, ledger)
        yield
      end
    end

    def by_power(machines, ledger)
      @clusters.cut_power(machines, ledger)
    end

    def by_killed(machines, ledger)
      ledger.keep do
        ledger.wait_for_rows(TwoClusters::ROWS)
        Shell.in_parallel(machines) { |machine| forbid_restarts(machine) }
        Shell.in_parallel(machines) { |machine| machine.run('systemctl', 'kill', '-s', 'KILL', Settings::MARIADB_UNIT) }
      end
    end

    def forbid_restarts(machine)
      machine.write("etc/systemd/system/#{Settings::MARIADB_UNIT}.d/99-stays-dead.conf", "[Service]\nRestart=no\n")
      machine.run('systemctl', 'daemon-reload')
      setting = machine.run('systemctl', 'show', '--property=Restart', Settings::MARIADB_UNIT).strip
      raise Error, "systemd would restart the server of #{machine.name}: #{setting}" unless setting == 'Restart=no'
    end

    def by_split(machines, ledger)
      ledger.keep do
        ledger.wait_for_rows(TwoClusters::ROWS)
        Network.split(*machines.map { |machine| [machine.name] })
        Shell.wait_until('no member to be Primary', seconds: SPLIT_SECONDS) do
          machines.none? { |machine| Status.wsrep(machine)&.fetch('wsrep_cluster_status', nil) == 'Primary' }
        end
      end
      Network.heal
    end

    # ---- telling it

    def table(outage, rounds)
      hand, alone = %i[hand alone].map { |way| median(rounds.map { |one| one[way][:seconds] }) }
      each = rounds.map { |one| format('%.1f', one[:alone][:seconds]) }
      ["#{outage}: #{OUTAGES.fetch(outage)}",
       format('  by hand %<hand>6.1f s, by itself %<alone>6.1f s: %<ratio>.2f (goal %<goal>.1f; medians of %<count>d)',
              hand: hand, alone: alone, ratio: alone / hand, goal: GOAL, count: rounds.length),
       "  one by one: #{each.join(', ')} s"]
    end

    # The round with the median time of each outage.
    def draw(results)
      middles = results.transform_values { |rounds| rounds.sort_by { |one| one[:alone][:seconds] }[rounds.length / 2] }
      groups = middles.flat_map do |outage, round|
        [["#{outage}, by hand", round[:hand][:lanes]], ["#{outage}, nobody types anything", round[:alone][:lanes]]]
      end
      longest = middles.values.flat_map(&:values).map { |way| way[:seconds] }.max
      File.write(@picture, TimelinePicture.new(groups.to_h, longest).svg)
    end
  end
end
