# frozen_string_literal: true

module Rig
  # The clock, and waits for a condition.
  module Waiting
    module_function

    def now
      Process.clock_gettime(Process::CLOCK_MONOTONIC)
    end

    # Returns the block's last value.
    def within(seconds, every: 0.1)
      limit = now + seconds
      sleep every until (result = yield) || now > limit
      result
    end

    def await(what, seconds = 180, **options, &condition)
      within(seconds, **options, &condition) or raise "waited #{seconds} s for #{what}"
    end

    def together(list, &block)
      list.map { |one| Thread.new(one, &block) }.map(&:value)
    end
  end
end
