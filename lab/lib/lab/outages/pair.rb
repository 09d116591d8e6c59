# frozen_string_literal: true

require_relative 'outage'
require_relative 'pair_course'

module Lab
  # An outage that consists of a standing condition and an event.
  class Pair < Outage
    CONDITIONS = PairConditions.public_instance_methods.sort.freeze
    PLANNED = PairEvents::PlannedWork.public_instance_methods.sort.freeze
    EVENTS = (PairEvents::Failures.public_instance_methods.sort + PLANNED).freeze

    attr_reader :condition, :event
    # It depends on which member is the writer.
    attr_writer :subject

    # The names of all pairs. Conditions and events both take turns, so a few pairs already have each of them.
    def self.shuffled(random)
      conditions, events = [CONDITIONS, EVENTS].map { |list| list.shuffle(random: random) }
      period = conditions.size.lcm(events.size)
      Array.new(conditions.size * events.size) do |at|
        "#{conditions.rotate(at).first}+#{events.rotate(at + (at / period)).first}"
      end
    end

    def initialize(number, setup, name)
      super(number, setup, Random.new(number))
      @condition, @event = name.split('+', 2).map(&:to_sym)
      return if CONDITIONS.include?(condition) && EVENTS.include?(event)

      raise Error, "'#{name}' is not CONDITION+EVENT\nconditions: #{CONDITIONS.join(' ')}\nevents: #{EVENTS.join(' ')}"
    end

    def course(*)
      PairCourse.new(self, *)
    end

    def planned?
      PLANNED.include?(event)
    end

    # A proxy that has lost its way to the writer cannot do what a direct client does.
    def may_move_clients?
      planned? || event == :proxy_loses_writer
    end

    def full?
      event == :all_lose_power
    end

    def may_cause_vote?
      false
    end

    def restarts
      planned? ? (0..0) : (0..1)
    end

    def to_s
      "#{condition}+#{event}"
    end
  end
end
