# frozen_string_literal: true

require 'open3'
require 'puppet'
require 'puppet_x/plan/shared/native'

# The native library for this machine as it was built, for the specs that run the real engine. PLAN_ENGINES names
# another directory of flavours.
module NativeLibrary
  ROOT = File.expand_path('../..', __dir__)

  module_function

  def path
    all.find { |file| File.basename(File.dirname(file)) == PuppetX::Plan::Native.flavour }
  end

  # As PuppetX::Plan::Native::DIRECTORY
  def directory
    File.expand_path('../..', path)
  end

  # A library with sanitizers needs their runtime in the process before everything else.
  def environment
    runtimes = Open3.capture2('objdump', '-p', path).first.scan(/NEEDED\s+(lib(?:asan|ubsan|tsan)\S*)/).flatten
    return {} if runtimes.empty?

    files = runtimes.map { |name| Open3.capture2('g++', "-print-file-name=#{name}").first.chomp }
    # For the options, see agent.binding in native/tests/agent/CMakeLists.txt.
    options = ENV.fetch('ASAN_OPTIONS', 'detect_leaks=0:use_sigaltstack=0')
    { 'LD_PRELOAD' => files.join(' '), 'ASAN_OPTIONS' => options }
  end

  # The sanitizers of g++ 12 do not support the fork of a process that has threads. The child can hang on a lock of
  # AddressSanitizer's allocator, and ThreadSanitizer neither checks it nor delivers its signals.
  def sanitizer?
    !environment.empty?
  end

  def thread_sanitizer?
    environment['LD_PRELOAD'].to_s.include?('tsan')
  end

  def all
    [ENV.fetch('PLAN_ENGINES', nil), "#{ROOT}/lib/puppet_x/galera/native", "#{ROOT}/build/release/lib",
     "#{ROOT}/build/dev/lib"].compact.flat_map { |directory| Dir.glob("#{directory}/*/#{PuppetX::Plan::Native::FILE}") }
  end
end
