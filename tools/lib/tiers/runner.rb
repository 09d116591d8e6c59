# frozen_string_literal: true

require_relative 'labs'

module Tiers
  # Runs commands side by side, the longest first. Those that need the machine to themselves run before all others.
  class Runner
    # All commands get the variables of +environment+.
    def initialize(results, report, environment)
      @results = results
      @report = report
      @environment = environment
    end

    def run(commands, jobs)
      labs = Labs.new(commands.count(&:boots_machines?))
      alone, others = commands.partition(&:alone?)
      run_at_once(alone, 1, labs)
      run_at_once(others, jobs, labs)
    ensure
      labs&.remove_all
    end

    private

    # At an interruption, the commands that still run are stopped and get no result.
    def run_at_once(commands, jobs, labs)
      queue = Thread::Queue.new
      commands.sort_by.with_index { |command, at| [-command.seconds, at] }.each { |command| queue << command }
      queue.close
      workers = Array.new(jobs) { Thread.new { work(queue, labs) } }
      workers.each(&:join)
    ensure
      workers&.each(&:kill)&.each(&:join)
    end

    def work(queue, labs)
      while (command = queue.pop)
        @report.started(command)
        run_one(command, labs)
        @report.ended(command)
      end
    end

    def run_one(command, labs)
      return record(command, {}) unless command.boots_machines?

      labs.lend(command, @results.path(command, 'lab')) { |variables| record(command, variables) }
    end

    def record(command, variables)
      @results.record(command) { |log| command.run(@environment.merge(variables), log) }
      @results.passed?(command)
    end
  end
end
