# frozen_string_literal: true

module Lab
  # The ways in which a member fails in a random outage, and how their causes are removed. No server is started here.
  class Faults
    FILLER = '/var/lib/filler'
    PROGRAMS = 'mariadbd|garbd'
    # A server that hangs does not stop. systemd keeps trying after that.
    STOP_SECONDS = 30

    def initialize(setup)
      @setup = setup
    end

    # Each member has a spare switch while the block runs, on which it reaches only the Puppet Server's host.
    def with_spare_switches
      Network.heal # after a command that was killed
      Network.split(@setup.names, *@setup.names.map { [] })
      yield
    ensure
      Network.heal
    end

    # Outage::Departures, at the same moment.
    def strike(departures)
      cuts, others = departures.partition { |departure| departure.way == :cut }
      actions = others.map { |departure| -> { apply(Machine.new(departure.name), departure.way) } }
      actions.unshift(-> { Machine.cut(cuts.map { |departure| Machine.new(departure.name) }) }) unless cuts.empty?
      Shell.in_parallel(actions, &:call)
    end

    def apply(machine, way)
      case way
      when :kill then signal(machine, 'KILL')
      when :freeze then signal(machine, 'STOP')
      when :stop then machine.try('timeout', STOP_SECONDS, 'systemctl', 'stop', unit(machine))
      when :shutdown then machine.shut_down(unit(machine))
      when :partition then Network.attach(machine.name, "rack#{@setup.names.index(machine.name) + 1}")
      when :no_route then Network.block_routes(machine.name, @setup.names)
      when :full_disk then machine.try('sh', '-c', "fallocate -l #{Disk::BYTES} #{FILLER}; cat /dev/zero >#{FILLER}.2")
      end
    end

    def repair(machine, way)
      case way
      when :freeze then signal(machine, 'CONT')
      when :partition then Network.attach(machine.name, 'rack0')
      when :no_route then Network.restore_routes(machine.name)
      when :full_disk then machine.run('rm', '-f', FILLER, "#{FILLER}.2")
      when :cut, :shutdown
        machine.boot
        machine.wait_until_usable
      end
    end

    private

    # An earlier fault may have ended the server already.
    def signal(machine, name)
      machine.try('pkill', "-#{name}", '-x', PROGRAMS)
    end

    def unit(machine)
      machine.name == @setup.arbitrator ? 'garb.service' : Settings::MARIADB_UNIT
    end
  end
end
