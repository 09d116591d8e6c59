# frozen_string_literal: true

require_relative 'activity'
require_relative 'client_words'

module PuppetX
  module Galera
    # Runs one command with a deadline and never through a shell.
    #
    # The output is kept in memory (both streams are meant to be short); a command that outlasts its deadline is killed
    # together with the processes it started. A program that cannot be started is a result like any other, with the
    # status that a shell gives: 127 if it is not there, 126 if it may not be run.
    module Command
      Result = Struct.new(:status, :out, :err, :timed_out, :program, keyword_init: true) do
        # The Stall that ended it, if any.
        attr_accessor :stall

        def ok?
          !timed_out && status.zero?
        end

        # What to show when it failed: the error stream, else the output, else the status. Of a client of MariaDB only
        # its errors, without the statement and the values that it prints with them.
        def complaint
          return "the command made no progress for #{stall.seconds} seconds and was killed" if stall
          return 'the command timed out and was killed' if timed_out

          text = [err, out].map { |stream| stream.to_s.strip }.find { |stream| !stream.empty? }
          text = ClientWords.tell(text) if text && ClientWords.client?(program) && !NOT_STARTED.include?(status)
          text ? ClientWords.without_values(text) : "exit status #{status}"
        end
      end

      # A timeout for work that grows with the data: only +seconds+ without progress end it (see Activity). +pids+:
      # optional, other processes whose progress counts, such as the server that a client waits for.
      # +activity+ is set to that of the running command.
      Stall = Struct.new(:seconds, :pids) { attr_accessor :activity }

      NOT_FOUND = 127
      NOT_EXECUTABLE = 126
      NOT_STARTED = [NOT_FOUND, NOT_EXECUTABLE].freeze
      # An operator's options for tar and its compressors could leave files out.
      ENVIRONMENT = { 'LC_ALL' => 'C', 'LANG' => 'C', 'LANGUAGE' => nil,
                      'TAR_OPTIONS' => nil, 'GZIP' => nil, 'XZ_OPT' => nil, 'XZ_DEFAULTS' => nil }.freeze
      # Where programs are looked for after the folders of the agent's own PATH. A unit or a cron job may leave next to
      # nothing of that, and Puppet adds only /usr/sbin and /sbin.
      FOLDERS = %w[/usr/local/sbin /usr/local/bin /usr/sbin /usr/bin /sbin /bin].freeze
      READ_SIZE = 65_536
      PIPE_SIZE = 65_536
      # systemd's default hard limit. MariaDB allocates memory for each one, and a container may allow a billion.
      OPEN_FILES = 524_288

      module_function

      # argv::    program and arguments
      # timeout:: seconds in all, or a Stall
      # env::     variables beside those of all commands
      # input::   what it reads from its standard input: no more than a pipe holds
      def run(*argv, timeout: 30, env: {}, input: '')
        in_reader = given(input)
        out_reader, out_writer = IO.pipe
        err_reader, err_writer = IO.pipe
        pid = Process.spawn(environment(env), *argv,
                            in: in_reader, out: out_writer, err: err_writer, pgroup: true, close_others: true,
                            rlimit_nofile: open_files)
        [out_writer, err_writer].each(&:close)
        collect(pid, out_reader, err_reader, timeout).tap { |result| result.program = argv.first }
      rescue Errno::ENOENT, Errno::EACCES => e
        status = e.is_a?(Errno::ENOENT) ? NOT_FOUND : NOT_EXECUTABLE
        Result.new(status: status, out: '', err: "#{argv.first}: #{e.message}", timed_out: false)
      ensure
        [in_reader, out_reader, out_writer, err_reader, err_writer].each { |io| io.close if io && !io.closed? }
      end

      # The variables of a command, and of whatever it starts.
      def environment(more = {})
        ENVIRONMENT.merge('PATH' => folders.join(':')).merge(more)
      end

      # The soft and hard limit for a command. MariaDB's programs keep a file open for each table.
      def open_files
        soft, hard = Process.getrlimit(:NOFILE)
        [OPEN_FILES.clamp(soft, hard), hard]
      end

      # The program's file, or nil. +more+: the folders that are searched after those of the PATH.
      def which(program, more = FOLDERS)
        folders(more).map { |folder| File.join(folder, program) }.find { |file| program?(file) }
      end

      def program?(file)
        File.file?(file) && File.executable?(file)
      end

      def folders(more = FOLDERS)
        (ENV.fetch('PATH', '').split(':') + more).reject(&:empty?).uniq
      end
      private_class_method :folders

      # A pipe that holds it all, so that nobody has to wait for a reader.
      def given(input)
        raise ArgumentError, "#{input.bytesize} bytes are too many for a pipe" if input.bytesize > PIPE_SIZE

        reader, writer = IO.pipe
        writer.write(input)
        reader
      ensure
        writer&.close
      end
      private_class_method :given

      def monotonic
        Process.clock_gettime(Process::CLOCK_MONOTONIC)
      end

      def collect(pid, out_reader, err_reader, timeout)
        buffers = { out_reader => +'', err_reader => +'' }
        stall = timeout if timeout.is_a?(Stall)
        finished = stall ? drain_while_active(buffers, pid, stall) : drain(buffers, monotonic + timeout)
        Process.kill('KILL', -pid) unless finished
        _, status = Process.wait2(pid)
        pid = nil
        Result.new(status: status.exitstatus || (128 + status.termsig), timed_out: !finished,
                   out: text(buffers[out_reader]), err: text(buffers[err_reader]))
              .tap { |result| result.stall = stall unless finished }
      ensure
        # Interrupted (an agent run that is told to stop): leave no process behind.
        if pid
          kill_quietly(pid)
          Process.wait(pid)
        end
      end
      private_class_method :collect

      def drain_while_active(buffers, pid, stall)
        activity = Activity.new(pid, *stall.pids, limit: stall.seconds)
        stall.activity = activity unless stall.frozen?
        loop do
          return true if drain(buffers, monotonic + activity.interval)
          return false if activity.stalled?
        end
      end
      private_class_method :drain_while_active

      # True when both streams came to their end before the deadline.
      def drain(buffers, deadline)
        open = buffers.keys
        until open.empty?
          left = deadline - monotonic
          ready = left.positive? ? IO.select(open, nil, nil, left) : nil
          return false unless ready

          ready.first.each { |io| open.delete(io) unless read_some(io, buffers[io]) }
        end
        true
      end
      private_class_method :drain

      def read_some(io, buffer)
        buffer << io.read_nonblock(READ_SIZE)
      rescue IO::WaitReadable
        buffer
      rescue EOFError
        nil
      end
      private_class_method :read_some

      def text(bytes)
        bytes.force_encoding(Encoding::UTF_8).scrub('?')
      end
      private_class_method :text

      def kill_quietly(pid)
        Process.kill('KILL', -pid)
      rescue Errno::ESRCH
        nil
      end
      private_class_method :kill_quietly
    end
  end
end
