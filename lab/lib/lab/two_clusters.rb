# frozen_string_literal: true

require_relative 'hand_formation'
require_relative 'ledger'

module Lab
  # Two clusters with machines of their own, for benchmarks that compare them in turns: one is recovered by hand, the
  # other by agent runs.
  class TwoClusters
    MEMBERS = 3
    # Written before each machine goes, so that each has data of its own.
    ROWS = 10
    START_SECONDS = 30

    attr_reader :hand, :agents

    # `values` go to site.pp.
    def initialize(values = {})
      cluster = Cluster.new
      names = Settings.member_names(2 * MEMBERS)
      cluster.up(count: names.length, release: Release.find)
      FileUtils.touch(cluster.spoilt_file)
      cluster.renew(names, instead_of: cluster.members, installed: true)
      cluster.server.environment.write({ 'cluster_size' => MEMBERS }.merge(values))
      Shell.step('server: orchestrator as new') { cluster.server.forget_cluster }
      @hand, @agents = cluster.members.each_slice(MEMBERS).to_a
      form
    end

    # On the members of the second cluster, which is whole afterwards.
    def run_agents(*arguments)
      runs = AgentRun.together(@agents, *AgentRun::BESIDE_WATCHER, *arguments, shown: false)
      bad = runs.reject(&:ok?)
      raise Error, "agent runs failed:\n#{AgentRun.table(bad).join("\n")}" unless bad.empty?
      raise Error, 'no whole cluster after the agent runs' unless Status.whole?(@agents)

      runs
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

    def form
      formation = HandFormation.new(@hand)
      formation.prepare
      Shell.step('a cluster formed by hand') { formation.call }
      Shell.step('a cluster formed by agent runs') { run_agents }
    end
  end
end
