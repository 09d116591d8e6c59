# frozen_string_literal: true

require 'puppet'
require_relative '../../../lib/puppet_x/plan/compiler/bundler'
require_relative '../../../spec/support/fake_member'
require_relative '../../../spec/support/large_group'
require_relative '../../../spec/support/recorded_reports'

module ClusterBench
  # The real daemon with the real plans, and fake members whose watchers repeat a real report.
  class Cluster
    # A FakeMember in a cluster of any size
    class Member < FakeMember
      REPORT = RecordedReports.read('10.11', 'healthy').first

      def initialize(daemon, certname, size)
        super(daemon, certname, [])
        @size = size
        self.election = { cluster_size: size }
        self.details = REPORT[:details]
        self.gauges = REPORT[:gauges]
        self.job_outcomes = { 'doctor' => { state: 'done', result: { findings: [], unchecked: [], facts: {} } } }
      end

      def synced(**fields)
        super(cluster_size: @size, **fields)
      end
    end

    MOST_ROUNDS = 200

    attr_reader :daemon, :names

    def initialize(size, module_root)
      bundle = PuppetX::Plan::Bundler.bundle('galera::cluster', 'galera' => module_root)
      @daemon = LargeGroup::Orchestrator.new.serve(bundle, cluster_size: size)
      @names = (1..size).map { |number| "db#{number}.example.com" }
      @members = names.map { |name| Member.new(daemon, name, size) }
    end

    def join
      @members.each(&:join).each(&:report_state)
      rounds_until { health == 'healthy' }
    end

    # Each watcher reports once, and its agent runs if the orchestrator asks for that.
    def round
      @members.each(&:step)
    end

    def recover
      @members.each { |member| member.server = 'held' }
      rounds_until { @members.all? { |member| member.server == 'running' } && health == 'healthy' }
    end

    # Watchers go on reporting while the block runs.
    def serving
      stopping = false
      watchers = Thread.new { round && sleep(1) until stopping }
      yield
    ensure
      stopping = true
      watchers.join
    end

    def get(path)
      response = daemon.call('GET', path, daemon.own)
      raise response.body unless response.code == '200'
    end

    private

    def health
      daemon.get("#{ReusableDaemon::CLUSTER}/overview")['health']
    end

    # An agent run takes a second at least.
    def rounds_until
      MOST_ROUNDS.times do
        round
        return if yield

        sleep 1
      end
      raise "the cluster stays #{health}"
    end
  end
end
