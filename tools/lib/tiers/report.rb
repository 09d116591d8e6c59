# frozen_string_literal: true

require_relative 'log'

module Tiers
  # Prints the progress and the results of a run.
  class Report
    def initialize(results)
      @results = results
    end

    def started(command)
      puts row('started', time(command), command.line)
    end

    def ended(command)
      puts line(command)
    end

    def failures(commands)
      commands.select { |command| @results.of(command)['verdict'] == 'FAILED' }.each do |command|
        puts '', "== What failed in #{command.line}", Log.new(@results.path(command, 'log')).excerpt
      end
    end

    # Prints each command's result, what was skipped, and the number of tests. +left_out+ has the commands that cannot
    # run on this host, which lacks +needs+.
    def summary(commands, left_out = [], needs = [])
      passed, others = commands.partition { |command| @results.passed?(command) }
      results = commands.map { |command| @results.of(command) }
      puts('', (passed + others).map { |command| line(command) })
      skips(commands, left_out, needs)
      puts '', verdicts(results), total(results, left_out.size)
    end

    private

    def line(command)
      verdict, commit, seconds = @results.of(command).values_at('verdict', 'commit', 'seconds')
      see = ": see #{@results.path(command)}"
      # The log of a command that was stopped may already show failures.
      return row('stopped', time(command), command.line + see) if stopped?(command)
      return row('not run', time(command), command.line) unless verdict

      earlier = " (on #{commit})" unless commit == @results.commit
      row(verdict, "#{seconds} s", "#{command.line}#{earlier}#{see if verdict != 'passed' || command.benchmark?}")
    end

    def stopped?(command)
      @results.last(command).empty? && File.exist?(@results.path(command))
    end

    def time(command)
      "#{'~' unless command.measured?}#{command.seconds} s"
    end

    def row(state, time, text)
      "#{state.ljust(7)} #{time.rjust(7)}  #{text}"
    end

    def skips(commands, left_out, needs)
      if left_out.any?
        puts('', 'Skipped, because this machine cannot run the lab:', left_out.map { |one| "  #{one.line}" })
        puts('The lab needs', needs.map { |need| "  - #{need}" })
      end
      commands.each do |command|
        count, reasons = @results.of(command).values_at('skipped', 'reasons')
        next unless count&.positive?

        puts '', "Skipped #{count} of the tests of #{command.line} (see #{@results.path(command, 'log')}):"
        puts(reasons.map { |reason| "  - #{reason}" })
      end
    end

    def verdicts(results)
      counted = results.map { |result| result.values_at('verdict', 'commit').compact.join(' on ') }.tally
      "Commands: #{counted.map { |verdict, count| "#{count} #{verdict.empty? ? 'not run' : verdict}" }.join(', ')}"
    end

    # A command that was left out counts as one skipped test, since only a run would count its tests.
    def total(results, left_out)
      sum = ->(field) { results.sum { |result| result[field].to_i } }
      skipped = sum.call('skipped') + left_out
      "#{sum.call('passed')} passed, #{sum.call('failed')} failed#{", #{skipped} skipped" if skipped.positive?}"
    end
  end
end
