# frozen_string_literal: true

require_relative 'command'

module Tiers
  class Error < StandardError; end

  # Reads and updates tools/tiers.txt, which lists the commands of each tier with their times.
  class Table
    PATH = 'tools/tiers.txt'
    TIERS = %w[readme ci release].freeze
    ENTRY = /\A *(?<estimate>~)?(?<seconds>\d+) +(?<line>\S.*?)\s*\z/.freeze

    # Divides commands into +count+ parts that take about the same time with +jobs+ commands at once.
    def self.shards(commands, count, jobs)
      ordered = commands.sort_by.with_index { |command, at| [-duration([command], jobs), at] }
      ordered.each_with_object(Array.new(count) { [] }) do |command, parts|
        parts.min_by { |part| duration(part, jobs) }&.push(command)
      end
    end

    # The seconds that commands take if +jobs+ of them always run at once
    def self.duration(commands, jobs)
      commands.sum(0.0) { |command| command.seconds.fdiv(command.alone? ? 1 : jobs) }
    end

    def initialize(path = PATH)
      @path = path
      @tiers = TIERS.to_h { |name| [name, []] }
      tier = nil
      File.foreach(path, chomp: true).with_index(1) { |text, number| tier = read(text, tier, "#{path}:#{number}") }
    end

    def commands(tier)
      @tiers.fetch(tier)
    end

    # Writes measured seconds, by command line, into the file. All else in it stays as it is.
    def record(seconds)
      updated = File.readlines(@path).map do |text|
        line = text[ENTRY, 'line']
        line && seconds.key?(line) ? "#{seconds.fetch(line).to_s.rjust(5)}  #{line}\n" : text
      end
      File.write(@path, updated.join)
    end

    private

    # Returns the tier to which the next line belongs.
    def read(text, tier, place)
      return tier if text.match?(/\A\s*(#|\z)/)

      heading = TIERS.find { |name| text.strip == "[#{name}]" }
      return heading if heading

      line = text[ENTRY, 'line']
      unless tier && line
        raise Error, "#{place}: expected one of [#{TIERS.join('], [')}], or below it seconds and a command"
      end

      commands(tier) << Command.new(line, text[ENTRY, 'seconds'].to_i, measured: !text[ENTRY, 'estimate'])
      tier
    end
  end
end
