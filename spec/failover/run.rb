# frozen_string_literal: true

# The program of tools/test-failover.

require 'optparse'
require_relative 'cost_trial'
require_relative 'fault_trial'
require_relative 'joiner_trial'
require_relative 'power_trial'
require_relative 'soak_trial'

TRIALS = {
  'faults' => Failover::FaultTrial,
  'joiner' => Failover::JoinerTrial,
  'soak' => Failover::SoakTrial,
  'power' => Failover::PowerTrial,
  'cost' => Failover::CostTrial
}.freeze

$stdout.sync = true
options = { rounds: 1, minutes: 1, seed: 0, control: true, watcher: 'build/release/bin/galera-watch' }
name, *cases = OptionParser.new do |known|
  known.on('--rounds N', Integer)
  known.on('--minutes N', Integer)
  known.on('--seed N', Integer)
  known.on('--[no-]control')
  known.on('--watcher FILE')
end.parse(ARGV, into: options)
trial = TRIALS.fetch(name) { abort "test-failover: the trials are #{TRIALS.keys.join(', ')}" }
Failover::Cluster.prepare_host(options.fetch(:watcher))
exit trial.new(cases, options).call
