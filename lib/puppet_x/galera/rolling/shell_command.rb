# frozen_string_literal: true

require_relative '../../plan/shared/table'
require_relative '../system/command'
require_relative 'task'

module PuppetX
  module Galera
    module Rolling
      # A shell command from the site's manifest. Unlike the module's own commands, it may print without end, or leave a
      # child that keeps its output open. Only the shell's exit counts.
      class ShellCommand
        QUOTED_BYTES = 500
        # For the last output of a shell that has ended
        OUTPUT_SECONDS = 0.2

        # +name+: the parameter, for messages. +secret+: the command is Sensitive, so its output may hold a secret, too.
        def initialize(name, line, seconds:, secret: false)
          @name = name
          @line = line
          @seconds = seconds
          @secret = secret
        end

        # Runs it, from within a Task. Returns why it has failed, or nil.
        def fault
          reader, writer = IO.pipe
          output = ''.b
          reading = Thread.new { keep_end(reader, output) }
          running = Thread.new { run(writer) }
          unless Task.wait_until(@seconds) { !running.alive? }
            running.kill
            running.join
            return "#{@name} was killed after #{@seconds} s"
          end
          return if running.value.success?

          reading.join(OUTPUT_SECONDS)
          failure(output, running.value)
        end

        private

        # Ruby kills this thread when the agent exits, so an interrupted run leaves no command behind.
        def run(writer)
          pid = spawn(Command.environment, '/bin/sh', '-c', @line,
                      in: File::NULL, out: writer, err: writer, pgroup: true, close_others: true)
          writer.close
          _, status = Process.wait2(pid)
          status
        ensure
          kill(pid) if pid && !status
        end

        def kill(pid)
          Process.kill('KILL', -pid)
          Process.detach(pid)
        rescue Errno::ESRCH
          Puppet.debug("#{@name} has ended by itself")
        end

        def keep_end(reader, output)
          loop do
            text = output + reader.readpartial(65_536)
            output.replace(text.byteslice(-QUOTED_BYTES, QUOTED_BYTES) || text)
          end
        rescue EOFError
          reader.close
        end

        def failure(output, status)
          return "#{@name} has failed" if @secret

          text = output.dup.force_encoding(Encoding::UTF_8).scrub('?').split.join(' ')
          code = status.exitstatus ? "exit status #{status.exitstatus}" : "signal #{status.termsig}"
          "#{@name} has failed: #{text.empty? ? code : Plan::Table.printable(text)}"
        end
      end
    end
  end
end
