# frozen_string_literal: true

require_relative '../system/command'
require_relative 'load_balancers'
require_relative '../mariadb/sessions'
require_relative '../member/watcher_report'
require_relative 'writer_row'

module PuppetX
  module Galera
    module Drain
      # The waits of a drain and of its end. Each returns nil, or what was not finished after +timeout+ seconds.
      class Handover
        # More than the 0.1 seconds that InnoDB needs to refresh its list of transactions
        POLL = 0.25
        # From which share of the timeout on, a connection is closed after how many idle seconds. A pool tests a
        # connection before it lends it, but often only if it was idle for a while. Busy connections therefore get time
        # to be retired by their pool, and are closed between two transactions only as a last resort.
        IDLE_LIMITS = { 0.0 => 5, 0.5 => 1, 0.75 => 0.05, 0.9 => 0 }.freeze
        # Galera's default for gcs.fc_limit, above which a member slows the others down
        SHORT_QUEUE = 16
        FORCED_HANDOVER_SECONDS = 10
        QUEUE = "SHOW GLOBAL STATUS LIKE 'wsrep_local_recv_queue';\n"

        def initialize(server, timeout:, sessions: Sessions.new(server), load_balancers: LoadBalancers.new)
          @server = server
          @timeout = timeout
          @sessions = sessions
          @load_balancers = load_balancers
        end

        # A client that is disconnected too early would be sent to this member again.
        def wait_for_clients
          pending = wait do |share|
            unfinished_handover || (share < 0.5 && unaware_of(available: false)) || remaining_clients(share)
          end
          force_handover if pending && unfinished_handover
          pending
        end

        def wait_until_caught_up
          wait do
            next 'it is not Synced' unless @server.status.synced?

            queued = @server.execute(QUEUE).split.last.to_i
            "it has #{queued} write sets to apply" if queued > SHORT_QUEUE
          end
        end

        # The next member must not be drained while load balancers still avoid this one. They may have other reasons
        # for that, so the wait is short.
        def wait_for_load_balancers
          wait { |share| unaware_of(available: true) if share < 0.25 }
        end

        private

        # Until then the writer serves everybody, so no connection is closed.
        def unfinished_handover
          report = WatcherReport.new
          return unless report.writer_behind_proxy?

          work = report.awaited_sessions
          return 'the writer has not handed over' if work.empty?

          text = "the handover waits for #{work.join(', ')}"
          Puppet.notice(text) unless text == @awaited
          @awaited = text
        end

        # Unlike the stop, this cuts only the long work.
        def force_handover
          row = WriterRow.new(@server, FORCED_HANDOVER_SECONDS)
          wait(FORCED_HANDOVER_SECONDS) { unfinished_handover&.tap { row.force_handover } || remaining_clients(1) }
        end

        def wait(timeout = @timeout)
          began = Command.monotonic
          loop do
            share = timeout.zero? ? 1 : (Command.monotonic - began) / timeout
            pending = begin
              yield share
            rescue Puppet::Error => e
              e.message unless @server.status.sql == 'none'
            end
            return pending if !pending || share >= 1

            Kernel.sleep(POLL)
          end
        end

        def unaware_of(available:)
          addresses = @load_balancers.unaware(available: available)
          "the health checks from #{addresses.join(', ')} have not seen the change" unless addresses.empty?
        end

        def remaining_clients(share)
          @sessions.close_idle(IDLE_LIMITS.select { |from, _| share >= from }.values.last)
          count = @sessions.count
          "#{count} client #{count == 1 ? 'session is' : 'sessions are'} still open" if count.positive?
        end
      end
    end
  end
end
