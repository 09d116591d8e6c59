# frozen_string_literal: true

module Lab
  # A bridge in a namespace of its own, and one namespace with one link to it per machine. Nothing of it can be reached
  # from the host's network, and nothing of the host's network from it.
  module Network
    BRIDGE = 'br0'

    module_function

    def namespace(name)
      "#{Settings.prefix}-#{name}"
    end

    def namespace_path(name)
      "/run/netns/#{namespace(name)}"
    end

    def exist?(name)
      File.exist?(namespace_path(name))
    end

    def up_bridge
      return if exist?('bridge')

      space = namespace('bridge')
      Shell.run('ip', 'netns', 'add', space)
      Shell.run('ip', '-n', space, 'link', 'set', 'lo', 'up')
      Shell.run('ip', '-n', space, 'link', 'add', BRIDGE, 'type', 'bridge', 'forward_delay', '0', 'stp_state', '0')
      Shell.run('ip', '-n', space, 'link', 'set', BRIDGE, 'up')
    end

    def up(name)
      up_bridge
      return if exist?(name)

      space = namespace(name)
      Shell.run('ip', 'netns', 'add', space)
      Shell.run('ip', '-n', space, 'link', 'set', 'lo', 'up')
      Shell.run('ip', '-n', namespace('bridge'), 'link', 'add', port(name), 'type', 'veth',
                'peer', 'name', 'eth0', 'netns', space)
      Shell.run('ip', '-n', space, 'addr', 'add', "#{Settings.address(name)}/24", 'dev', 'eth0')
      Shell.run('ip', '-n', space, 'link', 'set', 'eth0', 'up')
      plug(name)
    end

    # Beside IPv4: fd99::11 for db1. Gone with the machine.
    def give_ipv6(name)
      Shell.run('ip', '-n', namespace(name), 'addr', 'replace', "#{ipv6_address(name)}/64", 'dev', 'eth0', 'nodad')
    end

    # 10.99.0.111 in place of 10.99.0.11, until the machine is removed.
    def renumber(name)
      address = Settings.address(name).sub(/\d+\z/) { |last| last.to_i + 100 }
      Shell.run('ip', '-n', namespace(name), '-4', 'addr', 'flush', 'dev', 'eth0')
      Shell.run('ip', '-n', namespace(name), 'addr', 'add', "#{address}/24", 'dev', 'eth0')
    end

    def ipv6_address(name)
      "fd99::#{Settings.address(name)[/\d+\z/]}"
    end

    # The cable is pulled at the bridge's end: the machine sees its carrier go, as with a real one.
    def unplug(name)
      Shell.run('ip', '-n', namespace('bridge'), 'link', 'set', port(name), 'down')
    end

    def plug(name)
      Shell.run('ip', '-n', namespace('bridge'), 'link', 'set', port(name), 'master', BRIDGE, 'up')
    end

    # Each group gets a switch of its own, with a cable to the first, over which it reaches all that stays there (the
    # server), but no other group. As between two racks whose link is cut.
    def split(*groups)
      groups.each_with_index do |names, at|
        make_switch("rack#{at}")
        names.each { |name| attach(name, "rack#{at}") }
      end
    end

    # While the block runs, each of these reaches only the server. Its packets are dropped, or it has no `routes`.
    def isolate(names, routes: false)
      routes ? names.each { |name| block_routes(name, names) } : split(*names.map { |name| [name] })
      yield
    ensure
      routes ? names.each { |name| restore_routes(name) } : heal
    end

    # While the block runs, each of these machines sends at most so many megabits a second.
    def throttle(names, megabits)
      commands = names.map { |name| ['tc', '-n', namespace(name), 'qdisc'] }
      commands.each { |tc| Shell.run(*tc, *%W[add dev eth0 root tbf burst 256kb latency 50ms rate #{megabits}mbit]) }
      yield
    ensure
      commands.each { |tc| Shell.run(*tc, *%w[del dev eth0 root]) }
    end

    # While the block runs, packets between these two go to a card that does not exist.
    def sever(*names)
      entries = names.permutation.map { |from, to| [namespace(from), Settings.address(to), 'dev', 'eth0'] }
      entries.each { |space, *entry| Shell.run('ip', '-n', space, 'neigh', 'replace', *entry, 'lladdr', '2:0:0:0:0:1') }
      yield
    ensure
      entries.each { |space, *entry| Shell.run('ip', '-n', space, 'neigh', 'del', *entry) }
    end

    def block_routes(name, others)
      (others - [name]).each do |other|
        Shell.run('ip', '-n', namespace(name), 'route', 'replace', 'unreachable', Settings.address(other))
      end
    end

    def restore_routes(name)
      Shell.run('ip', '-n', namespace(name), 'route', 'flush', 'type', 'unreachable')
    end

    def heal
      space = namespace('bridge')
      switches = Shell.run('ip', '-n', space, '-o', 'link', 'show', 'type', 'bridge').scan(/\brack\d+(?=:)/)
      ports = Machine.all_existing.map(&:name).select { |name| exist?(name) }
      ports.each { |name| attach(name, BRIDGE) }
      switches.each do |switch|
        Shell.run('ip', '-n', space, 'link', 'del', "up-#{switch}")
        Shell.run('ip', '-n', space, 'link', 'del', switch)
      end
    end

    def plugged?(name)
      Shell.run('ip', '-n', namespace('bridge'), '-o', 'link', 'show', port(name)).match?(/<[^>]*\bUP\b/)
    end

    # The link is removed by name: the kernel buries a namespace, with the link's other end, only some time later.
    def down(name)
      Shell.try('ip', '-n', namespace('bridge'), 'link', 'del', port(name))
      Shell.run('ip', 'netns', 'del', namespace(name)) if exist?(name)
    end

    def port(name)
      "to-#{name}"
    end

    # Its cable to the first switch is isolated there: nothing passes between two such ports.
    def make_switch(name)
      space = namespace('bridge')
      Shell.run('ip', '-n', space, 'link', 'add', name, 'type', 'bridge', 'forward_delay', '0', 'stp_state', '0')
      Shell.run('ip', '-n', space, 'link', 'add', "up-#{name}", 'type', 'veth', 'peer', 'name', "down-#{name}")
      Shell.run('ip', '-n', space, 'link', 'set', "down-#{name}", 'master', name, 'up')
      Shell.run('ip', '-n', space, 'link', 'set', "up-#{name}", 'master', BRIDGE, 'up')
      Shell.run('ip', '-n', space, 'link', 'set', "up-#{name}", 'type', 'bridge_slave', 'isolated', 'on')
      Shell.run('ip', '-n', space, 'link', 'set', name, 'up')
    end

    def attach(name, switch)
      Shell.run('ip', '-n', namespace('bridge'), 'link', 'set', port(name), 'master', switch)
    end
  end
end
