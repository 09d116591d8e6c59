# frozen_string_literal: true

require 'json'
require 'socket'
require_relative '../support/certificates'

# A fake of the orchestrator's route for one watcher. It keeps the last report.
class FakeWatchRoute
  attr_reader :report
  # +confirms_samples+: as if all members had the same rows after DDL. Otherwise the watcher soon wants a comparison.
  attr_writer :verdicts, :confirms_samples

  def initialize(directory)
    @directory = directory
    @report = { 'seen' => {}, 'details' => {}, 'gauges' => {}, 'work' => {} }
    @verdicts = {}
    Certificates.write(directory, 'localhost')
    context = OpenSSL::SSL::SSLContext.new
    context.ca_file = tls[:ca]
    context.cert = OpenSSL::X509::Certificate.new(File.read(tls[:certificate]))
    context.key = OpenSSL::PKey.read(File.read(tls[:private_key]))
    @server = TCPServer.new('127.0.0.1', 0)
    Thread.new { loop { Thread.new(@server.accept) { |peer| serve(OpenSSL::SSL::SSLSocket.new(peer, context)) } } }
  end

  def url
    "https://localhost:#{@server.addr[1]}"
  end

  def tls
    { certificate: 'certs/localhost.pem', private_key: 'private_keys/localhost.pem', ca: 'certs/ca.pem' }
      .transform_values { |name| File.join(@directory, name) }
  end

  private

  # As the real route, it holds a call until the verdicts change.
  def reply_to(call)
    deadline = Time.now + (call['wait_ms'] / 1000.0)
    loop do
      verdicts = @verdicts.merge(confirmations(call))
      known = verdicts.hash.abs.to_s
      return { protocol: 1, known: known, verdicts: verdicts } if known != call['known'] || Time.now > deadline

      sleep 0.05
    end
  end

  def confirmations(call)
    samples = call.dig('details', 'samples', 'unconfirmed') if @confirms_samples
    samples.to_a.to_h { |sample| ["sample #{sample}", true] }
  end

  def serve(peer)
    peer.accept
    while (header = peer.gets("\r\n\r\n"))
      call = JSON.parse(peer.read(header[/^content-length: (\d+)/i, 1].to_i))
      @report = call.slice(*@report.keys)
      body = JSON.generate(reply_to(call))
      peer.write("HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: #{body.size}\r\n\r\n#{body}")
    end
  rescue OpenSSL::SSL::SSLError, Errno::ECONNRESET, Errno::EPIPE
    peer.to_io.close # the watcher has ended
  end
end
