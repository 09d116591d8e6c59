# frozen_string_literal: true

require_relative 'firmware'
require_relative 'hand_recovery'
require_relative 'proxied_writes'

module Lab
  # One outage of one cluster under writes, until all members are Synced again.
  class DowntimeTrial
    CASES = %w[power_cut writer_killed other_killed writer_vanishes writer_reboots].freeze
    VANISHED_SECONDS = 15
    Result = Struct.new(:seconds, :transfers)

    # With `by_hand`, a script starts the cluster after an outage of all members.
    def initialize(machines, proxy, by_hand:)
      @machines = machines
      @writes = ProxiedWrites.new(proxy.address)
      @by_hand = by_hand
    end

    def call(name)
      @machines.each(&:sync)
      before = full_transfers
      seconds = @writes.downtime do
        @since = Shell.now
        send(name)
        wait_until('all to be Synced') { Status.whole?(@machines) }
        @since
      end
      lacking = @machines.find { |machine| @writes.lost_on(machine).any? }
      raise Error, "#{lacking.name} lacks acknowledged rows after #{name}" if lacking

      Result.new(seconds, full_transfers - before)
    end

    private

    # The clock starts when the power returns. A cut takes so long that the other members would catch up, and need no
    # transfer, so their servers stop first.
    def power_cut
      others = (@machines - [writer]).map { |machine| server_pid(machine) }
      @writes.commit_batch
      Process.kill(:STOP, *others)
      Machine.cut(@machines)
      @since = Shell.now
      Shell.in_parallel(@machines) { |machine| boot(machine) }
      HandRecovery.new(@machines).call if @by_hand
    end

    def writer_killed
      kill(writer)
    end

    def other_killed
      kill((@machines - [writer]).last)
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
      Integer(Shell.run('pgrep', '--ns', machine.leader.to_s, '--nslist', 'pid', '--exact', 'mariadbd'))
    end

    def kill(machine)
      machine.run('pkill', '-KILL', '-x', 'mariadbd')
    end

    def boot(machine)
      machine.boot
      machine.wait_until_usable
    end

    def wait_until(what, &condition)
      Shell.wait_until(what, seconds: ProxiedWrites::PATIENCE, every: 1, &condition)
    end

    def full_transfers
      @machines.sum { |one| one.run('journalctl', '--output=cat').scrub.scan('SST completed on joiner').size }
    end
  end
end
