# frozen_string_literal: true

require 'etc'

module PuppetX
  module Galera
    # Whether processes, with their descendants, still advance: they compute, read or write, or a disk serves them.
    #
    #   activity = Activity.new(pid, limit: 600)
    #   sleep 0.1 until done? || activity.stalled?
    #
    # A process that spins cannot be distinguished from one that works, and counts as advancing.
    class Activity
      # An idle or deadlocked mariadbd still runs timers, polls up to 1,000 times a second, and logs a line at times.
      CPU_SHARE = 0.05
      LEAST_CPU_SECONDS = 0.025
      BYTES_PER_SECOND = 4096
      # A server that hangs in its shutdown still answers clients that are connected, such as a monitor. Each query of
      # the process list writes a temporary table of 16 kB. A shutdown that advances writes many pages a second.
      SHUTDOWN_BYTES_PER_SECOND = 131_072
      LONGEST_INTERVAL = 10.0

      # The kernel's counters at one moment.
      class Sample
        TICKS = Etc.sysconf(Etc::SC_CLK_TCK).to_f
        # Asynchronous I/O counts only as bytes; pipes and cached files count only as characters.
        DISK_IO = %w[read_bytes write_bytes].freeze
        ALL_IO = (DISK_IO + %w[rchar wchar]).freeze

        # +bytes+: a measure of I/O, or nil if this user may not see it. +waits+: for each thread that waits for a
        # disk, how often it has waited so far. During a long fsync nothing else changes.
        # +disk_bytes+: the part of +bytes+ that came from a disk or goes to one.
        attr_reader :time, :cpu_seconds, :bytes, :waits, :disk_bytes

        class << self
          def of(pids)
            stats = family(pids)
            io = stats.map { |pid, stat| read("/proc/#{pid}/io", denied: stat.first == 'Z' ? '' : 'denied') }
            ticks = stats.values.sum { |stat| stat.values_at(11, 12, 13, 14).sum(&:to_i) }
            new(Activity.now, ticks / TICKS, (total(io, ALL_IO) unless io.include?('denied')),
                stats.keys.flat_map { |pid| waits_of(pid) }.to_h, total(io, DISK_IO))
          end

          private

          # By process ID, the fields of /proc/PID/stat from the state on.
          def family(pids)
            all = Dir.children('/proc').grep(/\A\d+\z/).to_h do |pid|
              [pid.to_i, read("/proc/#{pid}/stat").rpartition(') ').last.split]
            end
            children = all.keys.group_by { |pid| all.fetch(pid)[1].to_i }
            found = pids.select(&:positive?)
            found.each { |pid| found.concat(children.delete(pid) || []) }
            all.slice(*found)
          end

          def total(texts, names)
            texts.sum { |text| names.sum { |name| text[/^#{name}: (\d+)/, 1].to_i } }
          end

          def waits_of(pid)
            Dir.children("/proc/#{pid}/task").filter_map do |thread|
              text = read("/proc/#{pid}/task/#{thread}/status")
              [thread, text[/^voluntary_ctxt_switches:\s*(\d+)/, 1].to_i] if text.match?(/^State:\s*D/)
            end
          rescue Errno::ENOENT, Errno::ESRCH
            []
          end

          def read(file, denied: '')
            File.binread(file)
          rescue Errno::ENOENT, Errno::ESRCH
            '' # it has just ended
          rescue Errno::EACCES, Errno::EPERM
            denied
          end
        end

        def initialize(time, cpu_seconds, bytes, waits, disk_bytes = 0)
          @time = time
          @cpu_seconds = cpu_seconds
          @bytes = bytes
          @waits = waits
          @disk_bytes = disk_bytes
        end

        # Also true if that cannot be seen.
        def advanced_since?(earlier, bytes_per_second = BYTES_PER_SECOND)
          seconds = time - earlier.time
          now = bytes
          before = earlier.bytes
          return true unless now && before

          now - before >= bytes_per_second * seconds ||
            cpu_seconds - earlier.cpu_seconds >= [CPU_SHARE * seconds, LEAST_CPU_SECONDS].max.to_f ||
            waits.any? { |thread, count| earlier.waits.fetch(thread, count) != count }
        end
      end

      def self.now
        Process.clock_gettime(Process::CLOCK_MONOTONIC)
      end

      # Seconds between two samples.
      attr_reader :interval

      # +limit+: seconds without progress that make a stall. If the processes change, a block returns their IDs.
      # +shutdown+: they are a database server that has to stop.
      def initialize(*pids, limit:, shutdown: false, &current)
        @pids = current || -> { pids }
        @limit = limit
        @bytes_per_second = shutdown ? SHUTDOWN_BYTES_PER_SECOND : BYTES_PER_SECOND
        @interval = (limit / 4.0).clamp(0.0, LONGEST_INTERVAL)
        @sampled = @advanced = Activity.now
      end

      # Cheap enough for a polling loop: it reads /proc once in an interval, and not at all during the first.
      def stalled?
        sample if Activity.now - @sampled >= interval
        @sampled - @advanced >= @limit
      end

      # Seconds since #stalled? last saw progress.
      def idle
        Activity.now - @advanced
      end

      private

      def sample
        earlier = @last
        @last = current = Sample.of(@pids.call)
        @sampled = current.time
        @advanced = current.time if earlier.nil? || current.advanced_since?(earlier, @bytes_per_second)
      end
    end
  end
end
