# frozen_string_literal: true

require_relative 'fault_play'
require_relative 'faults'

module Failover
  # Plays each case with the module and with Galera alone, and prints a line for each round.
  class FaultTrial
    FAST_SECONDS = 2.5

    def initialize(patterns, options)
      @faults = Faults::ALL.select { |name, _| patterns.empty? || patterns.any? { |one| File.fnmatch?(one, name) } }
      abort "test-failover: the cases are #{Faults::ALL.keys.join(', ')}" if @faults.empty?
      @options = options
    end

    def call
      verdicts = @faults.group_by { |_, fault| fault.shape }.flat_map do |shape, faults|
        cases = faults * @options[:rounds]
        controls = @options[:control] ? play_alone(shape, cases) : []
        Cluster.form(shape, watched: true) do |cluster|
          cases.zip(controls).map { |(name, fault), alone| play(cluster, name, fault, alone) }
        end
      end
      puts "#{verdicts.count(true)} passed, #{verdicts.count(false)} failed"
      verdicts.all?
    end

    private

    def play_alone(shape, cases)
      Cluster.form(shape, watched: false) { |cluster| cases.map { |_, fault| FaultPlay.new(cluster).call(fault) } }
    end

    def play(cluster, name, fault, alone)
      result = FaultPlay.new(cluster).call(fault)
      problems = problems_of(fault.expects, result, alone)
      puts "#{problems.empty? ? 'passed' : "FAILED (#{problems.join(', ')})"} #{name}: #{describe(result)}" \
           "#{" | Galera alone: #{describe(alone)}" if alone}"
      cluster.keep_logs(name) if problems.any?
      problems.empty?
    end

    def problems_of(expects, result, alone)
      { 'rows are lost' => result.lost_rows.positive?,
        'timers stay changed' => !result.timers_restored,
        'quorum is lost' => result.lost_quorum && expects != :outage && !alone&.lost_quorum,
        'not whole by itself' => !result.whole && (alone.nil? || alone.whole),
        'slow' => expects == :fast && result.stall > FAST_SECONDS,
        'a watcher has acted' => expects == :untouched && result.acted }.select { |_, applies| applies }.keys
    end

    def describe(result)
      ["#{result.stall} s, then #{result.later} s", ('no quorum' if result.lost_quorum), ('forced' unless result.whole),
       ("errors #{result.errors.join(' ')}" if result.errors.any?)].compact.join(', ')
    end
  end
end
