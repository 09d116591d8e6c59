# frozen_string_literal: true

require 'socket'
require 'timeout'
require_relative 'status'

module PuppetX
  module Galera
    module Replica
      # Answers health checks and Prometheus over HTTP. Anybody may ask, so it shows only codes and numbers.
      class HealthPort
        CHECKS = { '/' => 'serves', '/fresh' => 'fresh' }.freeze
        MOST_CLIENTS = 256
        REQUEST_SECONDS = 2
        LONGEST_REQUEST = 8192
        STATUS_SECONDS = 1
        RETRY_SECONDS = 60

        def initialize(host)
          @host = host
          @lock = Mutex.new
          @status = {}
          @expires = 0.0
        end

        # The replica follows even if its port is taken.
        def serve
          sockets = Socket.tcp_server_sockets(@host.config.replica['health_address'], @host.setting('health_port'))
          threads = []
          Socket.accept_loop(*sockets) do |client, _|
            threads.shift.join if threads.keep_if(&:alive?).size >= MOST_CLIENTS
            threads << Thread.new { answer(client) }
          end
        rescue SystemCallError, SocketError => e
          Puppet.err("cannot open the health port: #{e.message}; change health_port or health_address")
          Kernel.sleep(RETRY_SECONDS)
          retry
        end

        private

        def answer(client)
          request = Timeout.timeout(REQUEST_SECONDS) { client.gets("\r\n\r\n", LONGEST_REQUEST) }.to_s.b
          code, body = response(request[/\A[A-Z]+ ([^\s?]+)/, 1].to_s)
          client.write("HTTP/1.1 #{code}\r\nContent-Type: text/plain; version=0.0.4\r\nConnection: close\r\n" \
                       "Content-Length: #{body.bytesize}\r\n\r\n#{body unless request.start_with?('HEAD ')}")
        rescue Timeout::Error, SystemCallError => e
          Puppet.debug("a client of the health port has left: #{e.message}")
        ensure
          client.close
        end

        def response(path)
          return ['200 OK', metrics(status)] if path == '/metrics'
          return ['404 Not Found', "use /, /fresh or /metrics\n"] unless CHECKS.key?(path)

          now = status
          [now[CHECKS.fetch(path)] ? '200 OK' : '503 Service Unavailable', "#{[now['state'], *codes(now)].join(' ')}\n"]
        rescue Puppet::Error, SystemCallError => e
          Puppet.err(e.message)
          ['503 Service Unavailable', "unknown\n"]
        end

        def status
          @lock.synchronize do
            next @status if Command.monotonic < @expires

            @status = Status.new(@host).to_h.tap { @expires = Command.monotonic + STATUS_SECONDS }
          end
        end

        def codes(status)
          status['problems'].map { |problem| problem['code'] }.uniq
        end

        def metrics(status)
          found = codes(status)
          problems = Status::SEVERITIES.to_h do |code, severity|
            [%(,code="#{code}",severity="#{severity}"), found.count(code)]
          end
          [gauge('state', 'What the replica does.', %(,state="#{status['state']}") => 1),
           gauge('seqno', 'Its position.', '' => status['position']&.to_i),
           gauge('lag_seconds', 'The age of its last transaction, beyond the delay.', '' => status['lag']),
           gauge('problem', 'Whether it has this problem.', problems)].join
        end

        def gauge(name, help, samples)
          metric = "galera_replica_#{name}"
          cluster = %(cluster="#{@host.config.cluster}")
          lines = samples.compact.map { |labels, value| "#{metric}{#{cluster}#{labels}} #{value}\n" }
          "# HELP #{metric} #{help}\n# TYPE #{metric} gauge\n#{lines.join}"
        end
      end
    end
  end
end
