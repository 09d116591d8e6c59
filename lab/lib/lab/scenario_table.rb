# frozen_string_literal: true

module Lab
  # The definition of a scenario whose rows share one setup. Setup and rows run as the scenario, and the setup calls
  # `run_rows`. Each row must pass alone, and after the rows above it.
  class ScenarioTable
    Row = Data.define(:name, :summary, :body)

    attr_reader :body, :rows

    def initialize(&)
      @rows = []
      instance_eval(&)
    end

    private

    def setup(&body)
      @body = body
    end

    def row(name, summary, &body)
      raise ArgumentError, "row #{name} is defined twice" if rows.any? { it.name == name }

      rows << Row.new(name, summary, body)
    end
  end
end
