# frozen_string_literal: true

require 'json'
require 'webrick'

# Stands in for clusters in trouble, which would take machines: what the page asks about clusters, it answers with what
# it is told to. The page itself, and all else, comes from the real daemon behind it.
class FakeOrchestrator
  ROUTES = %r{\A/plan/v1/(overview|clusters/.+/(overview|timeline))\z}.freeze

  attr_reader :port

  def initialize(daemon)
    @daemon = daemon
    @lock = Mutex.new
    @changed = ConditionVariable.new
    @revision = 0
    @clusters = []
    @events = {}
    @version = '1.0.0'
    @port = 0
    start
  end

  # From now on; +events+ are those of the first cluster.
  def show(clusters, events = [])
    change do
      @clusters = clusters
      @events = { clusters.first&.fetch(:cluster) => events }
      @refusal = nil
    end
  end

  def version=(version)
    change { @version = version }
  end

  # Answers that status with an error.
  def refuse(status, message)
    change { @refusal = [status, message] }
  end

  def address
    "http://127.0.0.1:#{@port}/"
  end

  # On the same port as before.
  def start
    logger = WEBrick::Log.new(File::NULL)
    @server = WEBrick::HTTPServer.new(BindAddress: '127.0.0.1', Port: @port, Logger: logger, AccessLog: [])
    @port = @server.listeners.first.addr[1]
    @server.mount_proc('/') { |request, response| answer(request, response) }
    @thread = Thread.new { @server.start }
  end

  def stop
    @server.shutdown
    change { @stopping = true }
    @thread.join
    @stopping = false
  end

  private

  def change
    @lock.synchronize do
      yield
      @revision += 1
      @changed.broadcast
    end
  end

  def answer(request, response)
    response.keep_alive = false # a stop would wait for it
    return pass_on(request, response) unless request.path.match?(ROUTES)

    response['Content-Type'] = 'application/json'
    body = request.path.end_with?('/timeline') ? timeline(request.unparsed_uri) : overview(request.query)
    response.status, body = refused if @refusal
    response['Plan-Version'] = @version
    response.body = JSON.generate(body)
  end

  def refused
    status, message = @refusal
    [status, { error: { code: 'forbidden', message: message, help: 'Ask an operator.' } }]
  end

  def timeline(target)
    title = WEBrick::HTTPUtils.unescape(target.split('/')[-2]).force_encoding('UTF-8')
    @lock.synchronize { { cluster: title, events: @events.fetch(title, []) } }
  end

  def overview(query)
    @lock.synchronize do
      until_then = Process.clock_gettime(Process::CLOCK_MONOTONIC) + (query['wait_ms'].to_i / 1000.0)
      while query['since'] == @revision.to_s && !@stopping
        left = until_then - Process.clock_gettime(Process::CLOCK_MONOTONIC)
        break unless left.positive?

        @changed.wait(@lock, left)
      end
      { revision: @revision, now_ms: (Time.now.to_f * 1000).round, clusters: @clusters }
    end
  end

  def pass_on(request, response)
    real = @daemon.call('GET', request.unparsed_uri, @daemon.own)
    response.status = real.code.to_i
    real.each_header { |name, value| response[name] = value unless %w[connection content-length].include?(name) }
    response.body = real.body
  end
end
