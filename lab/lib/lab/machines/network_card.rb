# frozen_string_literal: true

require 'fiddle'
require 'socket'

module Lab
  # The host's kernel outlives a machine. It would close that machine's connections, and refuse new ones. So a card
  # without power has ARP switched off: it then addresses each frame to itself, and the bridge drops it.
  class NetworkCard
    SETNS = Fiddle::Function.new(Fiddle::Handle::DEFAULT['setns'], [Fiddle::TYPE_INT] * 2, Fiddle::TYPE_INT)
    SIOCSIFFLAGS = 0x8914
    SILENT = Socket::IFF_UP | Socket::IFF_MULTICAST | Socket::IFF_NOARP

    def initialize(name)
      @name = name
    end

    # It starts no program, because scenarios aim a power cut at a millisecond.
    def power_off
      enter { UDPSocket.open { |socket| socket.ioctl(SIOCSIFFLAGS, ['eth0', SILENT].pack('a16Sx22')) } }
    end

    # The sockets of the dead processes are still waiting to send.
    def power_on
      space = Network.namespace(@name)
      Shell.run('ss', '--net', space, *%w[--kill --tcp --numeric state fin-wait-1 state closing state last-ack])
      Shell.run('ip', '-n', space, *%w[link set eth0 arp on])
    end

    # Sockets that the block opens belong to this card's network.
    def enter
      File.open('/proc/thread-self/ns/net') do |own|
        File.open(Network.namespace_path(@name)) { |other| switch_to(other) }
        yield
      ensure
        switch_to(own)
      end
    end

    private

    def switch_to(file)
      raise SystemCallError.new("setns #{file.path}", Fiddle.last_error) unless SETNS.call(file.fileno, 0).zero?
    end
  end
end
