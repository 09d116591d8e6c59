# frozen_string_literal: true

require 'fileutils'
require_relative 'activity'
require_relative 'command'

module PuppetX
  module Galera
    # Runs a command that continues when its caller is interrupted or killed. The next caller waits for its end.
    #
    # The log is locked while the command runs. Its first line is the process group, and its last the exit status.
    class Detached
      # AppArmor and SELinux let mariadbd write to a pipe, but not to the log.
      SCRIPT = 'read -r pid _ </proc/self/stat; echo "$pid"; { "$@"; printf "\nexit status %s\n" "$?"; } 2>&1 | cat'
      ENDED = /\A\d+\n(.*)\nexit status (\d+)\n\z/m.freeze
      # Outside of the agent's unit, it also survives a restart of that.
      SCOPE = %w[systemd-run --scope --collect --quiet --].freeze
      POLL = 0.01
      KILLED = 137

      # The words that take a command out of its caller's unit
      def self.scope
        Process.uid.zero? && File.directory?('/run/systemd/system') ? SCOPE : []
      end

      # +log+ must be on a file system that is empty after each boot. +wrapper+: words before each command.
      def initialize(log, wrapper: [])
        @log = log
        @wrapper = wrapper
      end

      # Like Command.run with a Command::Stall. Both streams of the command are in +err+.
      def run(*argv, timeout:, env: {})
        when_free(timeout) { |log, _| start(@wrapper + argv, env, log) }
        when_free(timeout) do |log, stalled|
          text = log.read.force_encoding(Encoding::UTF_8).scrub('?')
          Command::Result.new(status: (text[ENDED, 2] || KILLED).to_i, out: '', err: text[ENDED, 1] || text,
                              timed_out: stalled).tap { |result| result.stall = timeout if stalled }
        end
      end

      # Returns when no command of an earlier caller is left.
      def wait(stall)
        when_free(stall) { nil } if File.exist?(@log)
      end

      private

      def start(argv, env, log)
        log.truncate(0)
        scope = Detached.scope
        # @type var options: untyped
        options = { in: File::NULL, out: log, err: log, pgroup: true, rlimit_nofile: Command.open_files }
        Process.detach(Kernel.spawn(Command.environment(env), *scope, 'sh', '-c', SCRIPT, 'sh', *argv, **options))
      end

      # Yields the locked log, and whether a command had to be killed for that.
      def when_free(stall)
        FileUtils.mkdir_p(File.dirname(@log), mode: 0o755)
        File.open(@log, File::RDWR | File::CREAT, 0o600) do |log|
          next yield(log, false) if ended?(log, stall)

          kill
          next yield(log, true) if ended?(log, stall)

          raise Puppet::Error, "process group #{group} did not end, even after SIGKILL; check the disks ('dmesg') " \
                               "and #{@log}"
        end
      end

      def ended?(log, stall)
        activity = Activity.new(limit: stall.seconds) { [group] }
        until log.flock(File::LOCK_EX | File::LOCK_NB)
          return false if activity.stalled?

          Kernel.sleep(POLL)
        end
        true
      end

      # 0 until the command has started.
      def group
        File.open(@log, &:gets).to_i
      end

      def kill
        found = group
        Process.kill('KILL', -found) if found > 1
      rescue Errno::ESRCH
        nil # it has just ended
      end
    end
  end
end
