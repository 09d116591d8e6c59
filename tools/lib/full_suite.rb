# frozen_string_literal: true

require 'open3'
require_relative 'test_command'

# The commands of `./run-tests full`. It is used in the project's directory.
module FullSuite
  WITH_MARIADB = 'tools/with-mariadb debian12 ruby -r rspec/core -e RSpec::Core::Runner.invoke --'
  # For each spec/**/*_check.rb that needs more than MariaDB
  RUNNERS = { 'bolt/tasks' => 'tools/test-bolt', 'comparison/cluster' => 'tools/test-comparison',
              'probe/server' => 'tools/test-probe', 'proxy/cluster' => 'tools/test-proxy',
              'transfer/site' => 'tools/test-transfer',
              'plans/absence_mutants' => 'bundle exec rspec spec/plans/absence_mutants_check.rb',
              'backup/bucket_pause' => 'tools/test-backup bucket_pause --tag ~long' }.freeze
  OTHERS = [
    './run-tests sanitizers', './run-tests searches', './run-tests long_specs',
    'ctest --preset release --no-tests=error --label-regex full',
    'tools/test-standby', 'tools/record-reports --dry-run', 'tools/test-backup upstream debian13',
    'tools/test-proxy debian13', 'tools/test-transfer debian13',
    *%w[bucket bucket_replica bucket_runs].map { |part| "tools/test-backup #{part} current-rclone" },
    *%w[puppet7 openvox8 openvox9 ruby2.7].map { |puppet| "tools/test-on #{puppet}" },
    'lab/incomplete-outages --count 5',
    'lab/outages --known --seed 1', 'lab/outages --pairs --seed 1 --count 13', 'lab/outages --seed 1 --count 5'
  ].freeze
  # They repeat others at greater length, for changes to the C++ code or to uploads.
  LONG = ['./run-tests sanitized_searches', 'tools/test-backup bucket_pause --tag long',
          'tools/test-backup bucket_pause current-rclone'].freeze
  # Estimates, for the shards and the time limits. The first match counts.
  MINUTES = {
    /sanitized_searches/ => 90,
    /sanitizers|--pairs|tag long|pause current/ => 30,
    /outages --|test-on|slow-recovery-and/ => 15,
    /record-reports|searches|long_specs|upstream|ctest|test-transfer|test-proxy|with-history|production\z/ => 10,
    /-fails-\w+\z|second-site|one-of-each|restore-po|bucket_pause|differential|replica_cuts/ => 10,
    /\Atools|unfit-member|faults-and|turns-with|zones/ => 5,
    /upgrade|how-to|standby|keys-|site-[lrm]|-from-0|manifest-of|-outages|cluster-life/ => 5,
    // => 2
  }.freeze

  module_function

  def commands(long: false)
    [*checks, *OTHERS, *(LONG if long), *scenarios].map do |line|
      TestCommand.new(line.split, MINUTES.find { |pattern, _| pattern.match?(line) }.last)
    end
  end

  def checks
    Dir.glob('**/*_check.rb', base: 'spec').sort.map do |file|
      name = file.delete_suffix('_check.rb')
      RUNNERS.fetch(name) do
        name.start_with?('backup/') ? "tools/test-backup #{File.basename(name)}" : "#{WITH_MARIADB} spec/#{file}"
      end
    end
  end

  def scenarios
    listed, status = Open3.capture2('lab/scenarios', '--list')
    abort 'test-full: lab/scenarios --list has failed; run tools/install-dependencies' unless status.success?
    listed.lines.map { |line| "lab/scenarios #{line.split.first}" }
  end
end
