# frozen_string_literal: true

require_relative 'full_suite'
require_relative 'full_tests'

# The tests of a release, within a limit of time: the benchmarks, what every release needs, and then as many of the
# other commands of `./run-tests full` as fit.
class Gate
  MINUTES = 150
  # The figures of the README, and the cost of an agent run
  BENCHMARKS = { 'bench/agent --rounds 15 --no-verdict' => 2, 'bench/archiving --rounds 1' => 4,
                 'bench/downtime --rounds 1 --megabytes 100 --case power_cut --case writer_killed ' \
                 '--case writer_reboots' => 15 }.freeze
  SCENARIOS = %w[one-of-each transfer-on-debian11 debian13 sizes module-upgrade manifest-of-0.6.0 transfers-from-0.6.0
                 production second-site upgrade-package standby-orchestrator dump-with-writer-table grantee-cut-armed
                 grantee-cut-used grantee-cut-token grantee-cut-started donor-fails-mariabackup].freeze
  ALWAYS = ['./run-tests sanitizers', './run-tests searches', './run-tests long_specs', 'tools/test-proxy',
            *%w[replica_moves fence dump].map { |part| "tools/test-backup #{part}" },
            *SCENARIOS.map { |name| "lab/scenarios #{name}" }].freeze

  # The commands for a +commit+, as the arguments of `new`
  def self.commands(commit)
    seed = commit[0, 6].hex
    own = { './run-tests lab specs native restores lint' => 30,
            "lab/outages --pairs --seed #{seed} --count 8" => 20, "lab/outages --seed #{seed} --count 3" => 10,
            "env GALERA_SEEDS=#{seed}-#{seed + 3} tools/test-backup differential" => 5,
            "env GALERA_SEEDS=#{seed}-#{seed + 7} tools/test-backup replica_cuts" => 5 }
    full = FullSuite.commands.to_h { |command| [command.to_s, command] }
    always = full.fetch_values(*ALWAYS)
    { benchmarks: estimated(BENCHMARKS), required: TestCommand.shards(estimated(own) + always, 1).first,
      others: (full.values - always).shuffle(random: Random.new(seed)) }
  end

  def self.estimated(minutes)
    minutes.map { |line, estimate| TestCommand.new(line.split, estimate) }
  end

  # +folder+ keeps the results of each commit. Of the other commands, those that earlier gates ran least come first.
  def initialize(commands, folder:, commit:, out: $stdout)
    @out = out
    @settings = { folder: File.join(folder, commit), commit: commit, out: out, attempts: 1 }
    @benchmarks, @required, others = commands.fetch_values(:benchmarks, :required, :others)
    @others = others.sort_by.with_index do |command, at|
      [Dir.glob("*/#{command.name}/result.json", base: folder).size, at]
    end
  end

  # Benchmarks have the machine to themselves. See FullTests#run for the arguments.
  def run(environments, deadline:, &clean_up)
    tests(@benchmarks).run(environments.take(1), deadline: deadline, &clean_up)
    tests(@required + @others).run(environments, deadline: deadline, &clean_up)
  end

  def forget
    FileUtils.rm_rf(@settings[:folder])
  end

  # Returns whether the gate is passed. One of the other commands counts only if it has run.
  def report
    measured = tests(@benchmarks)
    measured.finished.each { |command| @out.puts('', "== #{command}", measured.log(command).lines.last(25)) }
    taken = tests(@others).finished
    @out.puts '', "#{taken.size} of the #{@others.size} other commands of ./run-tests full had their turn"
    tests(@benchmarks + @required + taken).report
  end

  private

  def tests(commands)
    FullTests.new(commands, **@settings)
  end
end
