# frozen_string_literal: true

require_relative '../system/command'
require_relative 'task'

module PuppetX
  module Galera
    module Rolling
      # Whether a service is healthy: it runs, and its health command passes. It is used from within a Task.
      class Health
        INTERVAL = 1
        # Without a command, a service must stay up for so many seconds. systemd calls most units active as soon as
        # their process exists, also if that ends a moment later because of a bad setting.
        STABLE_SECONDS = 5

        # The seconds for which a restarted service may be unhealthy
        attr_reader :timeout

        def initialize(service, command, timeout)
          @service = service
          @command = command
          @timeout = timeout
        end

        # Checks until the service is healthy or +seconds+ are over, and at least once. Returns the last fault, or nil.
        def fault_after(seconds)
          deadline = Command.monotonic + seconds
          loop do
            fault = present_fault
            return fault if fault.nil? || Command.monotonic + INTERVAL > deadline

            Task.pause(INTERVAL)
          end
        end

        private

        def present_fault
          return 'it is not running' unless @service.running?

          command = @command
          command ? command.fault : crash
        end

        def crash
          invocation = @service.invocation
          Task.pause(STABLE_SECONDS)
          "it did not stay up for #{STABLE_SECONDS} s" unless @service.running? && @service.invocation == invocation
        end
      end
    end
  end
end
