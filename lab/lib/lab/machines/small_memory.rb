# frozen_string_literal: true

module Lab
  # All machines see the host's memory, and each new member would take half of it.
  module SmallMemory
    OPTIONS = "[mysqld]\ninnodb_buffer_pool_size = 128M\n"
    MEMINFO = '/etc/lab-meminfo'

    module_function

    def option_file(platform)
      platform.name.start_with?('el') ? '/etc/my.cnf.d/lab.cnf' : '/etc/mysql/conf.d/lab.cnf'
    end

    # Instead of that option file, the machine shows this much memory until it is off. The kernel does not enforce it.
    def show(machine, megabytes)
      text = File.read('/proc/meminfo').sub(/^MemTotal:.*/, "MemTotal: #{megabytes << 10} kB")
      machine.write(MEMINFO, text.sub(/^MemAvailable:.*/, "MemAvailable: #{(megabytes - 400) << 10} kB"))
      machine.write("/etc/systemd/system/#{Settings::MARIADB_UNIT}.d/memory.conf",
                    "[Service]\nBindReadOnlyPaths=#{MEMINFO}:/proc/meminfo\n")
      machine.run('rm', '-f', option_file(machine.platform))
      machine.run('mount', '--bind', MEMINFO, '/proc/meminfo')
      machine.run('systemctl', 'daemon-reload')
    end

    # With a reboot
    def enforce(machine, megabytes)
      machine.shut_down
      Cgroup.new(machine.name).limit_memory(megabytes << 20)
      machine.boot
      machine.wait_until_booted
      show(machine, megabytes)
    end

    # The most megabytes that the processes of one of the machines had during the block, without cached files
    def peak(machines)
      samples = []
      done = false
      folders = machines.map { |machine| "/proc/#{machine.leader}/root/proc" }
      sampler = Thread.new { samples.concat(folders.map { |folder| used(folder) }) && sleep(0.1) until done }
      yield
      samples.max
    ensure
      done = true
      sampler&.join
    end

    def used(folder)
      Dir.glob("#{folder}/[0-9]*/status").sum do |file|
        File.read(file).scan(/^Rss(?:Anon|Shmem):\s*(\d+)/).flatten.sum(&:to_i)
      rescue Errno::ENOENT, Errno::ESRCH
        0 # the process has ended
      end >> 10
    end
  end
end
