# frozen_string_literal: true

module Lab
  # The results of PlannedWorkBench, for people.
  module PlannedWorkTable
    ROW = '%-40s %8s %6s %9s %6s %7s %14s %10s %19s %5s'
    HEADING = ['work', 'lifetime', 'took', 'committed', 'failed', 'writers', 'longest commit', 'over 0.5 s',
               'longest transaction', 'load'].freeze
    GOALS = 'goals: in planned work 0 failed, and no commit over 0.5 s; commits within 2 s of a new Primary component'

    module_function

    # `results`: by work and lifetime of the connections
    def lines(results)
      details = results.flat_map do |(work, lifetime), result|
        details_of(result).map { |text| "#{work}, lifetime #{lifetime}: #{text}" }
      end
      [format(ROW, *HEADING), *results.map { |key, result| row(*key, result) }, *details, GOALS]
    end

    def row(work, lifetime, result)
      commit, transaction = %w[commit transaction].map { |what| format('%.2f s', result["longest_#{what}"]) }
      writers = result['first_commits'].keys.map { |route| route.split.last }.uniq.size
      format(ROW, work, "#{lifetime} s", "#{result['seconds'].round} s", result['committed'],
             result['failures'].values.sum, writers, commit, result['slow_commits'], transaction,
             result['load'].round(1))
    end

    def details_of(result)
      failover = "commits again #{result['failover'].round(2)} s after the new Primary component" if result['failover']
      [*result['failures'].map { |kind, count| "#{count} failed at #{kind}" }, *failover]
    end
  end
end
