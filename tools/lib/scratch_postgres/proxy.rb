# frozen_string_literal: true

require 'socket'

module ScratchPostgres
  # A TCP proxy on loopback: a network path that a test can cut, and where it can intercept the store's commits.
  class Proxy
    COMMIT = 'plan_orchestrator.write('
    SYNC = "S\0\0\0\4".b.freeze # the last message of a statement
    CLOSED = [IOError, SystemCallError].freeze

    # A commit that has not reached the server yet.
    Commit = Struct.new(:bytes, :client, :server, :swallowed) do
      def forward(what = bytes)
        server.write(what)
      end

      # Returns when the server has answered; the client never gets that answer.
      def forward_and_lose_answer
        swallowed.push(:wanted)
        forward
        ScratchPostgres.eventually('the answer to a commit') { swallowed.empty? }
      end

      def disconnect
        Proxy.close(client, server)
      end
    end

    # If a thread is killed while it closes a socket, Ruby 4.0 raises ThreadError in the thread that was reading it.
    def self.close(*sockets)
      Thread.handle_interrupt(Object => :never) { sockets.compact.each(&:close) }
    end

    attr_reader :port
    attr_accessor :target

    # +on_commit+ gets each Commit of a connection without TLS, and must forward it or not.
    def initialize(target = nil, &on_commit)
      @target = target
      @on_commit = on_commit
      @listener = TCPServer.new('127.0.0.1', 0)
      @port = @listener.addr[1]
      @mutex = Mutex.new
      @healed = ConditionVariable.new
      @threads = ThreadGroup.new
      @threads.add(Thread.new { loop { Thread.new(@listener.accept) { |client| serve(client) } } })
    end

    def on_commit(&block)
      @on_commit = block
    end

    # Nothing passes and nothing is refused. What was sent meanwhile arrives after #heal, as TCP would deliver it.
    def cut
      @mutex.synchronize { @cut = true }
    end

    def heal
      @mutex.synchronize do
        @cut = false
        @healed.broadcast
      end
    end

    def remove
      @threads.list.each(&:kill).each(&:join)
      @listener.close
    end

    private

    def pass
      @mutex.synchronize { @healed.wait(@mutex) while @cut }
    end

    def serve(client)
      pass
      return unless target

      server = TCPSocket.new('127.0.0.1', target)
      [client, server].each { |socket| socket.setsockopt(:TCP, :NODELAY, true) }
      swallowed = Queue.new
      Thread.new { relay_answers(server, client, swallowed) }
      loop { relay_request(client, server, swallowed) }
    rescue *CLOSED
      pass # the other side learns of the end only when the path is there
    ensure
      Proxy.close(client, server)
    end

    def relay_request(client, server, swallowed)
      bytes = client.readpartial(1 << 20)
      pass
      return server.write(bytes) unless @on_commit && bytes.include?(COMMIT)

      bytes << client.readpartial(1 << 20) until bytes.end_with?(SYNC)
      @on_commit.call(Commit.new(bytes, client, server, swallowed))
    end

    def relay_answers(server, client, swallowed)
      loop do
        bytes = server.readpartial(1 << 20)
        pass
        break swallowed.clear unless swallowed.empty?

        client.write(bytes)
      end
    rescue *CLOSED
      pass
      Proxy.close(client)
    end
  end
end
