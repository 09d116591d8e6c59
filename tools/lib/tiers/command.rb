# frozen_string_literal: true

require 'digest/sha2'
require 'shellwords'

module Tiers
  # A line of shell that runs tests, and the seconds that it takes beside others on two cores.
  class Command
    # A command that is stopped gets this long for its own clean-up.
    GRACE_SECONDS = 60
    # A command may have to build a root tree, an earlier release or the sanitizers' programs first.
    FIRST_RUN_SECONDS = 1800

    attr_reader :line, :seconds

    def initialize(line, seconds, measured: true, limit: FIRST_RUN_SECONDS + (3 * seconds))
      @line = line
      @seconds = seconds
      @measured = measured
      @limit = limit
    end

    def measured?
      @measured
    end

    def words
      Shellwords.split(line)
    end

    # The first word that does not set a variable
    def program
      words.grep_v(/\A\w+=/).fetch(0)
    end

    # The name of the folder for its result. The digest separates lines that differ only in punctuation.
    def folder
      "#{line.scan(/\w[\w.]*/).join('-')[0, 80]}-#{Digest::SHA256.hexdigest(line)[0, 6]}"
    end

    def benchmark?
      program.start_with?('bench/', 'lab/incomplete-outages')
    end

    # A benchmark needs an idle machine, and so does lab/kill-sweep, which gives a stopped agent one second to end.
    # tools/test-arm64 rebuilds programs that other tests use.
    def alone?
      benchmark? || %w[lab/kill-sweep tools/test-arm64].include?(program)
    end

    def boots_machines?
      program.start_with?('lab/', 'bench/')
    end

    # Returns whether the command has passed. However it ends, nothing of its process group is left.
    def run(environment, log)
      waiter = File.open(log, 'a') do |output|
        Process.detach(spawn(environment, 'bash', '-c', line, in: File::NULL, out: output, err: output, pgroup: true))
      end
      return waiter.value.success? if waiter.join(@limit)

      File.write(log, "\nrun-tests: the command has not ended within #{@limit} s\n", mode: 'a')
      false
    ensure
      stop(waiter) if waiter
    end

    private

    def stop(waiter)
      Process.kill(:TERM, -waiter.pid)
      waiter.join(GRACE_SECONDS)
      Process.kill(:KILL, -waiter.pid)
    rescue Errno::ESRCH
      nil # all of its processes have ended
    end
  end
end
