# frozen_string_literal: true

require_relative 'broken_share'
require_relative 'incomplete_course'
require_relative '../benchmarks/two_clusters'

module Lab
  # Gives each IncompleteOutage to a fenced cluster of the module and to one of Galera alone, at the same time.
  class IncompleteSweep
    BACKUP = { 'key' => 'the lab encrypts its backups with this', 'repository' => Settings::REPOSITORY,
               'binlogs' => true, 'fenced' => true }.freeze
    VALUES = { 'galera::watcher::health_port' => 9200, 'backups' => { 'nightly' => BACKUP } }.freeze
    # After the last boot, for Galera's own recovery and for one with agent runs
    GALERA_SECONDS = 40
    PLAN_SECONDS = 180

    def initialize(outages)
      @outages = outages
      @server = Server.new
    end

    # Returns the exit code. Raises if a cluster loses a row, or does not become whole when the site is.
    def call
      form
      results = @outages.map { |outage| compare(outage).tap { |result| report(outage, *result) } }
      failed = results.count { |ours, alone| alone && !ours }
      puts "without an operator: the module #{results.count(&:first)}, Galera alone #{results.count(&:last)}"
      puts "#{results.size - failed} passed, #{failed} failed"
      failed.zero? ? 0 : 1
    end

    private

    def form
      FileUtils.rm_rf(Dir.glob(File.join(Settings.repository_dir, '*')))
      @clusters = TwoClusters.new(VALUES)
      @clusters.agents.first.run('systemctl', 'start', 'galera-backup-nightly')
      Shell.wait_until('the fences', seconds: PLAN_SECONDS, every: 1) do
        @clusters.agents.all? { |one| File.exist?(File.join(one.disk, 'var/lib/galera-archive/nightly/fence/armed')) }
      end
    end

    def compare(outage)
      @clusters.forget_runs
      Shell.in_parallel(%i[with_module with_galera_alone]) { |side| send(side, outage) }
    end

    def with_module(outage)
      course = IncompleteCourse.new(outage, @clusters.agents)
      seconds = nil
      BrokenShare.unmounted(@clusters.agents.values_at(*outage.without_share)) do
        @server.stop_orchestrator unless outage.orchestrator?
        seconds = course.call(outage.orchestrator? ? PLAN_SECONDS : GALERA_SECONDS)
      end
      @server.start_orchestrator
      course.repair(by_hand: false)
      @clusters.await_agents
      seconds
    end

    def with_galera_alone(outage)
      course = IncompleteCourse.new(outage, @clusters.hand)
      course.call(GALERA_SECONDS).tap { course.repair(by_hand: true) }
    end

    def report(outage, *results)
      ours, alone = results.map { |seconds| seconds ? "#{seconds.round} s" : 'down' }
      Shell.puts_locked "#{outage.number}: the module #{ours}, Galera alone #{alone} (#{outage})"
    end
  end
end
