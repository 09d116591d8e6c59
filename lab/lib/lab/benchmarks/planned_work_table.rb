# frozen_string_literal: true

module Lab
  # The results of PlannedWorkBench, for people.
  module PlannedWorkTable
    ROW = '  %-13s %9s %6s %9s %5s %16s %6s %23s'
    HEADING = ['clients', 'succeeded', 'stale', 'deadlock', 'cut', 'first statement', 'other',
               'pause: median, longest'].freeze
    GOALS = 'goals: in planned work a pause under 2 s, and at most one error for each pooled connection and move'

    module_function

    # `results`: by work, the ClientRequests of each round
    def lines(results)
      tables = results.flat_map do |work, rounds|
        kinds = rounds.map(&:by_kind)
        rows = kinds.first.keys.sort.map { |kind| row(kind, kinds.map { |round| round.fetch(kind) }) }
        ["#{work}, rounds: #{rounds.size}", format(ROW, *HEADING), *rows, '']
      end
      [*tables, GOALS]
    end

    # The pause of a round is its longest request.
    def row(kind, rounds)
      pauses = rounds.map(&:longest_seconds).sort
      format(ROW, kind, *rounds.inject(:+).counts.values_at(:done, :stale, :deadlock, :cut, :first, :other),
             [pauses[pauses.size / 2], pauses.last].map { |seconds| format('%.2f s', seconds) }.join(', '))
    end
  end
end
