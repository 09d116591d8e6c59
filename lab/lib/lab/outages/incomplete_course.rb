# frozen_string_literal: true

require_relative '../benchmarks/hand_recovery'
require_relative '../clients/ledger'

module Lab
  # One IncompleteOutage on one cluster.
  class IncompleteCourse
    ROWS = 30
    STEP_SECONDS = 300

    def initialize(outage, machines)
      @outage = outage
      @machines = machines
      @ledger = Ledger.new(machines)
    end

    # Returns the seconds from the last boot to the next acknowledged row, or nil if they exceed the patience.
    def call(patience)
      @ledger.keep do
        go_down
        rows = @ledger.rows
        boot
        from = Shell.now
        Shell.now - from if Shell.within?(patience) { @ledger.rows > rows + 1 } # one may have been on its way
      end
    end

    # Raises unless all members have all rows in the end. With `by_hand`, it starts the servers itself.
    def repair(by_hand:)
      @machines.reject(&:running?).each(&:boot).each(&:wait_until_usable)
      start_by_hand if by_hand
      await_whole(@machines)
      complaints = @ledger.complaints
      raise Error, complaints.join('; ') if complaints.any?
    end

    private

    def present
      @machines.values_at(*@outage.present)
    end

    def go_down
      @machines.each(&:sync)
      @machines[@outage.away].cut if @outage.away
      await_whole(present)
      @ledger.wait_for_rows(ROWS)
      Machine.cut(present) if @outage.stops.empty?
      @outage.stops.each do |way, member|
        @machines[member].public_send(way)
        await_new_view
      end
    end

    def await_new_view
      rest = @machines.select(&:running?)
      Shell.wait_until('a new view', seconds: STEP_SECONDS, every: 0.5) do
        rest.all? { |machine| Status.wsrep(machine)&.fetch('wsrep_cluster_size') == rest.size }
      end
      @ledger.wait_for_rows(ROWS) if Status.whole?(rest)
    end

    # The moments are the experiment.
    def boot
      Shell.in_parallel(@outage.boots.to_a) do |member, seconds|
        sleep seconds
        @machines[member].tap(&:boot).wait_until_usable
      end
    end

    def start_by_hand
      return HandRecovery.new(@machines).call if @machines.none? { |one| Status.wsrep(one)&.value?('Primary') }

      Shell.in_parallel(@machines) do |machine|
        Shell.wait_until('a start', seconds: STEP_SECONDS, every: 3) { machine.try(*%w[systemctl start mariadb]).ok? }
      end
    end

    def await_whole(machines)
      Shell.wait_until("#{machines.map(&:name).join(', ')} to be Synced", seconds: STEP_SECONDS, every: 1) do
        Status.whole?(machines)
      end
    end
  end
end
