# frozen_string_literal: true

require 'fileutils'
require 'json'
require_relative 'log'

module Tiers
  # Keeps the last result and log of each command in a folder, so that a later run can continue with the rest.
  class Results
    attr_reader :commit

    # +commit+ names the code under test for people, and +tree+ is Checkout#tree. The block gets a command and the
    # tree of its last result, and returns whether that result still holds.
    def initialize(folder, commit, tree, &holds)
      @folder = folder
      @commit = commit
      @tree = tree
      @holds = holds
    end

    # The fields that `record` has stored, or none if the command has never ended
    def last(command)
      file = path(command, 'result.json')
      File.exist?(file) ? JSON.parse(File.read(file)) : {}
    end

    # The same, or none if that result is outdated
    def of(command)
      result = last(command)
      result.any? && @holds.call(command, result['tree']) ? result : {}
    end

    # The Unix time at which the command has ended well: 0 if it has never ended, and -1 if its last run has failed.
    def last_pass(command)
      result = last(command)
      result['verdict'] == 'FAILED' ? -1 : result.fetch('ended', 0)
    end

    def passed?(command)
      %w[passed flaky].include?(of(command)['verdict'])
    end

    def forget(commands)
      FileUtils.rm_rf(commands.map { |command| path(command) })
    end

    # Yields the path of an empty log, and stores the block's answer to whether the command has passed.
    def record(command)
      failed_here = last(command).values_at('verdict', 'tree') == ['FAILED', @tree]
      log = new_log(command)
      began = Process.clock_gettime(Process::CLOCK_MONOTONIC)
      passed = yield log
      seconds = (Process.clock_gettime(Process::CLOCK_MONOTONIC) - began).ceil
      fields = { verdict: verdict(passed, failed_here), commit: commit, tree: @tree, seconds: seconds,
                 ended: Time.now.to_f }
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
