# frozen_string_literal: true

require 'shellwords'
require_relative 'test_names'

module Tiers
  # Compares the project's tests with the commands of the tiers. It works in the project's directory.
  #
  # A test is a spec file, a check on real servers, a test of ctest, a scenario, or a program that runs tests. Exactly
  # one command must run it, or two that divide it by an RSpec tag. Further commands may repeat it under other
  # conditions: with another Debian, Puppet, rclone, seed or CMake preset.
  class Coverage
    # What a command runs of a test. +tag+ is that of RSpec's --tag, or nil for all examples.
    Run = Struct.new(:test, :conditions, :tag, :line)

    PROGRAMS = '{tools/{check,lint,test}-*,tools/crash-sweep,lab/*outages,lab/*-sweep}'
    # check-host tests the machine, and check-selinux needs the policy of Enterprise Linux.
    NO_TESTS = %w[tools/check-host tools/check-selinux].freeze
    CONDITION = /\A(debian1[13]|puppet\d|openvox\d+|ruby[\d.]+|current-rclone|dev|tsan|GALERA_SEEDS=.*)\z/

    # +lines+ are the commands of all tiers. The block gets options of ctest, and returns the name and the command of
    # each test that they select.
    def initialize(lines, scenarios, &ctest)
      @lines = lines
      @ctest = ctest
      @names = TestNames.new
      @programs = Dir.glob(PROGRAMS).select { |path| File.executable?(path) } - NO_TESTS
      @tests = [*@names.specs, *scenarios.map { |name| "scenario #{name}" },
                *ctest.call([]).keys.map { |name| "ctest #{name}" }]
    end

    def problems
      runs = @lines.flat_map { |line| runs_of(Shellwords.split(line), line) }.group_by(&:test)
      [*(runs.keys - @tests).map { |test| "#{test} does not exist, but this runs it: #{runs.fetch(test)[0].line}" },
       *@tests.flat_map { |test| problems_of(test, runs.fetch(test, [])) },
       *unused_programs.map { |program| "#{program} is in no tier" },
       *unbuilt_sources.map { |source| "#{source} is not in the CMakeLists.txt beside it" }]
    end

    private

    def problems_of(test, runs)
      return ["#{test} is in no tier"] if runs.empty?

      groups = runs.group_by(&:conditions).values
      repeat = groups.find { |group| !group.one? && !whole?(group) }
      return ["#{test} runs more than once: #{lines_of(repeat)}"] if repeat

      groups.any? { |group| whole?(group) } ? [] : ["#{test} runs only in part: #{lines_of(runs)}"]
    end

    def lines_of(runs)
      runs.map(&:line).join('; ')
    end

    def whole?(runs)
      tags = runs.map(&:tag)
      tags == [nil] || (tags.size == 2 && tags.any? { |tag| tags.include?("~#{tag}") })
    end

    def runs_of(words, line, conditions = words.grep(CONDITION))
      return ctest_runs(words, line, conditions) if words.include?('ctest')

      tag = TestNames.after(words, '--tag').first || (words & %w[--example -e]).first
      tests_of(words).map { |test| Run.new(test, conditions, tag, line) }
    end

    # A test of ctest may itself run specs. The labels are those of the release's build, whatever the preset.
    def ctest_runs(words, line, conditions)
      @ctest.call(TestNames.after(words, '--preset').drop(1) - %w[--verbose]).flat_map do |name, command|
        relative = command.map { |word| word.delete_prefix("#{Dir.pwd}/") }
        [Run.new("ctest #{name}", conditions, nil, line), *runs_of(relative, line, conditions)]
      end
    end

    def tests_of(words)
      @names.specs_of(words) + @names.scenarios_of(words).map { |name| "scenario #{name}" }
    end

    def unused_programs
      @programs - @lines.flat_map { |line| Shellwords.split(line) }
    end

    def unbuilt_sources
      Dir.glob('native/tests/*/*_test.cc').reject do |source|
        File.read(File.join(File.dirname(source), 'CMakeLists.txt')).split(/[\s()]/).include?(File.basename(source))
      end
    end
  end
end
