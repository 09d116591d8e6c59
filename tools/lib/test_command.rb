# frozen_string_literal: true

# A command of `./run-tests full`, and about how many minutes it takes beside another one on two cores.
class TestCommand
  # After TERM, for its own clean-up
  GRACE_SECONDS = 60

  attr_reader :words, :minutes

  # Divides commands into parts of about equal length. Each part begins with its longest.
  def self.shards(commands, count)
    ordered = commands.sort_by.with_index { |command, at| [-command.minutes, at] }
    ordered.each_with_object(Array.new(count) { [] }) do |command, parts|
      parts.min_by { |part| part.sum(&:minutes) } << command
    end
  end

  # The +limit+, in seconds, leaves time to build a root tree or an earlier release first.
  def initialize(words, minutes, limit: 60 * (25 + (3 * minutes)))
    @words = words
    @minutes = minutes
    @limit = limit
  end

  def to_s
    words.join(' ')
  end

  # For the folder of its result
  def name
    to_s.scan(/~?\w[\w.]*/).join('-')
  end

  # Returns whether it has passed. However this ends, nothing of its process group is left.
  def run(environment, log)
    waiter = Process.detach(Process.spawn(environment, *words, in: File::NULL, %i[out err] => [log, 'a'], pgroup: true))
    return waiter.value.success? if waiter.join(@limit)

    fail_with(log, "it has not ended within #{@limit} s")
  rescue Errno::ENOENT => e
    fail_with(log, e.message)
  ensure
    stop(waiter) if waiter
  end

  private

  def fail_with(log, reason)
    File.write(log, "\ntest-full: #{reason}\n", mode: 'a')
    false
  end

  def stop(waiter)
    Process.kill(:TERM, -waiter.pid)
    waiter.join(GRACE_SECONDS)
    Process.kill(:KILL, -waiter.pid)
  rescue Errno::ESRCH
    nil # all have ended
  end
end
