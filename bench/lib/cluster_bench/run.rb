# frozen_string_literal: true

require_relative '../../../spec/support/operator_host'
require_relative '../median'
require_relative 'cluster'

module ClusterBench
  # One column of bench/large-cluster
  class Run
    PAGES = { 'the overview, for the page and the status' => '/plan/v1/overview', 'the metrics' => '/metrics',
              'the timeline' => "#{ReusableDaemon::CLUSTER}/timeline" }.freeze
    # Those that ask the orchestrator. Without --yes, a change is only previewed.
    COMMANDS = ['status', 'members', 'history', 'doctor --ignore backup,standby', 'copy_store --directory .',
                'maintenance db3 on --reason x', 'restart', 'stop', 'start --dry-run', 'pause --reason x',
                'resume', 'rebuild db3', 'exclude db3', 'bootstrap db3', 'switchover', 'backup --dry-run',
                'compare --dry-run', 'forget_replica db9'].freeze
    REPEATS = 5

    def self.table(sizes, commands:)
      columns = sizes.map { |size| new(size).call(commands: commands) }
      rows = columns.first.keys.map { |name| [name, *columns.map { |column| column.fetch(name).round(1) }] }
      [['ms', *sizes.map { |size| "#{size} members" }], ['---'] * (sizes.size + 1), *rows]
        .map { |row| "| #{row.join(' | ')} |" }
    end

    def initialize(size)
      @cluster = Cluster.new(size, ENV.fetch('PLAN_MODULE', OperatorHost::ROOT))
    end

    def call(commands:)
      figures = { 'all members join' => processor_ms { @cluster.join },
                  'all watchers report once' => median { processor_ms { @cluster.round } } }
      PAGES.each { |name, path| figures[name] = median { processor_ms { @cluster.get(path) } } }
      figures['an outage of all, and the recovery'] = processor_ms { @cluster.recover }
      commands ? figures.merge(@cluster.serving { time_commands }) : figures
    ensure
      @cluster.daemon.stop
    end

    private

    def time_commands
      host = OperatorHost.new(@cluster.daemon)
      orchestrator = ['--orchestrator', "https://localhost:#{@cluster.daemon.port}"]
      all = { '`puppet --version`' => %w[--version] }
      COMMANDS.each { |line| all["`#{line.split.first}`"] = ['galera', *line.split, *orchestrator] }
      all.transform_values { |words| median { elapsed_ms { host.run('puppet', *words, chdir: host.directory) } } }
    ensure
      host.remove
    end

    def median(count = REPEATS, &block)
      Median.median(Array.new(count, &block))
    end

    def processor_ms
      before = @cluster.daemon.processor_seconds
      yield
      1000 * (@cluster.daemon.processor_seconds - before)
    end

    def elapsed_ms
      began = Process.clock_gettime(Process::CLOCK_MONOTONIC)
      yield
      1000 * (Process.clock_gettime(Process::CLOCK_MONOTONIC) - began)
    end
  end
end
