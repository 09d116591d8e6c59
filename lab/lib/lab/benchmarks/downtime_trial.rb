# frozen_string_literal: true

require_relative '../machines/firmware'
require_relative '../machines/slow_disk'
require_relative 'hand_recovery'
require_relative '../clients/proxied_writes'

module Lab
  # One outage of one cluster under writes, until all members are Synced again.
  class DowntimeTrial
    CASES = %w[power_cut site_outage writer_killed other_killed large_writer_killed writer_frozen device_hangs
               writer_vanishes writer_reboots].freeze
    HUNG_SECONDS = 60
    # 8 GB, in pieces within the default max_allowed_packet
    BALLAST = Array.new(512) { |number| "SET @v#{number} = REPEAT(REPEAT('x', 4096), 4095);" }.join
    VANISHED_SECONDS = 15
    BOOT_GAP_SECONDS = 60
    # `ended_by`: who made the first Primary component after an outage of all members
    Result = Struct.new(:seconds, :transfers, :ended_by, :until_synced)
    TRANSFER = 'SST completed on joiner'
    GRANT = 'bootstrapping the cluster with grant'

    # With `by_hand`, a script starts the cluster after an outage of all members.
    def initialize(machines, proxy, by_hand:)
      @machines = machines
      @writes = ProxiedWrites.new(proxy.address)
      @by_hand = by_hand
    end

    def call(name)
      @machines.each(&:sync)
      transfers, grants = [TRANSFER, GRANT].map { |text| logged(text) }
      seconds = @writes.downtime do
        @since = Shell.now
        send(name)
        wait_until('all to be Synced') { Status.whole?(@machines) }
        @until_synced = Shell.now - @since
        @since
      end
      check_rows(name)
      Result.new(seconds, logged(TRANSFER) - transfers, logged(GRANT) > grants ? 'grant' : @ended_by, @until_synced)
    end

    private

    def check_rows(name)
      lacking = @machines.find { |machine| @writes.lost_on(machine).any? }
      raise Error, "#{lacking.name} lacks acknowledged rows after #{name}" if lacking
    end

    def power_cut
      cut_all
      boot_last(@machines)
    end

    # The orchestrator's host returns with the last member. The clients run in its network, which keeps its power.
    def site_outage
      cut_all
      host = Server.new.machine unless @by_hand
      host&.cut
      NetworkCard.new(Settings::SERVER).power_on
      @machines[..-2].each do |machine|
        boot(machine)
        sleep BOOT_GAP_SECONDS
      end
      boot_last([@machines.last, *host])
    end

    # A cut takes so long that the other members would catch up, and need no transfer, so their servers stop first.
    # The watchers stop with them, or the writer's would have the time to sync its gcache.
    def cut_all
      others = (@machines - [writer]).map { |machine| server_pid(machine) }
      watchers = @by_hand ? [] : @machines.map { |machine| pid_of('galera-watch', machine) }
      @writes.commit_batch
      Process.kill(:STOP, *others, *watchers)
      Machine.cut(@machines)
    end

    # The clock starts when their power returns.
    def boot_last(machines)
      @since = Shell.now
      Shell.in_parallel(machines) { |machine| boot(machine) }
      HandRecovery.new(@machines).call if @by_hand
      @ended_by = @by_hand ? 'script' : 'Galera'
    end

    def writer_killed
      kill(writer)
    end

    def other_killed
      kill((@machines - [writer]).last)
    end

    # The kernel frees a process's memory before it closes its sockets. Variables of a session cost as much there as
    # a buffer pool, and are filled much sooner.
    def large_writer_killed
      machine = writer
      machine.write('/root/ballast.sql', "#{BALLAST} DO SLEEP(#{ProxiedWrites::PATIENCE});")
      machine.run('systemd-run', '--collect', 'mariadb', '-e', 'source /root/ballast.sql')
      wait_until('the memory to fill') { machine.run('mariadb', '-e', 'SHOW PROCESSLIST').include?('DO SLEEP') }
      @since = Shell.now
      kill(machine)
    end

    # A frozen file system would not do: it also stops the server's receiving, so flow control never begins.
    def device_hangs
      SlowDisk.during([writer], program: 'mariadbd', bytes_per_second: 1) { sleep HUNG_SECONDS }
    end

    def writer_frozen
      Process.kill(:STOP, pid = server_pid(writer))
      sleep VANISHED_SECONDS
      Process.kill(:CONT, pid)
    end

    def writer_vanishes
      machine = writer.tap(&:cut)
      sleep VANISHED_SECONDS
      boot(machine)
    end

    def writer_reboots
      machine = writer
      before = machine.leader
      Firmware.on([machine]) do
        machine.run('systemd-run', '--no-block', 'systemctl', 'reboot')
        wait_until('the reboot') { ![nil, before].include?(machine.leader) }
      end
    end

    def writer
      name = @writes.writer
      @machines.find { |machine| machine.name == name }
    end

    def server_pid(machine)
      pid_of('mariadbd', machine)
    end

    def pid_of(program, machine)
      Integer(Shell.run('pgrep', '--oldest', '--ns', machine.leader.to_s, '--nslist', 'pid', '--exact', program))
    end

    def kill(machine)
      machine.run('pkill', '-KILL', '-x', 'mariadbd')
    end

    def boot(machine)
      machine.boot
      machine.wait_until_usable
    end

    def wait_until(what, &)
      Shell.wait_until(what, seconds: ProxiedWrites::PATIENCE, every: 1, &)
    end

    def logged(text)
      @machines.sum { |one| one.run('journalctl', '--output=cat').scrub.scan(text).size }
    end
  end
end
