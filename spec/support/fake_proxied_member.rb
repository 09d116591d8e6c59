# frozen_string_literal: true

require 'socket'

# A fake of a member behind a real HAProxy: its port for clients greets with its name, and its health port has `state`.
class FakeProxiedMember
  # The header Galera-State, or nil for a watcher that does not answer
  attr_accessor :state
  attr_reader :name, :address, :last_request

  def initialize(number, ports)
    @name = "db#{number}"
    @address = "127.0.0.#{10 + number}"
    @state = 'standby/open'
    @sessions = []
    @listeners = [listen(ports[0]) { |peer| @sessions << (peer << "#{name}\n") },
                  listen(ports[1]) { |peer| answer(peer) }]
  end

  def ports
    @listeners.map { |server, _| server.addr[1] }
  end

  def close_client_port
    close(*@listeners.first)
  end

  def stop
    @listeners.each { |listener| close(*listener) }
    @sessions.each(&:close)
  end

  private

  def close(server, thread)
    thread.kill.join
    server.close
  end

  def listen(port)
    server = TCPServer.new(address, port)
    thread = Thread.new do
      loop do
        yield server.accept
      rescue Errno::ECONNRESET, Errno::EPIPE
        next # a check has given up
      end
    end
    [server, thread]
  end

  def answer(peer)
    @last_request = peer.gets("\r\n\r\n") or return
    now = state or return
    peer << "HTTP/1.1 503 Service Unavailable\r\nGalera-State: #{now}\r\nContent-Length: 11\r\n\r\nAny text.\r\n"
  ensure
    peer.close
  end
end
