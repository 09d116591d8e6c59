# frozen_string_literal: true

require_relative 'hand_formation'
require_relative '../clients/ledger'
require_relative 'recovery_timeline'

module Lab
  # Two clusters with machines of their own, for benchmarks that compare them in turns: one is recovered by hand, the
  # other by agent runs.
  class TwoClusters
    MEMBERS = 3
    # Written before each machine goes, so that each has data of its own.
    ROWS = 10
    START_SECONDS = 30
    RUN_SECONDS = 300
    DAEMON_HAS_RUN = /Applied catalog|already in progress/

    attr_reader :hand, :agents

    # `values` go to site.pp. A block gets the module's machines before they become members.
    def initialize(values = {}, release = nil)
      cluster = Cluster.new
      names = Settings.member_names(2 * MEMBERS)
      cluster.up(count: names.length, release: release || Release.find)
      FileUtils.touch(cluster.spoilt_file)
      cluster.renew(names, instead_of: cluster.members, installed: true)
      cluster.server.environment.write({ 'cluster_size' => MEMBERS }.merge(values))
      Shell.step('server: orchestrator as new') { cluster.server.forget_cluster }
      @hand, @agents = cluster.members.each_slice(MEMBERS).to_a
      yield @agents if block_given?
      form
    end

    # On the members of the second cluster, which is whole afterwards.
    def run_agents
      runs = AgentRun.together(@agents, *AgentRun::BESIDE_WATCHER, shown: false)
      bad = runs.reject(&:ok?)
      raise Error, "agent runs failed:\n#{AgentRun.table(bad).join("\n")}" unless bad.empty?
      raise Error, 'no whole cluster after the agent runs' unless Status.whole?(@agents)
    end

    def start_daemons
      @daemons = true
      @agents.each { |machine| machine.run('systemctl', 'enable', '--now', 'puppet') }
      await_agents
    end

    def await_agents
      Shell.wait_until('the agent runs to end', seconds: RUN_SECONDS, every: 1) { @agents.none?(&method(:runs_agent?)) }
    end

    # A watcher allows ten runs in ten minutes, and the outages of a benchmark come faster.
    def forget_runs
      Shell.in_parallel(@agents) do |machine|
        machine.run('sh', '-c', 'rm -f /run/galera-watch/*.runs && systemctl restart galera-watch')
      end
    end

    # The block makes an outage while the ledger is kept, and has it mended: no acknowledged row may be missing then.
    def keep_rows(machines)
      ledger = Ledger.new(machines)
      result = yield ledger
      complaints = ledger.complaints
      raise Error, complaints.join('; ') unless complaints.empty?

      result
    end

    # Shuts them down one after the other. Then all machines are up, and their mariadbd has been started by systemd.
    def cut_power(machines, ledger)
      ledger.keep do
        machines.each do |machine|
          ledger.wait_for_rows(ROWS)
          machine.shut_down
        end
      end
      Shell.in_parallel(machines) do |machine|
        machine.boot
        machine.wait_until_usable
        Shell.wait_until("mariadbd of #{machine.name}", seconds: START_SECONDS) do
          machine.try('pgrep', '-x', 'mariadbd').ok?
        end
      end
    end

    private

    # The daemon's first run follows that of the watcher, and must not slow down the next measurement.
    def runs_agent?(machine)
      return true if @daemons && !machine.run('journalctl', '-b', '-u', 'puppet').match?(DAEMON_HAS_RUN)

      machine.try('systemctl', 'is-active', '--quiet', RecoveryTimeline::WATCHED_RUN).ok?
    end

    def form
      formation = HandFormation.new(@hand)
      formation.prepare
      Shell.step('a cluster formed by hand') { formation.call }
      Shell.step('a cluster formed by agent runs') { run_agents }
    end
  end
end
