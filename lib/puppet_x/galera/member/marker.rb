# frozen_string_literal: true

require_relative '../system/durable'

module PuppetX
  module Galera
    module Drain
      # The file that makes galera-watch answer health checks with 503 (native/watch/duties/availability.h).
      #
      # It holds systemd's InvocationID of the drained server, so it has no effect on a later start. It stays until the
      # drain is ended, also across a reboot: a proxy may still have the member switched off.
      class Marker
        attr_reader :path

        def initialize(state)
          @state = state
          @path = File.join(state.path, 'drained')
        end

        def exist?
          File.exist?(@path)
        end

        def write(invocation)
          @state.prepare
          Durable.write(@path, "#{invocation}\n")
        end

        def remove
          Durable.unlink(@path)
        end
      end
    end
  end
end
