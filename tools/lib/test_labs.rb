# frozen_string_literal: true

require 'fileutils'
require_relative 'test_command'

# The labs of `./run-tests full` and `./run-tests gate`: one for each command that runs at a time.
module TestLabs
  module_function

  # Builds the programs, runs +tests+ (FullTests or a Gate) with +count+ labs, and removes the labs.
  def run(tests, count, **options)
    abort 'run-tests: the build has failed' unless system('./run-tests', 'release', 'compile')
    first = ENV.fetch('GALERA_LAB_TESTS', '/var/tmp/galera-lab-tests')
    folders = [first, *(2..count).map { |number| "#{first}-#{number}" }]
    labs = folders.map { |folder| { 'GALERA_LAB' => folder, 'GALERA_LAB_TESTS' => folder } }
    tests.run(labs, **options) { |*failure| clean_up(*failure) }
  rescue SignalException
    warn "\nrun-tests: interrupted; the same command continues"
  ensure
    labs&.each { |environment| remove(environment) }
  end

  def prepare
    exit 1 unless system('tools/check-host') && system('./run-tests', 'dependencies')
  end

  def remove(environment)
    return if TestCommand.new(%w[lab/lab down], 0).run(environment, 'build/lab-down.log')

    warn "run-tests: cannot remove the lab #{environment['GALERA_LAB']}; see build/lab-down.log"
  end

  # A failed command may have left any of the lab's machines in any state.
  def clean_up(command, environment, kept)
    kind = command.words.first[%r{\A(?:lab|bench)/(.*)}, 1] or return
    logs = File.join(environment['GALERA_LAB'], kind, *(command.words.last if kind == 'scenarios'))
    FileUtils.mv(logs, kept) if File.directory?(logs)
    remove(environment)
  end
end
