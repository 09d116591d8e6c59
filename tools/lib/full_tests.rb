# frozen_string_literal: true

require 'benchmark'
require 'fileutils'

# Runs commands that take hours together, and records each that passes, so that a later run continues with the rest.
class FullTests
  # +commands+: arrays of arguments. +folder+: for the record and the logs. +commit+: of the code under test.
  def initialize(commands, folder:, commit:, out: $stdout)
    @commands = commands
    @folder = folder
    @commit = commit
    @out = out
  end

  def forget
    FileUtils.rm_rf(@folder)
  end

  # Runs one command at a time with each of these sets of environment variables.
  def run(environments = [{}], only: @commands)
    FileUtils.mkdir_p(@folder)
    unused = environments.dup
    ended = Queue.new
    (remaining & only).each { |command| start(command, unused.shift || finish(*ended.pop), ended) }
    (environments.size - unused.size).times { finish(*ended.pop) }
  end

  # Returns whether all have passed.
  def report
    remaining.each do |command|
      log = log_of(command)
      @out.puts "not passed yet: #{command.join(' ')}#{" (see #{log})" if File.exist?(log)}"
    end
    earlier = passed.slice(*@commands.map { |command| command.join(' ') }).count { |_, commit| commit != @commit }
    @out.puts "#{earlier} passed on an earlier commit; --restart forgets all results" if earlier.positive?
    @out.puts "#{@commands.size - remaining.size} passed, #{remaining.size} failed"
    remaining.empty?
  end

  def remaining
    done = passed
    @commands.reject { |command| done.key?(command.join(' ')) }
  end

  private

  def start(command, environment, ended)
    Thread.new do
      passed = nil
      seconds = Benchmark.realtime do
        passed = system(environment, *command, in: File::NULL, %i[out err] => log_of(command))
      end
      ended << [command, environment, passed, seconds]
    end
  end

  # Returns the environment, which is free again.
  def finish(command, environment, passed, seconds)
    File.write(record, "#{@commit} #{command.join(' ')}\n", mode: 'a') if passed
    @out.puts "#{passed ? 'passed' : 'FAILED'}  #{command.join(' ')} (#{seconds.round} s)"
    environment
  end

  def record
    File.join(@folder, 'passed')
  end

  def log_of(command)
    File.join(@folder, "#{command.join(' ').gsub(/[^\w.]+/, '-')}.log")
  end

  # By command line, the commit
  def passed
    File.exist?(record) ? File.readlines(record, chomp: true).to_h { |line| line.split(' ', 2).reverse } : {}
  end
end
