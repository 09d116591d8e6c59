# frozen_string_literal: true

require 'rbconfig'
require 'socket'

module Lab
  # A port of this host that leads to a port on a machine's own loopback address, for programs that run here: a browser.
  class Door
    RELAY = <<~RUBY
      require 'socket'
      outside = Socket.for_fd(0)
      inside = TCPSocket.new('127.0.0.1', Integer(ARGV.first))
      ways = [[outside, inside], [inside, outside]].map do |from, to|
        Thread.new do
          IO.copy_stream(from, to)
          to.close_write
        end
      end
      ways.each(&:join)
    RUBY

    def initialize(machine, port)
      @machine = machine
      @port = port
      @socket = TCPServer.new('127.0.0.1', 0)
      @thread = Thread.new { loop { lead(@socket.accept) } }
    end

    def address
      "http://127.0.0.1:#{@socket.addr[1]}/"
    end

    def close
      @thread.kill.join
      @socket.close
    end

    private

    # In the machine's network, by this host's Ruby.
    def lead(visitor)
      pid = Process.spawn('nsenter', '-t', @machine.leader.to_s, '-n', RbConfig.ruby, '-e', RELAY, @port.to_s,
                          in: visitor, err: File::NULL)
      Process.detach(pid)
    ensure
      visitor.close
    end
  end
end
