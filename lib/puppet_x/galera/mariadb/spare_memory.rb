# frozen_string_literal: true

require_relative '../system/kernel_files'
require_relative 'server_program'

module PuppetX
  module Galera
    # The memory that is still free when all MariaDB programs on this machine have filled their buffer pools. The kernel
    # counts a pool only as far as it has been used.
    class SpareMemory
      # Before a command: the kernel kills it first if memory runs out.
      EXPENDABLE = ['/bin/sh', '-c', 'echo 1000 > /proc/self/oom_score_adj && exec "$@"', 'sh'].freeze
      ADVICE = "if 'journalctl -k' shows a lack of memory, free some, or set a lower restore_memory in galera::backup"
      PROGRAMS = [*ServerProgram::NAMES, 'mariadb-backup'].freeze
      # As this module passes it to private servers and to `mariadb-backup --prepare`
      POOL = /\A--(?:innodb-buffer-pool-size|use-memory)=(\d+)M\z/.freeze
      PRIVATE = %w[--wsrep-provider=none --prepare --backup].freeze

      # +live_pool+: the bytes that the member's own server may use. If it is stopped, it can start at any time.
      def initialize(live_pool, root: '/')
        @live_pool = live_pool
        @kernel = KernelFiles.new(root)
      end

      # Negative if more is promised than the machine has.
      def bytes
        free = [available, *cgroups.filter_map { |path| room_in(path) }].min.to_i
        others, live = programs.partition { |arguments, _| (arguments & PRIVATE).any? }
        unused = others.map { |arguments, resident| pool_in(arguments) - resident }
        free - [@live_pool - live.map(&:last).min.to_i, *unused].select(&:positive?).sum
      end

      private

      # Without overcommitment, a large allocation of ours could make the next one of the live server fail.
      def available
        free = @kernel.meminfo('MemAvailable')
        return free unless @kernel.read('proc/sys/vm/overcommit_memory').to_i == 2

        [free, @kernel.meminfo('CommitLimit') - @kernel.meminfo('Committed_AS')].min.to_i
      end

      # The arguments and the resident bytes of each
      def programs
        @kernel.processes.filter_map do |path|
          next unless PROGRAMS.include?(@kernel.read("#{path}/comm").chomp)

          [@kernel.read("#{path}/cmdline").split("\0"), @kernel.bytes("#{path}/status", 'RssAnon', 'HugetlbPages')]
        end
      end

      def pool_in(arguments)
        arguments.filter_map { |argument| argument[POOL, 1] }.last.to_i << 20
      end

      # This process's cgroup, and all above it
      def cgroups
        @kernel.read('proc/self/cgroup').lines(chomp: true).grep(/\A\d+:(memory)?:/).flat_map do |line|
          _, controller, path = line.split(':', 3)
          names = path.to_s.split('/').drop(1)
          (0..names.size).map { |count| File.join(KernelFiles::CGROUPS, controller.to_s, *names.first(count)) }
        end
      end

      # Cached files count as usage, but give way.
      def room_in(cgroup)
        limit = @kernel.memory_limit(cgroup) or return
        stat = @kernel.read("#{cgroup}/memory.stat")
        cached = %w[active inactive].sum do |list|
          (stat[/^total_#{list}_file (\d+)/, 1] || stat[/^#{list}_file (\d+)/, 1]).to_i
        end
        limit - @kernel.memory_usage(cgroup) + cached
      end
    end
  end
end
