# frozen_string_literal: true

require 'json'
require 'open3'
require 'optparse'
require 'zlib'
require_relative 'report'
require_relative 'results'
require_relative 'runner'
require_relative 'table'

module Tiers
  # The command line of ./run-tests. It works in the project's directory.
  class Cli
    USAGE = <<~TEXT
      usage: ./run-tests [ci|release] [OPTION...] [TEXT...]

      Installs and builds what the tests need, and runs one tier of tools/tiers.txt:

          (none)     the unit tests, the plan tests, the specs, and a real recovery and restore.
                     Where the lab cannot run, it skips what needs the lab and says so.
          ci         what .ci/run adds to that for each change
          release    all other tests, for hours. It continues with the commands that have not passed.

      With TEXT, it runs only the commands that contain one. Results and logs are in build/test-results.

    TEXT
    # Many commands of the short tiers wait for servers. A release's commands each run up to nine machines.
    JOBS = { 'readme' => 3, 'ci' => 3, 'release' => 2 }.freeze

    # Returns the exit code.
    def self.main(arguments)
      $stdout.sync = true
      new(arguments).call ? 0 : 1
    rescue OptionParser::ParseError, Error => e
      warn "run-tests: #{e.message}"
      2
    rescue SignalException
      warn "\nrun-tests: interrupted"
      130
    end

    def initialize(arguments)
      @options = {}
      @texts = parser.parse(arguments, into: @options)
      @tier = Table::TIERS.include?(@texts.first) ? @texts.shift.to_s : 'readme'
      @table = Table.new
      @results = Results.new(File.join('build/test-results', folder), commit)
      @report = Report.new(@results)
    end

    def call
      commands = selected
      return list(commands) if @options[:list]
      return record(commands) if @options[:record]

      needs = IO.popen(%w[tools/check-host --missing], &:read).lines(chomp: true)
      needs.empty? ? run(commands) : run_without_lab(commands, needs)
    end

    private

    def parser
      OptionParser.new(USAGE) do |on|
        on.on('--list', 'only show the commands, their times and their results so far')
        on.on('--shard K/N', %r{\A\d+/\d{1,3}\z}, 'run part K of N, which take about the same time') do |text|
          part, parts = text.split('/').map(&:to_i)
          part.between?(1, parts) ? [part, parts] : raise(OptionParser::InvalidArgument, text)
        end
        on.on('--restart', "forget these commands' results first")
        on.on('--jobs N', /\A[1-9]\d*\z/, 'run N commands at a time (default: 3, for a release 2)')
        on.on('--record', 'only write the times of the commands that have passed into tools/tiers.txt')
      end
    end

    def selected
      part, parts = @options.fetch(:shard, [1, 1])
      shard = Table.shards(@table.commands(@tier), parts, JOBS.fetch(@tier)).fetch(part - 1)
      return shard if @texts.empty?

      @texts.flat_map do |text|
        found = shard.select { |command| command.line.include?(text) }
        found.any? ? found : raise(Error, "no command of the tier '#{@tier}' contains '#{text}'; --list shows them")
      end.uniq
    end

    def list(commands)
      @report.summary(commands)
      puts "With #{jobs} at a time, these take about #{(Table.duration(commands, jobs) / 60).ceil} minutes. " \
           "#{commands.count(&:measured?)} of the #{commands.size} times are measured."
      true
    end

    def record(commands)
      passed = commands.select { |command| @results.passed?(command) }
      @table.record(passed.to_h { |command| [command.line, @results.of(command).fetch('seconds')] })
      puts "#{Table::PATH} now has the measured times of #{passed.size} commands"
      true
    end

    def run(commands, left_out = [], needs = [])
      return false unless system(release? ? 'tools/prepare-tests --release' : 'tools/prepare-tests')

      @results.forget(commands) if @options[:restart] || !release?
      Runner.new(@results, @report, 'SEED' => seed).run(commands.reject { |one| @results.passed?(one) }, jobs)
      @report.failures(commands)
      @report.summary(commands, left_out, needs)
      commands.all? { |command| @results.passed?(command) }
    end

    # Only the README's tier runs on a host that lacks what the lab +needs+.
    def run_without_lab(commands, needs)
      list = needs.map { |need| "\n  - #{need}" }.join
      raise Error, "the tier '#{@tier}' runs the lab, which needs#{list}" unless @tier == 'readme'

      puts 'This machine cannot run the lab. All other tests run, and the summary names what was skipped.'
      run(commands.filter_map(&:without_lab), commands.reject(&:without_lab), needs)
    end

    def release?
      @tier == 'release'
    end

    def jobs
      @options.fetch(:jobs, JOBS.fetch(@tier)).to_i
    end

    # A release must not count the results of the one before.
    def folder
      release? ? "release-#{version}" : @tier
    end

    def version
      JSON.parse(File.read('metadata.json')).fetch('version')
    end

    # The commit, with a mark if files differ from it. An unpacked archive has none.
    def commit
      name, status = Open3.capture2e('git describe --always --abbrev=8 --dirty --exclude="*"')
      status.success? ? name.strip : 'unknown'
    end

    # Each version draws other random outages. They do not depend on the commit, so that a fix meets the same ones.
    def seed
      (Zlib.crc32(version) % 1_000_000).to_s
    end
  end
end
