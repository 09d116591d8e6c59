# frozen_string_literal: true

require_relative '../system/command'

module PuppetX
  module Galera
    # Waits for a moment at which no member of the cluster writes.
    class WritePause
      QUIET_SECONDS = 2
      POLL = 0.5

      def initialize(server)
        @server = server
      end

      # Returns when the position has been the same for QUIET_SECONDS, or after +limit+ seconds.
      def wait(limit)
        since = Command.monotonic
        deadline = since + limit
        last = nil
        while (now = Command.monotonic) < deadline && (status = @server.status).cluster_status == 'Primary'
          since = now unless status.seqno == last
          break if now - since >= QUIET_SECONDS

          last = status.seqno
          Kernel.sleep(POLL)
        end
      end
    end
  end
end
