# frozen_string_literal: true

require_relative '../system/command'
require_relative 'stop_obstacle'
require_relative 'writer_row'

module PuppetX
  module Galera
    # Makes this member the writer. It names itself as the successor, and the watchers do the rest.
    class Switchover
      DEFAULT_SECONDS = 300
      # More than the largest galera::watcher::handover_timeout
      HANDOVER_SECONDS = 360
      POLL = 0.25
      ADVICE = "see 'puppet galera status', and 'journalctl -u galera-watch' on the members"

      # +options+: 'seconds' that it waits for clients' long work, and whether it may 'cut' that then.
      def initialize(server, options, progress)
        @server = server
        @row = WriterRow.new(server, HANDOVER_SECONDS)
        @seconds = options.fetch('seconds', DEFAULT_SECONDS)
        @cut = options['cut'] == true
        @progress = progress
      end

      def call
        deadline = Command.monotonic + @seconds
        await_schema_change(@cut ? deadline + HANDOVER_SECONDS : deadline)
        own, writer = request(deadline)
        raise Puppet::Error, "it could not take over, and #{writer} is the writer; #{ADVICE}" unless own

        { 'writer' => writer }
      end

      private

      # The request would wait for it without a word, and Galera lets nobody cut it.
      def await_schema_change(deadline)
        until @server.execute(StopObstacle::SCHEMA_CHANGE).empty?
          raise Puppet::Error, 'a schema change is still running; try again after it' if Command.monotonic > deadline

          @progress.call('waiting for a schema change to end')
          Kernel.sleep(POLL)
        end
      end

      # A request that stayed in the row would move the writer at some later time.
      def request(deadline)
        @row.request_handover
        await_outcome(deadline) || settle
      ensure
        @row.withdraw_request
      end

      def await_outcome(deadline)
        Kernel.sleep(POLL) until (outcome = @row.outcome) || Command.monotonic > deadline
        outcome
      end

      def settle
        @cut ? @row.force_handover : @row.withdraw_request
        outcome = await_outcome(Command.monotonic + HANDOVER_SECONDS)
        raise Puppet::Error, "no member has taken over; #{ADVICE}" unless outcome
        return outcome if @cut || outcome[0]

        raise Puppet::Error, "#{outcome[1]} has not handed over in #{@seconds} s, and stays the writer; let its " \
                             'clients finish, or give a longer --max-wait, or add --cut'
      end
    end
  end
end
