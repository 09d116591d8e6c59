# frozen_string_literal: true

require 'shellwords'

module Tiers
  # Compares the project's tests with the commands of the tiers. It works in the project's directory.
  #
  # A test is a spec file, a check on real servers, a test of ctest, a scenario, or a program that runs tests. Exactly
  # one command must run it, or two that divide it by an RSpec tag. Further commands may repeat it under other
  # conditions: with another Debian, Puppet, rclone, seed or CMake preset.
  class Coverage
    # What a command runs of a test. +tag+ is that of RSpec's --tag, or nil for all examples.
    Run = Struct.new(:test, :conditions, :tag, :line)

    SPECS = '{spec,lab/spec,native/tests}/**/*_{spec,check}.rb'
    PROGRAMS = '{tools/{check,lint,test}-*,tools/crash-sweep,lab/*outages,lab/*-sweep}'
    # check-host tests the machine, and check-selinux needs the policy of Enterprise Linux.
    NO_TESTS = %w[tools/check-host tools/check-selinux].freeze
    # The programs that choose their spec files themselves
    FOLDERS = { 'tools/test-bolt' => 'spec/bolt', 'tools/test-comparison' => 'spec/comparison',
                'tools/test-connectors' => 'spec/connectors',
                'tools/test-probe' => 'spec/probe', 'tools/test-proxy' => 'spec/proxy',
                'tools/test-transfer' => 'spec/transfer', 'tools/test-standby' => 'native/tests/standby' }.freeze
    CONDITION = /\A(debian1[13]|puppet7|openvox\d+|ruby[\d.]+|current-rclone|dev|tsan|GALERA_SEEDS=.*)\z/.freeze

    # +lines+ are the commands of all tiers. The block gets options of ctest, and returns the name and the command of
    # each test that they select.
    def initialize(lines, scenarios, &ctest)
      @lines = lines
      @ctest = ctest
      @specs = Dir.glob(SPECS).grep_v(%r{\Aspec/fixtures/}).sort
      @programs = Dir.glob(PROGRAMS).select { |path| File.executable?(path) }.sort - NO_TESTS
      @tests = @specs + scenarios.map { |name| "scenario #{name}" } + ctest.call([]).keys.map { |name| "ctest #{name}" }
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

      tag = after(words, '--tag').first || (words & %w[--example -e]).first
      tests_of(words).map { |test| Run.new(test, conditions, tag, line) }
    end

    # A test of ctest may itself run specs. The labels are those of the release's build, whatever the preset.
    def ctest_runs(words, line, conditions)
      @ctest.call(after(words, '--preset').drop(1) - %w[--verbose]).flat_map do |name, command|
        relative = command.map { |word| word.delete_prefix("#{Dir.pwd}/") }
        [Run.new("ctest #{name}", conditions, nil, line), *runs_of(relative, line, conditions)]
      end
    end

    def tests_of(words)
      return after(words, 'lab/scenarios').map { |name| "scenario #{name}" } if words.include?('lab/scenarios')
      return ["spec/backup/#{after(words, 'tools/test-backup').first}_check.rb"] if words.include?('tools/test-backup')
      return [consistency_check(words)] if words.include?('tools/test-consistency')

      own = FOLDERS.slice(*words).values
      return own.flat_map { |folder| specs_in(folder, '.rb') } if own.any?
      return [] unless words.any? { |word| word.match?(%r{\A(rspec|tools/test-on)\b}) }

      words.grep(%r{\A(lab/)?spec\b}).flat_map { |word| specs_named(word) }
    end

    def consistency_check(words)
      "spec/consistency/#{(words & %w[repairs votes]).first || 'cluster'}_check.rb"
    end

    # RSpec gets folders, files, and patterns that the shell expands.
    def specs_named(word)
      return specs_in(word, '_spec.rb') if File.directory?(word)

      word.include?('*') ? Dir.glob(word) : [word]
    end

    def specs_in(folder, ending)
      @specs.select { |path| path.start_with?("#{folder}/") && path.end_with?(ending) }
    end

    def after(words, word)
      words.drop_while { |one| one != word }.drop(1)
    end

    def unused_programs
      @programs - @lines.flat_map { |line| Shellwords.split(line) }
    end

    def unbuilt_sources
      Dir.glob('native/tests/*/*_test.cc').sort.reject do |source|
        File.read(File.join(File.dirname(source), 'CMakeLists.txt')).split(/[\s()]/).include?(File.basename(source))
      end
    end
  end
end
