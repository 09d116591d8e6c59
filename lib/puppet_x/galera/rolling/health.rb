# frozen_string_literal: true

require_relative '../../plan/shared/table'
require_relative '../system/command'

module PuppetX
  module Galera
    module Rolling
      # Whether a service is healthy: it runs, and its health command passes.
      class Health
        INTERVAL = 1
        # Without a command, a service must stay up for so many seconds. systemd calls most units active as soon as
        # their process exists, also if that ends a moment later because of a bad setting.
        STABLE_SECONDS = 5
        # The time of one attempt, even if the wait has less left
        COMMAND_SECONDS = 30
        QUOTED_CHARACTERS = 500

        # +quiet+: the command is a secret, so its output may hold one, too.
        def initialize(service, command, quiet: false)
          @service = service
          @command = command
          @quiet = quiet
        end

        # Checks until the service is healthy or +seconds+ are over, and at least once. Returns the last fault, or nil.
        def fault_after(seconds)
          deadline = Command.monotonic + seconds
          loop do
            fault = present_fault(deadline)
            return fault if fault.nil? || Command.monotonic + INTERVAL > deadline

            pause
          end
        end

        private

        def present_fault(deadline)
          return 'it is not running' unless @service.running?

          command = @command
          command ? command_fault(command, deadline) : crash
        end

        def command_fault(command, deadline)
          result = Command.run('/bin/sh', '-c', command, timeout: [deadline - Command.monotonic, COMMAND_SECONDS].max)
          return if result.ok?
          return 'health_command has failed' if @quiet

          "health_command has failed: #{Plan::Table.printable(result.complaint[0, QUOTED_CHARACTERS].to_s)}"
        end

        def crash
          invocation = @service.invocation
          stable_at = Command.monotonic + STABLE_SECONDS
          pause while Command.monotonic < stable_at
          "it did not stay up for #{STABLE_SECONDS} s" unless @service.running? && @service.invocation == invocation
        end

        def pause
          raise Puppet::Error, 'the agent run was interrupted' if Puppet::Application.stop_requested?

          sleep INTERVAL
        end
      end
    end
  end
end
