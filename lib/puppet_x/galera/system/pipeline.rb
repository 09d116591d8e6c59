# frozen_string_literal: true

require 'tempfile'
require_relative 'client_words'
require_relative 'command'

module PuppetX
  module Galera
    # Runs commands joined by pipes, without a shell and with a deadline. Meant for much data: nothing of it passes
    # through Ruby. However it ends, no process is left.
    class Pipeline
      QUOTED = 2000

      # commands:: arrays of arguments; a command's standard output feeds the next
      # input::    path of the file that feeds the first
      # output::   path of the file that is written by the last
      # env::      variables beside those of all commands
      def initialize(commands, input: File::NULL, output: File::NULL, env: {})
        @commands = commands
        @input = input
        @output = output
        @environment = Command.environment(env)
      end

      # Raises Puppet::Error with the words of the first command that failed, as seen along the pipe.
      def run(timeout:)
        errors = @commands.map { Tempfile.new('galera-pipeline') }
        waiters = spawn_all(errors)
        deadline = Command.monotonic + timeout
        ended = waiters.all? { |waiter| waiter.join([deadline - Command.monotonic, 0].max) }
        raise Puppet::Error, "#{names} did not finish within #{timeout} s" unless ended

        check(waiters, errors)
      ensure
        kill(waiters || [])
        (errors || []).each(&:close!)
      end

      private

      def spawn_all(errors)
        source = File.open(@input, 'rb')
        waiters = []
        @commands.each_with_index do |command, index|
          following, sink = index == @commands.size - 1 ? [nil, File.open(@output, 'w')] : IO.pipe
          pid = Process.spawn(@environment, *command, in: source, out: sink, err: errors[index].fileno)
          waiters << Process.detach(pid)
          [source, sink].each(&:close)
          source = following
        end
        waiters
      rescue Errno::ENOENT => e
        kill(waiters)
        raise Puppet::Error, e.message
      end

      # A command whose reader went away dies of SIGPIPE: the reader's own error is the one to show.
      def check(waiters, errors)
        failures = waiters.each_index.reject { |index| waiters[index].value.success? }
        return if failures.empty?

        index = failures.find { |failed| waiters[failed].value.termsig != Signal.list['PIPE'] } || failures.first
        program = @commands[index].first
        said = words(program, File.read(errors[index].path).scrub('?').strip)
        said = "failed with #{waiters[index].value}" if said.to_s.empty?
        raise Puppet::Error, "#{program}: #{said[-QUOTED..] || said}"
      end

      # A client prints what it was fed with, which is a user's data.
      def words(program, text)
        ClientWords.client?(program) ? ClientWords.tell(text) : text
      end

      def names
        @commands.map(&:first).join(' | ')
      end

      def kill(waiters)
        waiters.select(&:alive?).each do |waiter|
          Process.kill('KILL', waiter.pid)
        rescue Errno::ESRCH
          next
        end
        waiters.each(&:join)
      end
    end
  end
end
