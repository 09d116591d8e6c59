# frozen_string_literal: true

require 'fileutils'

module Lab
  # One control group per machine, made by us: where systemd is not PID 1 of the host, nobody makes scopes for it.
  class Cgroup
    # The hierarchies a container's systemd needs: the one of a pure cgroup2 host, or the two of a hybrid one.
    def self.hierarchies
      return ['/sys/fs/cgroup'] if File.exist?('/sys/fs/cgroup/cgroup.controllers')

      found = %w[/sys/fs/cgroup/systemd /sys/fs/cgroup/unified].select { |dir| File.directory?(dir) }
      raise Error, 'no cgroup hierarchy for systemd under /sys/fs/cgroup' if found.empty?

      found
    end

    # What the services of this lab's machines have used, also of those that are off now. Machine#run does not count.
    def self.cpu_seconds
      Integer(File.read(File.join(hierarchies.last, Settings.prefix, 'cpu.stat'))[/^usage_usec (\d+)/, 1]) / 1e6
    end

    def initialize(name)
      @dirs = self.class.hierarchies.map { |dir| File.join(dir, Settings.prefix, name) }
      own = File.read('/proc/self/cgroup')[/^\d+:memory:(.*)/, 1]
      @memory = own && File.join('/sys/fs/cgroup/memory', own, Settings.prefix, name)
      @dirs << @memory if limited?
    end

    # From the machine's next boot until its removal
    def limit_memory(bytes)
      raise Error, 'a limit of memory needs control groups version 1' unless @memory

      FileUtils.mkdir_p(@memory)
      File.write(File.join(@memory, 'memory.limit_in_bytes'), bytes.to_s)
      File.write(File.join(@memory, 'memory.swappiness'), '0')
    end

    # Before a command from outside, so that the limit counts for it, too
    def limiting_command
      limited? ? ['sh', '-c', 'echo $$ > "$0" && exec "$@"', File.join(@memory, 'cgroup.procs')] : []
    end

    # How often the kernel had to free memory at the limit, and how many processes it killed for that
    def memory_events
      { reclaims: Integer(File.read(File.join(@memory, 'memory.failcnt'))),
        kills: Integer(File.read(File.join(@memory, 'memory.oom_control'))[/^oom_kill (\d+)/, 1]) }
    end

    # Called in the child between fork and exec.
    def enter
      @dirs.each do |dir|
        FileUtils.mkdir_p(dir)
        File.write(File.join(dir, 'cgroup.procs'), Process.pid.to_s)
      end
    end

    # A group that is still emptying (its processes are dying) is left: it goes with the next removal.
    def remove
      @dirs.each do |dir|
        next unless File.directory?(dir)

        groups = Dir.glob(File.join(dir, '**/')).sort_by { |group| -group.length }
        groups.each { |group| remove_group(group) }
        remove_group(File.dirname(dir))
      end
    end

    private

    def limited?
      @memory && File.directory?(@memory)
    end

    def remove_group(dir)
      Dir.rmdir(dir)
    rescue Errno::EBUSY, Errno::ENOENT, Errno::ENOTEMPTY
      nil
    end
  end
end
