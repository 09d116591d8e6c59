# frozen_string_literal: true

require 'fileutils'
require 'json'
require_relative 'log'

module Tiers
  # Keeps the result and the log of each command in a folder, so that a later run can continue with the rest.
  class Results
    attr_reader :commit

    # +commit+ names the code under test.
    def initialize(folder, commit)
      @folder = folder
      @commit = commit
    end

    # The fields that `record` has stored, or none if the command has not ended yet
    def of(command)
      file = path(command, 'result.json')
      File.exist?(file) ? JSON.parse(File.read(file)) : {}
    end

    def passed?(command)
      %w[passed flaky].include?(of(command)['verdict'])
    end

    def forget(commands)
      FileUtils.rm_rf(commands.map { |command| path(command) })
    end

    # Yields the path of an empty log, and stores the block's answer to whether the command has passed.
    def record(command)
      # Uncommitted changes may have a fix, although the commit is the same.
      failed_here = of(command).values_at('verdict', 'commit') == ['FAILED', commit] && !commit.end_with?('-dirty')
      log = new_log(command)
      began = Process.clock_gettime(Process::CLOCK_MONOTONIC)
      passed = yield log
      seconds = (Process.clock_gettime(Process::CLOCK_MONOTONIC) - began).ceil
      fields = { verdict: verdict(passed, failed_here), commit: commit, seconds: seconds }
      File.write(path(command, 'new'), JSON.generate(fields.merge(counts(Log.new(log), passed))))
      File.rename(path(command, 'new'), path(command, 'result.json'))
    end

    def path(command, *names)
      File.join(@folder, command.folder, *names)
    end

    private

    # The log of the attempt before stays, because a flaky test may not fail again soon.
    def new_log(command)
      log = path(command, 'log')
      FileUtils.mkdir_p(path(command))
      File.rename(log, path(command, 'earlier-log')) if File.exist?(log)
      FileUtils.touch(log)
      log
    end

    def verdict(passed, failed_here)
      return 'FAILED' unless passed

      failed_here ? 'flaky' : 'passed'
    end

    # A command that counts no tests, such as a linter, is one test. A command that failed has at least one failure.
    def counts(log, passed)
      { passed: passed && log.skipped.zero? ? [log.passed, 1].max : log.passed,
        failed: passed ? 0 : [log.failed, 1].max, skipped: log.skipped, reasons: log.reasons_for_skips }
    end
  end
end
