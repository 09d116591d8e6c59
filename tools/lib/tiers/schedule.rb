# frozen_string_literal: true

module Tiers
  # Estimates how long commands take if some run at once, and divides them by that.
  class Schedule
    attr_reader :jobs

    def initialize(jobs)
      @jobs = jobs
    end

    # As the Runner works: those that need the machine alone in turn, and then the longest first.
    def seconds(commands)
      alone, others = commands.partition(&:alone?)
      busy = others.map(&:seconds).sort.reverse.reduce(Array.new(jobs, 0)) do |workers, seconds|
        [workers.fetch(0) + seconds, *workers.drop(1)].sort
      end
      alone.sum(&:seconds) + busy.fetch(-1)
    end

    # The first commands that fit into this time. One that is too long gives way to later ones.
    def within(limit, commands)
      commands.each_with_object([]) { |command, taken| taken << command if seconds(taken + [command]) <= limit }
    end

    # +count+ parts with about the same work
    def shards(commands, count)
      ordered = commands.sort_by.with_index { |command, at| [-work(command), at] }
      ordered.each_with_object(Array.new(count) { [] }) do |command, parts|
        parts.min_by { |part| part.sum { |one| work(one) } }&.push(command)
      end
    end

    private

    def work(command)
      command.seconds * (command.alone? ? jobs : 1)
    end
  end
end
