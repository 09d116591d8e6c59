# frozen_string_literal: true

require 'fileutils'
require_relative 'checks/votes'
require_relative 'scenario_table'

module Lab
  # A named course of events on real machines, with what must come of it. Scenarios are defined in lab/lib/lab/scenarios
  # and run by lab/scenarios; each makes the state it starts from, so that any of them can be run alone.
  class Scenario
    class Failed < StandardError; end

    REGISTRY = {} # rubocop:disable Style/MutableConstant -- filled by define
    # What mariadbd says when it was started with --wsrep-new-cluster, and only then.
    BOOTSTRAP_LINE = 'WSREP: Connecting with bootstrap option: 1'
    MEMBERS = 3
    # The module's default. Among the values of `change`, it ends `manual_runs`.
    WATCHED = { 'galera::watcher::agent_runs' => true }.freeze

    class << self
      # What members are unless a scenario says otherwise: see Cluster#choose_platforms.
      attr_accessor :platforms
      # Whether the last one failed: what it left is nothing to begin with. What its members run with, beside the usual.
      attr_accessor :spoilt, :runs_with
    end
    self.platforms = {}

    attr_reader :name, :summary, :table_rows

    def self.define(name, summary, rows = [], &body)
      raise ArgumentError, "scenario #{name} is defined twice" if REGISTRY.key?(name)

      REGISTRY[name] = new(name, summary, body, rows)
    end

    # See ScenarioTable.
    def self.table(name, summary, &)
      table = ScenarioTable.new(&)
      define(name, summary, table.rows, &table.body)
    end

    # How often the mariadbd of any of these was started with --wsrep-new-cluster since its disk was new.
    def self.bootstraps(members)
      Shell.in_parallel(members) { |machine| machine.server_log.scan(BOOTSTRAP_LINE).size }.sum
    end

    def initialize(name, summary, body, rows = [])
      @name = name
      @summary = summary
      @body = body
      @table_rows = rows
      @cluster = Cluster.new
    end

    # The same table with these rows alone
    def only(row_names)
      rows = table_rows.select { row_names.include?(it.name) }
      self.class.new("#{name}/#{row_names.join(',')}", summary, @body, rows)
    end

    # Returns nil when all went as it must, else what did not.
    def call
      FileUtils.rm_rf(log_dir)
      FileUtils.mkdir_p(log_dir)
      Machine.quick_puppet = true
      Environment.manual_runs = false
      @rows_left = table_rows.dup
      without_votes { instance_exec(&@body) }
      expect @rows_left.empty?, 'the setup has not run the rows'
      nil
    rescue Failed, Error => e
      self.class.spoilt = true
      keep_journals
      "#{e.message}\n(agent runs and journals are in #{log_dir})"
    rescue StandardError => e
      self.class.spoilt = true
      "the scenario itself is broken: #{e.full_message(highlight: false)}"
    end

    # The path in the project of the file that defines the scenario
    def file
      @body.source_location.first.delete_prefix("#{File.expand_path('../../..', __dir__)}/")
    end

    def log_dir
      Settings.path('scenarios', name)
    end

    private

    attr_reader :cluster

    # Runs each row with these arguments, and the block before each. A failed row leaves the cluster in an unknown
    # state, so it ends the scenario.
    def run_rows(*)
      while (row = @rows_left.shift)
        note "row #{row.name}: #{row.summary}"
        from = Shell.now
        yield if block_given?
        instance_exec(*, &row.body)
        note "row #{row.name} has passed in #{(Shell.now - from).round} s"
      end
    rescue Failed, Error => e
      left = "\nrows that have not run: #{@rows_left.map(&:name).join(',')}" if @rows_left.any?
      raise Failed, "row #{row.name}: #{e.message}#{left}"
    end

    # A vote often causes another failure, so it is reported with that.
    def without_votes
      votes = Votes.new
      cluster.before_removal = votes.method(:read)
      begin
        yield
      rescue Failed, Error => e
        failure = e.message
      end
      found = [*(votes.complaints(cluster.members) unless @provokes_vote), *failure]
      expect found.empty?, found.join("\n")
    end

    # For a scenario that gives members different rows, or keeps one from applying them.
    def provokes_vote
      @provokes_vote = true
    end

    def member(number)
      Machine.new(Settings.member_name(number))
    end

    def server
      cluster.server
    end

    def expect(condition, otherwise)
      raise Failed, otherwise unless condition
    end

    def note(text)
      Shell.say("#{name}: #{text}")
    end

    # How many members the cluster has; said before it is made, where it is not the usual number.
    attr_writer :size

    def size
      @size || MEMBERS
    end

    # Whether the catalog has to install MariaDB; said before the members are made, where a scenario is about that.
    # Its agents start exactly as a user's do.
    def from_nothing=(wanted)
      @from_nothing = wanted
      Machine.quick_puppet = !wanted
    end

    # Members with new disks, and an orchestrator that knows of none. `values` go to site.pp. Where a scenario is not
    # about platforms, they are those that lab/scenarios was given.
    def fresh_cluster(values = {}, platforms = self.class.platforms)
      cluster.choose_platforms(platforms)
      cluster.fresh(count: size, installed: !@from_nothing)
      self.class.spoilt = false
      change(values)
      @bootstraps = nil # there were none, and its birth is to come
    end

    # Whatever happens, people are told how it is. `command`: also by `puppet galera status`.
    def expect_told(command: false)
      told = ToldStatus.new(cluster)
      complaint = told.complaint || (told.complaint_of_command if command)
      expect complaint.nil?, "the status is not true: #{complaint}"
    end

    # Watchers start no agent runs. It is the first line of a scenario that is about certain runs or their order.
    def manual_runs
      Environment.manual_runs = true
    end

    # What members run with from now on. Nobody goes on with them who wants the usual.
    def change(values)
      Environment.manual_runs = false if values >= WATCHED
      own = values.reject { |key, _| WATCHED.key?(key) }
      self.class.runs_with = Environment.manual_runs ? Environment::MANUAL_RUNS.merge(own) : own
      declare(own)
    end

    # What site.pp looks up; the rest is as usual.
    def declare(values = {})
      server.environment.write({ 'cluster_size' => size }.merge(values))
    end

    # A whole cluster that runs with these values: the one that is there, a saved one, or a new one, which is saved.
    def formed_cluster(values = {})
      cluster.choose_platforms(self.class.platforms)
      running = running_values
      change(values)
      saved = SavedCluster.new(cluster, Settings.member_names(size))
      if running != self.class.runs_with
        usual = running && running <= Environment::MANUAL_RUNS
        saved.exist? ? saved.restore { change(values) } : form_and_save(saved, values, fresh: !usual)
      end
      self.class.spoilt = false
      @bootstraps = self.class.bootstraps(cluster.members) # its birth, and what other scenarios made of it
    end

    # Those of the cluster that is there; nil if it is not whole, or not as wanted. An earlier command leaves the usual
    # ones, with or without `manual_runs`, or marks its cluster as spoilt.
    def running_values
      return unless as_wanted? && ClusterTable.new(cluster).complaints.empty?
      return if cluster.members.any? { |machine| kept_copies_of(machine).any? }

      manual = member(1).try('pgrep', '-f', 'galera-watch.* --no-agent-runs').ok?
      self.class.runs_with || (manual ? Environment::MANUAL_RUNS : {})
    end

    # Without `fresh`, the running cluster gets the values, and is not saved.
    def form_and_save(saved, values, fresh:)
      if fresh
        fresh_cluster(values)
      else
        @bootstraps = self.class.bootstraps(cluster.members)
      end
      expect_ok keep(cluster.run(cluster.members, *AgentRun::BESIDE_WATCHER))
      expect_whole
      saved.save if fresh
    end

    def kept_copies_of(machine)
      Dir.glob('var/lib/mysql.diverged-*', base: machine.disk).map { |path| "/#{path}" }
    end

    # The members that the scenario speaks of, of the platforms that were chosen, as a scenario left them that passed.
    def as_wanted?
      !self.class.spoilt && cluster.members.map(&:name) == Settings.member_names(size) && cluster.as_chosen?
    end

    def run_together
      note 'puppet agent -t on all members at the same time'
      run_on(cluster.members).tap { expect_told }
    end

    def run_on(machines)
      keep(cluster.run(machines, *lock_arguments))
    end

    # With a block: called with each line of output as it comes, while the agent runs.
    def run_agent(machine, *, &)
      note "puppet agent -t on #{machine.name}"
      keep([AgentRun.new(machine, *lock_arguments, *).call(&)]).tap { expect_told }.first
    end

    def lock_arguments
      Environment.manual_runs ? [] : AgentRun::BESIDE_WATCHER
    end

    def keep(outcomes)
      outcomes.each do |run|
        @runs = (@runs || 0) + 1
        File.write(File.join(log_dir, format('%<at>02d-%<name>s.log', at: @runs, name: run.name)),
                   "#{run.output}\nexit code #{run.code} (#{run.meaning})\n")
      end
    end

    def expect_ok(outcomes)
      runs = [outcomes].flatten
      bad = runs.reject(&:ok?)
      expect bad.empty?, "agent runs failed: #{AgentRun.table(bad).join('; ')}" unless bad.empty?
      expect_no_dead_letters runs
    end

    # No plan may fail over what happens in a scenario, whoever is down.
    def expect_no_dead_letters(runs)
      letters = runs.flat_map(&:dead_letters)
      expect letters.empty?, "a plan failed: #{letters.join}"
    end

    # `restarts`: how often it may have been bootstrapped beside what was known before, its birth at least.
    def expect_whole(restarts: 0..0)
      complaints = ClusterTable.new(cluster).complaints
      expect complaints.empty?, "the cluster is not whole: #{complaints.join('; ')}"
      count = self.class.bootstraps(cluster.members)
      before = @bootstraps || 1
      expect restarts.cover?(count - before),
             "the members' journals tell of #{count} bootstraps, where #{before} were before and #{restarts} may be new"
      @bootstraps = count
      expect_told(command: true)
    end

    # A run that ended before a slower member had registered lacks its address, and the next run adds it.
    def complete_address_lists
      short = cluster.members.reject do |machine|
        setting = machine.try('grep', '-rhs', '^wsrep_cluster_address', '/etc/mysql', '/etc/my.cnf.d').out
        cluster.members.all? { |other| other.name == machine.name || setting.include?(other.address) }
      end
      note "#{names(short)} must still add addresses" unless short.empty?
      expect_ok run_on(short)
    end

    def expect_second_run_changes_nothing
      outcomes = expect_databases_untouched { run_together }
      codes = outcomes.to_h { |run| [run.name, run.code] }
      expect codes.values.all?(&:zero?), "exit codes are #{codes}, not all 0"
      changes = reported_changes(outcomes)
      expect changes.empty?, "changes were reported: #{changes.join}"
      expect_reports('unchanged')
      expect_whole
    end

    def reported_changes(runs) = runs.flat_map { |run| run.output.lines.grep(%r{Notice: /Stage}) }

    # The last report of each member, as the report processor wrote it on the server, has this status.
    def expect_reports(status)
      found = cluster.members.to_h { |machine| [machine.name, server.last_report(machine.certname)&.fetch('status')] }
      expect found.values.uniq == [status], "the last reports on the server say #{found}, not #{status}"
    end

    # What the cluster's plan remembers, as the orchestrator tells it.
    def cluster_variables
      view = cluster.status['orchestrator']
      view.dig('state', 'processes', "galera::cluster[#{Settings::CLUSTER}]", 'variables') || {}
    end

    def database_pids
      cluster.status['members'].to_h { |member| [member['certname'], member.dig('service', 'main_pid')] }
    end

    # What the block does leaves every mariadbd running as the process it was.
    def expect_databases_untouched
      before = database_pids
      expect before.values.all? { |pid| pid&.positive? }, "not every mariadbd runs: #{before}"
      result = yield
      after = database_pids
      expect after == before, "mariadbd was stopped or restarted: process ids #{before} became #{after}"
      result
    end

    def keep_journals
      Machine.all_existing.each { |machine| machine.copy_journal(File.join(log_dir, "#{machine.name}.journal")) }
    end
  end
end
