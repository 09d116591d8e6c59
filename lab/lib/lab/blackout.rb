# frozen_string_literal: true

require_relative 'ledger'

module Lab
  # The end of the demo: all members lose power during writes, and nobody helps the cluster afterwards.
  class Blackout
    ROWS = 40
    RECOVERY_SECONDS = 300

    def initialize(members)
      @members = members
      @ledger = Ledger.new(members)
    end

    # Raises unless the cluster comes back with every acknowledged row.
    def call
      @members.each(&:sync) # Puppet does not sync the certificates and plugins of a first run
      @ledger.keep { cut_power }
      puts "All members lost power after #{@ledger.rows} acknowledged rows. They boot now, and nobody logs in."
      seconds = recover
      complaints = @ledger.complaints
      raise Error, complaints.join('; ') unless complaints.empty?

      puts "The cluster was back after #{seconds.round} s. Every member has all #{@ledger.rows} rows."
    end

    private

    def cut_power
      @ledger.wait_for_rows(ROWS)
      Machine.cut(@members)
    end

    def recover
      from = Shell.now
      @members.each(&:boot)
      Shell.wait_until('the cluster to come back', seconds: RECOVERY_SECONDS, every: 0.5) { Status.whole?(@members) }
      @members.each(&:wait_until_booted)
      Shell.now - from
    end
  end
end
