# frozen_string_literal: true

module Lab
  # A container ends when its machine reboots. This boots it again, as the firmware of a real machine does.
  module Firmware
    POLL = 0.2

    module_function

    # Boots each of the machines whenever it is off, until the block ends. Returns what the block returns.
    def on(machines)
      over = false
      threads = machines.map { |machine| Thread.new { machine.running? ? resume_commands : boot(machine) until over } }
      yield
    ensure
      over = true
      threads&.each(&:join)
    end

    def boot(machine)
      machine.wait_until_gone
      Shell.say("#{machine.name} boots")
      machine.boot
      machine.wait_until_usable
    end
    private_class_method :boot

    # A shutdown suspends all processes. The nsenter of a command that runs then suspends itself, too, and never reaps
    # its child, so the container cannot end.
    def resume_commands
      children = Dir.glob('/proc/self/task/*/children').flat_map { |file| unless_ended { File.read(file).split } || [] }
      children.each { |pid| unless_ended { Process.kill(:CONT, Integer(pid)) } }
      sleep POLL
    end
    private_class_method :resume_commands

    def unless_ended
      yield
    rescue Errno::ENOENT, Errno::ESRCH
      nil
    end
    private_class_method :unless_ended
  end
end
