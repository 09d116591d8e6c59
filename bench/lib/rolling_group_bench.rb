# frozen_string_literal: true

require 'puppet'
require_relative '../../lib/puppet_x/plan/compiler/bundler'
require_relative '../../spec/support/large_group'

# One row of bench/rolling-group. The real daemon runs the real plan, and scripted nodes send what agents would.
class RollingGroupBench
  HEADING = "| nodes | joining, s | asking, s | turns, s | a node in all, ms | status while all wait, ms |\n" \
            '| --- | --- | --- | --- | --- | --- |'

  def initialize(size)
    @size = size
  end

  def call
    @group = LargeGroup.new(@size, ENV.fetch('PLAN_MODULE', File.expand_path('../..', __dir__)))
    joining = seconds { @group.join }
    asking = seconds { @group.ask }
    status = status_ms
    turns = seconds { @group.take_turns }
    phases = [joining, asking, turns]
    "| #{[@size, *phases.map { |one| one.round(2) }, (phases.sum * 1000 / @size).round(1), status].join(' | ')} |"
  ensure
    @group&.stop
  end

  private

  def status_ms
    overview = nil
    took = seconds { overview = @group.overview }
    overview['notices'].size == @size - 1 ? (took * 1000).round : 'fails'
  end

  def seconds
    before = @group.processor_seconds
    yield
    @group.processor_seconds - before
  end
end
