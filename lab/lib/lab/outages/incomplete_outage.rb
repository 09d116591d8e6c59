# frozen_string_literal: true

module Lab
  # An outage of all members after which the site is not whole. Members are indexes, so that two clusters can have it.
  class IncompleteOutage
    MEMBERS = [0, 1, 2].freeze
    # Longer than a starting server waits for a Primary component by default
    LATE_SECONDS = 40

    # `away` fails first and does not return. `stops` has pairs of a method of Machine and a member, or is empty if all
    # lose power at one moment. `boots` has the second at which each member boots.
    attr_reader :number, :away, :without_share, :stops, :boots

    def initialize(seed, number)
      random = Random.new((seed * 1000) + number)
      @number = number
      @away = maybe(MEMBERS, random)
      @without_share = maybe(present, random)
      @stops = draw_stops(random)
      @boots = draw_boots(random)
      @orchestrator = random.rand(3).positive?
    end

    def present
      MEMBERS - [away]
    end

    def orchestrator?
      @orchestrator
    end

    def to_s
      [("#{away} is away" if away), stops.empty? ? 'all cut' : stops.map { |pair| pair.join(' ') }.join(', '),
       boots.map { |member, at| "#{member} boots at #{at} s" }.join(', '),
       ("#{without_share} lacks the share" if without_share), ('no orchestrator' unless orchestrator?)]
        .compact.join('; ')
    end

    private

    def maybe(members, random)
      members.sample(random: random) if random.rand(2).zero?
    end

    def draw_stops(random)
      return [] if random.rand(2).zero?

      present.shuffle(random: random).map { |member| [%i[cut shut_down].sample(random: random), member] }
    end

    def draw_boots(random)
      late = !(away || without_share) || random.rand(4).zero?
      moments = [0, 3].take(present.size - 1) << (late ? LATE_SECONDS : 6)
      present.shuffle(random: random).zip(moments).to_h
    end
  end
end
