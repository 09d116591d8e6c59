# frozen_string_literal: true

module PuppetX
  module Galera
    class Comparison
      # Chooses how many rows the next transaction of a rewrite has. A client's write may wait for one such transaction,
      # so its rows should add little to the time that any commit takes.
      class Pace
        FIRST_ROWS = 10
        MAX_ROWS = 1000
        ADDED_SECONDS = 0.05
        # A commit that takes longer has met a stall, or has one very large row.
        MAX_OVERHEAD = 0.5

        attr_reader :rows

        def initialize
          @rows = FIRST_ROWS
          @overhead = 0.0
        end

        # With distant members or slow disks, even one row takes longer than ADDED_SECONDS. That time is the overhead.
        def committed(seconds)
          @overhead = [seconds, MAX_OVERHEAD].min if rows == 1
          @rows = (seconds < @overhead + ADDED_SECONDS ? rows * 2 : rows / 2).clamp(1, MAX_ROWS)
        end

        def failed
          @rows = [rows / 2, 1].max
        end
      end
    end
  end
end
