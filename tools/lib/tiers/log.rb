# frozen_string_literal: true

module Tiers
  # Reads the output of a command: how many tests RSpec, GoogleTest or the lab have counted, and what failed.
  class Log
    FAILURE = /^Failures:|: Failure$|ERROR: .*Sanitizer|^--- .*: FAILED/

    def initialize(path)
      @text = File.read(path, encoding: Encoding::UTF_8).scrub
      # ctest --verbose puts a test's number before each of its lines, and repeats those of a failed test without it.
      @counted = @text.match?(/^Test project /) ? @text.scan(/^\d+: (.*\n)/).join : @text
    end

    def passed
      sum(/^(\d+) examples?, /) - sum(/^\d+ examples?, (\d+) failure/) - pending +
        sum(/^\[  PASSED  \] (\d+) test/) + sum(/^(\d+) passed, \d+ failed/)
    end

    def failed
      sum(/^\d+ examples?, (\d+) failure/) + sum(/^\d+ passed, (\d+) failed/) +
        captures(/^\[  FAILED  \] (.*) \(\d+ ms\)$/).size
    end

    def skipped
      pending + sum(/^\[  SKIPPED \] (\d+) test/)
    end

    def reasons_for_skips
      section = @counted[/^Pending: .*?^(Failures:|Finished in )/m].to_s
      (section.scan(/^ +\d+\) .*\n +# (.*)$/).flatten + captures(/: Skipped\n(.*)$/)).uniq
    end

    # The first failure and the last lines
    def excerpt
      lines = @text.lines
      first = lines.index { |line| line.match?(FAILURE) }
      return lines.last(60).join if first.nil? || first >= lines.size - 60

      [*lines.drop(first).take(40), "[…]\n", *lines.last(20)].join
    end

    private

    def pending
      sum(/^\d+ examples?, \d+ failures?, (\d+) pending/)
    end

    def sum(pattern)
      captures(pattern).sum(&:to_i)
    end

    def captures(pattern)
      @counted.scan(pattern).flatten
    end
  end
end
