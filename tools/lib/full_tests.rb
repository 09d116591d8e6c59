# frozen_string_literal: true

require 'benchmark'
require 'fileutils'
require 'json'
require_relative 'test_command'

# Runs commands that take hours together, and records each result, so that a later run continues with the rest.
class FullTests
  # By the attempt that has passed
  VERDICTS = { 1 => 'passed', 2 => 'flaky', nil => 'FAILED' }.freeze

  # +commands+: TestCommands. +folder+: gets a folder for each, with its result and logs. +commit+: the code under test.
  def initialize(commands, folder:, commit:, out: $stdout, attempts: 2)
    @attempts = attempts
    @commands = commands
    @folder = folder
    @commit = commit
    @out = out
  end

  def forget
    FileUtils.rm_rf(@commands.map { |command| path(command) })
  end

  # Runs one command at a time with each of these sets of environment variables. After a failed attempt the block cleans
  # up. It gets the command, the environment, and a path for what it wants to keep. A command that would not end by
  # the +deadline+ is left out, and one that still runs then is stopped without a result.
  def run(environments = [{}], deadline: nil, &clean_up)
    queue = remaining.inject(Queue.new, :<<).close
    workers = environments.map do |environment|
      Thread.new do
        while (command = queue.pop)
          judge(command, environment, &clean_up) if fits?(command, deadline)
        end
      end
    end
    workers.each { |worker| worker.join(deadline && (deadline - Time.now)) }
  ensure
    workers&.each(&:kill)&.each(&:join)
  end

  # Returns whether all have passed.
  def report
    @out.puts('', (@commands - remaining + remaining).map { |command| line(command) })
    results = (@commands - remaining).map { |command| result(command) }
    results.map { |one| one.values_at('verdict', 'commit') }.tally.each do |(verdict, commit), count|
      @out.puts "#{count} #{verdict} on #{commit}#{', which is not the current commit' unless commit == @commit}"
    end
    not_run, failed = remaining.partition { |command| result(command).empty? }
    @out.puts "#{results.size} passed, #{failed.size} failed#{", #{not_run.size} not run" if not_run.any?}"
    remaining.empty?
  end

  def remaining
    @commands.reject { |command| %w[passed flaky].include?(result(command)['verdict']) }
  end

  def finished
    @commands.reject { |command| result(command).empty? }
  end

  def log(command)
    File.read(path(command, '1.log')).scrub
  end

  private

  def fits?(command, deadline)
    !deadline || Time.now + (60 * command.minutes) <= deadline
  end

  def judge(command, environment)
    FileUtils.rm_rf(path(command))
    FileUtils.mkdir_p(path(command))
    seconds = nil
    attempt = (1..@attempts).find do |number|
      passed = nil
      seconds = Benchmark.realtime { passed = command.run(environment, path(command, "#{number}.log")) }
      yield command, environment, path(command, number.to_s) if block_given? && !passed
      passed
    end
    File.write(path(command, 'new'), JSON.generate(verdict: VERDICTS[attempt], commit: @commit, seconds: seconds.round))
    File.rename(path(command, 'new'), path(command, 'result.json'))
    @out.puts line(command)
  end

  def line(command)
    verdict, commit, seconds = result(command).values_at('verdict', 'commit', 'seconds')
    return line_without_result(command) unless verdict

    "#{verdict.ljust(7)} #{command} (#{seconds} s, #{commit})#{": see #{path(command)}" unless verdict == 'passed'}"
  end

  # The log of a command that was stopped may already show failures.
  def line_without_result(command)
    File.exist?(path(command)) ? "unfinished #{command}: see #{path(command)}" : "not run #{command}"
  end

  def result(command)
    file = path(command, 'result.json')
    File.exist?(file) ? JSON.parse(File.read(file)) : {}
  end

  def path(command, *name)
    File.join(@folder, command.name, *name)
  end
end
