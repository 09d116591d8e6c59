# frozen_string_literal: true

module PuppetX
  module Galera
    # Figures from /proc and from control groups of version 2 or 1. Paths are relative to +root+, and sizes are bytes.
    class KernelFiles
      CGROUPS = 'sys/fs/cgroup'
      MEMORY_LIMITS = %w[memory.max memory.high memory.limit_in_bytes].freeze
      MEMORY_USAGE = %w[memory.current memory.usage_in_bytes].freeze

      def initialize(root)
        @root = root
      end

      def meminfo(field)
        bytes('proc/meminfo', field)
      end

      # The sum of these fields, which the file has in kB
      def bytes(path, *fields)
        text = read(path)
        fields.sum { |field| text[/^#{field}:\s*(\d+) kB/, 1].to_i << 10 }
      end

      def memory_limit(cgroup)
        numbers(cgroup, MEMORY_LIMITS).min
      end

      def memory_usage(cgroup)
        numbers(cgroup, MEMORY_USAGE).sum
      end

      def processes
        Dir.glob('proc/[0-9]*', base: @root)
      end

      def read(path)
        File.binread(File.join(@root, path))
      rescue Errno::ENOENT, Errno::ESRCH
        '' # a process that has ended, or a file of the other version of cgroups
      end

      private

      def numbers(cgroup, files)
        files.filter_map { |name| read("#{cgroup}/#{name}")[/\A\d+/]&.to_i }
      end
    end
  end
end
