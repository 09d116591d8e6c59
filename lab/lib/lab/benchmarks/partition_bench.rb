# frozen_string_literal: true

require_relative 'two_clusters'

module Lab
  # Two clusters go through the same partitions at the same time: one without the module, one with its defaults.
  class PartitionBench
    RECOVERY_SECONDS = 300
    GOAL_SECONDS = 5

    # Prints a line for each pair of a fault and its seconds. Raises if an acknowledged row is lost.
    def call(partitions)
      clusters = TwoClusters.new
      @groups = [clusters.hand, clusters.agents]
      @ledgers = @groups.map { |machines| Ledger.new(machines) }
      @ledgers.first.keep do
        @ledgers.last.keep { partitions.each { |fault, seconds| Shell.puts_locked(measure(fault, seconds)) } }
      end
      complaints = @ledgers.flat_map(&:complaints)
      raise Error, complaints.join('; ') unless complaints.empty?
    end

    private

    def measure(fault, seconds)
      @ledgers.each { |ledger| ledger.wait_for_rows(100) }
      before = invocations
      alone, watched = first_writes(partition(fault, seconds))
      Shell.wait_until('both clusters to be whole', seconds: RECOVERY_SECONDS, every: 0.5) do
        @groups.all? { |machines| Status.whole?(machines) }
      end
      format('%<fault>-6s %<seconds>4d s: Galera alone %<alone>.1f s, with the module %<watched>.1f s, ' \
             '%<restarts>d servers restarted; goal %<goal>s',
             fault: fault, seconds: seconds, alone: alone, watched: watched, restarts: (invocations - before).length,
             goal: watched <= alone + GOAL_SECONDS ? 'met' : 'MISSED')
    end

    # Returns the time at which the repair began.
    def partition(fault, seconds)
      names = @groups.transpose.flatten.map(&:name) # in turns, so that neither cluster is repaired first
      Network.isolate(names, routes: fault == 'routes') do
        sleep seconds
        primary = @groups.flatten.find { |machine| Status.wsrep(machine)&.fetch('wsrep_cluster_status') == 'Primary' }
        raise Error, "#{primary.name} is Primary during the partition" if primary

        Shell.now
      end
    end

    def first_writes(repaired_at)
      Shell.in_parallel(@ledgers) do |ledger|
        rows = ledger.rows
        Shell.wait_until('a write', seconds: RECOVERY_SECONDS, every: 0.02) { ledger.rows > rows }
        Shell.now - repaired_at
      end
    end

    def invocations
      @groups.last.map { |machine| machine.run('systemctl', 'show', '-P', 'InvocationID', Settings::MARIADB_UNIT) }
    end
  end
end
