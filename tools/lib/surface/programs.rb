# frozen_string_literal: true

require 'open3'
require_relative 'types'

module Surface
  # Commands, options, arguments and exit codes of the native programs, from their `--help`.
  class Programs
    NAMES = %w[planctl plan-orchestrator galera-watch].freeze
    OPTION = /^  (?<flags>-[\w,-]+)(?: (?<value>[A-Z]{2,}\S*))?(?<many> \.\.\.)?(?<required> REQUIRED)?/.freeze
    ARGUMENT = /^  [A-Z]+ (?<value>[A-Z]{2,}\S*)(?<many> \.\.\.)?(?<required> REQUIRED)?/.freeze

    def initialize(tree, listing)
      @tree = tree
      @listing = listing
    end

    def collect
      NAMES.select { |name| File.exist?(@tree.program(name)) }.each do |name|
        add_command(name)
        _, status = Open3.capture2e(@tree.program(name), '--no-such-option')
        @listing.add("command #{name} exit code #{status.exitstatus} when the usage is wrong")
      end
      add_orchestrator
    end

    private

    def help(program, *words)
      @tree.output(@tree.program(program), *words, '--help')
    end

    def add_command(*words)
      command = "command #{words.join(' ')}"
      text = help(*words)
      @listing.add(command)
      matches(text, OPTION).each do |option|
        option[:flags].split(',').each { |flag| add_input("#{command} option #{flag}", option) }
      end
      matches(section(text, 'Positionals:'), ARGUMENT).each.with_index(1) do |argument, place|
        add_input("#{command} argument #{place}", argument)
      end
      section(text, 'Exit ').scan(/\b\d\b/) { |code| @listing.add("#{command} exit code #{code}") }
      section(text, 'Subcommands:').scan(/^  ([a-z]\S*)/) { |(name)| add_command(*words, name) }
    end

    def matches(text, pattern)
      text.lines.filter_map { |line| pattern.match(line) }
    end

    # Up to the next empty line.
    def section(text, beginning)
      text[/^#{beginning}.*?(?:\n\n|\z)/m].to_s
    end

    def add_input(name, match)
      choices = match[:value].to_s[/\{(.*)\}/, 1]
      type = choices ? Types.enum(choices.split(',')) : 'String'
      type = "Variant[#{type}, Array[#{type}]]" if match[:many]
      @listing.add_input(name, match[:value] ? type : 'Boolean', required: match[:required])
    end

    # It has its subcommands in the lines of its usage, and its exit codes in its manual.
    def add_orchestrator
      help('plan-orchestrator').scan(/^ +plan-orchestrator (?:\[[^\]]*\] )*([a-z][a-z-]*)(.*)$/) do |name, rest|
        command = "command plan-orchestrator #{name}"
        @listing.add(command)
        rest.scan(/\[(--[\w-]+)( \w+)?\]/) do |flag, value|
          @listing.add_input("#{command} option #{flag}", value ? 'String' : 'Boolean')
        end
        rest.gsub(/\[[^\]]*\]/, '').split.each_index do |index|
          @listing.add_input("#{command} argument #{index + 1}", 'String', required: true)
        end
      end
      @tree.read('docs/man/plan-orchestrator.8')[/^\.SH EXIT STATUS\n(.*?)^\.SH/m, 1].scan(/^\.B (\d+)$/) do |(code)|
        @listing.add("command plan-orchestrator exit code #{code}")
      end
    end
  end
end
