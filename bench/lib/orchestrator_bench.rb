# frozen_string_literal: true

# The daemon under load: its workloads, the goals and the table.
module OrchestratorBench
  GROUPS = %w[G7 G8 G9 G10 PG].freeze

  # What ends a bench before there is a table.
  Error = Class.new(StandardError)
end

require_relative 'orchestrator_bench/load'
require_relative 'orchestrator_bench/postgres'
require_relative 'orchestrator_bench/run'
require_relative 'orchestrator_bench/sqlite'
