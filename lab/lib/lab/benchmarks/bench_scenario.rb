# frozen_string_literal: true

require 'forwardable'

module Lab
  # A benchmark that is built as a scenario, for its cluster. Subclasses have `measure`, which fills @results, and
  # `table`.
  class BenchScenario < Scenario
    # All scenarios share what they know of the lab's cluster.
    class << self
      extend Forwardable
      def_delegators :superclass, :platforms, :spoilt, :spoilt=, :runs_with, :runs_with=
    end

    def initialize(name)
      super(name, 'benchmark', proc { measure })
      @results = {}
    end

    # Prints the table. The exit code says whether all was done without a loss, not whether the goal is met.
    def run
      complaint = nil
      ScenarioRunner.prepare(cluster)
      ScenarioRunner.remember_spoilt_cluster(cluster.spoilt_file) { complaint = call }
      puts('', table) if @results.any?
      warn complaint if complaint
      complaint ? 1 : 0
    end
  end
end
