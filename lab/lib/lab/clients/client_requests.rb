# frozen_string_literal: true

module Lab
  # What clients noticed in a period: the lines that bench/workloads/pool/README.md describes, with their 'kind'.
  class ClientRequests
    DEADLOCK = 1213
    COMMITTED = %w[release read stale done].freeze
    # By the step at which a request has ended. A read is the first statement of its own transaction.
    OUTCOMES = { 'done' => :done, 'stale' => :stale, 'later' => :cut, 'commit' => :cut, 'first' => :first,
                 'read' => :first, 'borrow' => :other, 'release' => :other }.freeze

    attr_reader :events

    def initialize(events)
      @events = events
    end

    def +(other)
      ClientRequests.new(events + other.events)
    end

    def by_kind
      events.group_by { |event| event['kind'] }.transform_values { |own| ClientRequests.new(own) }
    end

    # The number of requests by outcome
    def counts
      outcomes = events.map { |event| event['error'] == DEADLOCK ? :deadlock : OUTCOMES.fetch(event['step']) }
      Hash.new(0).merge(outcomes.tally)
    end

    # What must never happen in planned work
    def faults
      counts.slice(:stale, :deadlock, :cut)
    end

    def commits
      events.select { |event| COMMITTED.include?(event['step']) }
    end

    def members
      commits.map { |event| event['member'] }.uniq
    end

    def longest_seconds
      events.map { |event| event['seconds'] }.max.to_f
    end

    def to_s
      "#{by_kind.transform_values(&:counts)}; the longest request took #{longest_seconds.round(2)} s"
    end
  end
end
