# frozen_string_literal: true

require_relative '../differential/dump'

module Upstream
  State = Struct.new(:dump, :contents)

  # What went amiss in a rehearsal after some tests, as lines. Those about a test's objects have its suffix.
  class Outcome
    # +live+: the State of both members. +restored+: nil after a refusal. +problems+: what the product has reported.
    def initialize(live, restored, problems)
      first, second = live
      @apart = Differential::Dump.differences(first.dump, [second.dump])
      @refusal = problems.first unless restored
      @alarms = problems + first.contents.differences(second.contents) { |sequences| sequences }
      @wrong = restored ? wrong(restored, live) : []
    end

    # The last seqno that a refused restore could reach
    def refused_after
      @refusal.to_s[/position (?:is )?(\d+)/, 1]&.to_i
    end

    # Whether each line is known to be about one of these tests
    def attributable?(suffixes)
      !@refusal && (@apart + @alarms + @wrong).all?(Regexp.union(suffixes))
    end

    # With its details
    def verdict(suffix)
      apart, alarms, wrong = [@apart, @alarms, @wrong].map { |lines| lines.grep(/#{suffix}/) }
      return [apart.empty? ? 'refused' : 'refused where the members differ', [@refusal, *apart]] if @refusal
      return ['wrong', wrong] if wrong.any?
      return ['equal to a member where the members differ', alarms.first(2) + apart] if apart.any?

      [alarms.empty? ? 'equal' : 'false alarm', alarms]
    end

    private

    def wrong(restored, live)
      Differential::Dump.differences(restored.dump, live.map(&:dump)) +
        live.map { |member| restored.contents.differences(member.contents) }.inject(:&)
    end
  end
end
