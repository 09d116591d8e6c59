# frozen_string_literal: true

require_relative '../system/command'

module PuppetX
  module Galera
    module Rolling
      # Work that waits without holding up the other plans of the agent run, such as the recovery of a Galera cluster.
      # It runs in a fiber and not in a thread, because Puppet's providers change the environment of the whole process.
      class Task
        SLICE = 0.25
        POLL = 0.02

        # Called from within a task. Returns whether the block has become true within +seconds+.
        def self.wait_until(seconds)
          deadline = Command.monotonic + seconds
          loop do
            slice_end = [Command.monotonic + SLICE, deadline].min.to_f
            sleep POLL until (met = yield) || Command.monotonic >= slice_end
            return met ? true : false if met || Command.monotonic >= deadline

            Fiber.yield(true)
          end
        end

        def self.pause(seconds)
          wait_until(seconds) { false }
          Fiber.yield(true)
        end

        def initialize(&work)
          @fiber = Fiber.new do
            work.call
            false
          end
        end

        # Works up to the next wait. Returns false when the work is done, and raises what the work raises.
        def resume
          @fiber.resume
        end
      end
    end
  end
end
