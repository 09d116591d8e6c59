# frozen_string_literal: true

require 'json'
require 'optparse'
require 'zlib'
require_relative 'checkout'
require_relative 'report'
require_relative 'results'
require_relative 'runner'
require_relative 'schedule'
require_relative 'selection'
require_relative 'table'

module Tiers
  # The command line of ./run-tests. It works in the project's directory.
  class Cli
    USAGE = <<~TEXT
      usage: ./run-tests [ci|changed|release|rotation] [OPTION...] [TEXT...]

      Installs and builds what the tests need, and runs commands of tools/tiers.txt:

          (none)     the unit tests, the plan tests, the specs, and a real recovery and restore.
                     Where the lab cannot run, it skips what needs the lab and says so.
          ci         what .ci/run adds to that for each change
          changed    the long tests that concern the files which your branch has changed
          release    the gate: the long tests that a release must pass, in at most four hours
          rotation   all long tests, or with --hours those that have not passed for longest

      The last three continue with the commands that have not passed. With TEXT, only the commands run that contain
      one. Results and logs are in build/test-results.

    TEXT
    # Many commands of the short tiers wait for servers. A long test runs up to nine machines.
    SHORT_JOBS = 3
    LONG_JOBS = 2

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
      @tier = (Table::SHORT + Selection::LONG).include?(@texts.first) ? @texts.shift.to_s : 'readme'
      raise Error, "--since is an option of './run-tests changed'" if @options[:since] && @tier != 'changed'

      checkout = Checkout.new
      @table = Table.new
      @selection = Selection.new(@tier, @table, checkout, @options[:since])
      @schedule = Schedule.new(@options.fetch(:jobs, @selection.long? ? LONG_JOBS : SHORT_JOBS).to_i)
      @results = results(checkout)
      @report = Report.new(@results)
    end

    def call
      wanted = selected
      return record(wanted) if @options[:record]

      commands = in_time(wanted)
      return list(commands, wanted - commands) if @options[:list]

      needs = IO.popen(%w[tools/check-host --missing], &:read).lines(chomp: true)
      return run_without_lab(commands, needs) if needs.any?

      announce(commands, wanted - commands) if @selection.long?
      commands.empty? || run(commands)
    end

    private

    def parser
      OptionParser.new(USAGE) do |on|
        on.on('--list', 'only show the commands, their times and their results so far')
        on.on('--since COMMIT', 'for changed: compare with this commit, not with the upstream branch or main')
        on.on('--subject NAME,...', Array, 'run only the commands of these subjects')
        on.on('--hours N', /\A\d+(?:\.\d+)?\z/, 'run only the most urgent commands, for about this time')
        on.on('--shard K/N', %r{\A\d+/\d{1,3}\z}, 'run part K of N, which take about the same time') do |text|
          part, parts = text.split('/').map(&:to_i)
          part.between?(1, parts) ? [part, parts] : raise(OptionParser::InvalidArgument, text)
        end
        on.on('--restart', 'also run the commands that have passed')
        on.on('--jobs N', /\A[1-9]\d*\z/, 'run N commands at a time (default: 3, for long tests 2)')
        on.on('--record', 'only write measured times into tools/tiers.txt, where it has estimates or is far off')
      end
    end

    # All long tests share their results, so that the rotation knows what has run for a change or a release.
    def results(checkout)
      folder, tree = @selection.long? ? ['long', checkout.tree] : [@tier, nil]
      Results.new(File.join('build/test-results', folder.to_s), checkout.commit, tree) do |command, earlier|
        @selection.holds?(command, earlier)
      end
    end

    # Shards follow the table's order, which is the same on each machine.
    def selected
      all = @selection.commands(@results)
      all &= @options[:subject].flat_map { |name| subject(name).commands } if @options[:subject]
      part, parts = @options.fetch(:shard, [1, 1])
      all &= @schedule.shards(@table.commands & all, parts).fetch(part - 1)
      @texts.empty? ? all : all & @texts.flat_map { |text| containing(text, all) }
    end

    def subject(name)
      @table.subjects.find { |one| one.name == name } ||
        raise(Error, "there is no subject '#{name}'; there are: #{@table.subjects.map(&:name).join(', ')}")
    end

    def containing(text, commands)
      found = commands.select { |command| command.line.include?(text) }
      found.any? ? found : raise(Error, "no command of the tier '#{@tier}' contains '#{text}'; --list shows them")
    end

    def in_time(commands)
      return commands unless @options[:hours]

      due = due(commands)
      commands - (due - @schedule.within(@options[:hours].to_f * 3600, due))
    end

    def due(commands)
      @options[:restart] || !@selection.long? ? commands : commands.reject { |command| @results.passed?(command) }
    end

    def list(commands, postponed)
      @report.summary(commands)
      announce(commands, postponed)
      true
    end

    def announce(commands, postponed)
      due = due(commands)
      lines = [*@selection.reasons, "#{due.size} of #{commands.size} commands have to run. " \
                                    "With #{@schedule.jobs} at a time, they take about #{minutes(due)} minutes."]
      lines << "--hours leaves out #{postponed.size} more, which take #{minutes(postponed)} minutes." if postponed.any?
      puts lines
    end

    def minutes(commands)
      @schedule.seconds(commands).ceildiv(60)
    end

    def record(commands)
      passed = commands.select { |command| @results.last_pass(command).positive? }
      count = @table.record(passed.to_h { |command| [command.line, @results.last(command).fetch('seconds')] })
      puts "#{passed.size} commands have a measured time, and #{count} lines of #{Table::PATH} have changed"
      true
    end

    def run(commands, left_out = [], needs = [])
      return false unless system(@selection.long? ? 'tools/prepare-tests --release' : 'tools/prepare-tests')

      due = due(commands)
      @results.forget(due) if @options[:restart] || !@selection.long?
      began = Process.clock_gettime(Process::CLOCK_MONOTONIC)
      Runner.new(@results, @report, 'SEED' => seed).run(due, @schedule.jobs)
      puts "#{due.size} commands took #{((Process.clock_gettime(Process::CLOCK_MONOTONIC) - began) / 60).ceil} minutes."
      @report.failures(commands)
      @report.summary(commands, left_out, needs)
      commands.all? { |command| @results.passed?(command) }
    end

    # Only the README's tier runs on a host that lacks what the lab +needs+.
    def run_without_lab(commands, needs)
      list = needs.map { |need| "\n  - #{need}" }.join
      raise Error, "the tier '#{@tier}' runs the lab, which needs#{list}" unless @tier == 'readme'

      puts 'This machine cannot run the lab. All other tests run, and the summary names what was skipped.'
      left_out, others = commands.partition(&:boots_machines?)
      run(others, left_out, needs)
    end

    # Each version draws other random outages. They do not depend on the commit, so that a fix meets the same ones.
    def seed
      (Zlib.crc32(JSON.parse(File.read('metadata.json')).fetch('version')) % 1_000_000).to_s
    end
  end
end
