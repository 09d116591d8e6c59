# frozen_string_literal: true

require 'fileutils'

module Lab
  # Limits the rate at which one program of a machine reads and writes its disk, from outside and across reboots.
  class SlowDisk
    CONTROLLER = '/sys/fs/cgroup/blkio'
    POLL = 0.05
    UNITS = '{mariadb.service,galera-agent-run.service,galera-watch.service,run-*}'

    def self.during(machines, program:, bytes_per_second:)
      disks = []
      machines.each { |machine| disks << new(machine, program, bytes_per_second) }
      yield
    ensure
      disks.each(&:lift)
    end

    def initialize(machine, program, bytes_per_second)
      raise Error, "slow storage needs #{CONTROLLER} (control groups version 1)" unless File.directory?(CONTROLLER)

      @machine = machine
      @group = File.join(CONTROLLER, "#{Settings.prefix}-#{machine.name}")
      FileUtils.mkdir_p(@group)
      @thread = Thread.new do
        until @lifted
          processes(program).each { |pid| slow_down(pid, bytes_per_second) }
          sleep POLL
        end
      end
    end

    def lift
      @lifted = true
      @thread.join
      limit(0) if @device
      Shell.wait_until("#{@group} to be empty", seconds: 30) do
        members.each { |pid| move(pid, CONTROLLER) }.empty?
      end
      Dir.rmdir(@group)
    end

    private

    def members
      File.read(File.join(@group, 'cgroup.procs')).split
    end

    def processes(program)
      machine = File.join(Cgroup.hierarchies.last, Settings.prefix, @machine.name)
      lists = Dir.glob("#{machine}/{,*/}system.slice/#{UNITS}/cgroup.procs")
      pids = lists.flat_map { |list| File.read(list).split } - members
      pids.select { |pid| File.read("/proc/#{pid}/comm").chomp == program }
    rescue Errno::ENOENT, Errno::ESRCH, Errno::ENODEV
      [] # one has just ended
    end

    # The disk may be another loop device after a power cut.
    def slow_down(pid, bytes_per_second)
      disk = File.stat(File.join(@machine.dir, 'volume'))
      before = @device
      @device = "#{disk.dev_major}:#{disk.dev_minor}"
      limit(bytes_per_second) unless @device == before
      move(pid, @group)
    end

    def limit(bytes_per_second)
      %w[read write].each do |direction|
        File.write(File.join(@group, "blkio.throttle.#{direction}_bps_device"), "#{@device} #{bytes_per_second}")
      end
    end

    def move(pid, group)
      File.write(File.join(group, 'cgroup.procs'), pid)
    rescue Errno::ESRCH
      nil # it has just ended
    end
  end
end
