# frozen_string_literal: true

require_relative 'command'
require_relative 'error'
require_relative 'subject'

module Tiers
  # Reads and updates tools/tiers.txt, which lists the commands of the short tiers and of each subject.
  class Table
    PATH = 'tools/tiers.txt'
    SHORT = %w[readme ci].freeze
    HEADING = /\A\[(?<name>[a-z0-9-]+)\]\s*\z/
    PATTERNS = /\A(?<kind>sources|also) +(?<patterns>\S.*)\z/
    ENTRY = /\A(?<gate>gate)? *(?<estimate>~)?(?<seconds>\d+) +(?<line>\S.*?)\s*\z/
    # Times differ by this factor between hosts, and with the commands that run beside them.
    FAR_OFF = 2

    # +gate+ has the long tests that a release must pass.
    attr_reader :gate

    def initialize(path = PATH)
      @path = path
      @sections = SHORT.to_h { |name| [name, Subject.new(name)] }
      @gate = []
      section = nil
      File.foreach(path, chomp: true).with_index(1) do |text, number|
        section = read(text, section, "#{path}:#{number}") unless text.match?(/\A\s*(#|\z)/)
      end
    end

    def short(tier)
      @sections.fetch(tier).commands
    end

    def subjects
      @sections.except(*SHORT).values
    end

    def long
      subjects.flat_map(&:commands)
    end

    def commands
      @sections.values.flat_map(&:commands)
    end

    # Writes measured seconds, by command line, in place of estimates and of times that are far off. Returns the number
    # of lines that have changed.
    def record(seconds)
      before = File.readlines(@path)
      after = before.map do |text|
        entry = ENTRY.match(text)
        measured = entry && seconds[entry[:line].to_s]
        next text unless entry && measured && (entry[:estimate] || far_off?(entry[:seconds].to_i, measured))

        "#{entry[:gate].to_s.ljust(4)}#{measured.to_s.rjust(6)}  #{entry[:line]}\n"
      end
      File.write(@path, after.join)
      (after - before).size
    end

    private

    # Less than a minute changes no estimate.
    def far_off?(listed, measured)
      (listed - measured).abs > 60 && [listed, measured].max > FAR_OFF * [listed, measured].min
    end

    # Returns the section to which the next line belongs.
    def read(text, section, place)
      name = text[HEADING, 'name']
      return @sections[name] ||= Subject.new(name) if name

      unless section && (add_command(text, section) || add_patterns(text, section))
        raise Error, "#{place}: expected [NAME], or below it 'sources PATH…', 'also PATH…', or seconds and a command"
      end

      section
    end

    def add_command(text, section)
      entry = ENTRY.match(text)
      return unless entry

      command = Command.new(entry[:line].to_s, entry[:seconds].to_i, measured: !entry[:estimate])
      gate << command if entry[:gate]
      section.commands << command
    end

    def add_patterns(text, section)
      found = PATTERNS.match(text)
      return unless found

      patterns = found[:patterns].to_s.split.flat_map { |pattern| Subject.expand(pattern) }
      (found[:kind] == 'sources' ? section.sources : section.also).concat(patterns)
    end
  end
end
