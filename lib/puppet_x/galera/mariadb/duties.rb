# frozen_string_literal: true

require_relative 'client_probe'

module PuppetX
  module Galera
    # What a member's server does for its cluster, and what would be missing after a stop.
    class Duties
      NONE = { 'read_only' => nil, 'weight' => nil, 'client_refusal' => nil, 'client_unknown' => nil,
               'events' => nil, 'sst_method' => nil }.freeze
      RETRIES = 3
      EVENTS = "SET SESSION wsrep_on = OFF, lock_wait_timeout = 1; SELECT CONCAT(db, '.', name) FROM mysql.event " \
               "WHERE status = 'ENABLED' ORDER BY db, name LIMIT 100;\n"

      def initialize(unit:, server:)
        @unit = unit
        @server = server
      end

      # The keys are documented with the type galera_observe.
      def to_h
        status = @server.status
        failed = failed_probe if status.synced?
        { 'read_only' => status.read_only, 'weight' => status.weight, 'client_refusal' => failed&.reason,
          'client_unknown' => failed && !failed.refused?, 'events' => (events if status.runs_events),
          'sst_method' => status.sst_method }
      end

      # The ClientProbe of a member that has served clients before and does not now, or nil. "Unknown" counts, too: no
      # change may go on to the next member without evidence. It can be the fault of a moment, so the probe is repeated.
      def failed_probe
        pid = @unit.look.main_pid
        probe = ClientProbe.run(pid)
        return unless probe.refused? || ClientProbe.ever_served?

        RETRIES.times do
          break if probe.served? || probe.refused?

          Kernel.sleep(1)
          probe = ClientProbe.run(pid)
        end
        probe unless probe.served?
      end

      private

      def events
        @server.execute(EVENTS).lines(chomp: true)
      rescue Puppet::Error => e
        Puppet.warning("cannot list the scheduled events: #{e.message}")
        nil
      end
    end
  end
end
