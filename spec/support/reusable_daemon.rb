# frozen_string_literal: true

require_relative 'daemon'

# A daemon that serves one new cluster after another. It keeps its keys and its clients' connections, since making them
# would take most of a spec's time.
class ReusableDaemon < Daemon
  TITLE = 'cluster_1'
  CLUSTER = "/plan/v1/clusters/#{TITLE}"
  KEPT = %w[ca.pem own.pem own.key orchestrator.yaml].freeze

  def initialize(status: '')
    super(title: TITLE, plan: 'none', files: {}, status: status)
    @identities = { 'localhost' => own }
    @connections = {}
  end

  # Starts again with an empty store. +bundle+: as Bundler makes it.
  def serve(bundle, parameters = {})
    halt if @pid
    (Dir.children(directory) - KEPT).each { |name| FileUtils.remove_entry(path(name)) }
    declare_bundle(bundle, parameters)
    start
  end

  # While it runs, as Puppet does it
  def redeclare(bundle, parameters = {})
    declare_bundle(bundle, parameters)
    signal('HUP')
  end

  def halt
    @connections.each_value(&:finish).clear
    super
  end

  def identity_of(certname)
    @identities[certname] ||= identity(certname)
  end

  # As an operator.
  def get(target)
    parse(connection('localhost').get(target))
  end

  # Returns the response, whatever its status.
  def post(target, body, certname = 'localhost')
    connection(certname).post(target, JSON.generate(body), 'Content-Type' => 'application/json')
  end

  def report_replica(certname, status)
    report = { admission: admission(certname, "#{TITLE}/replicas", 'Galera::Replica'), status: status }
    parse(post("#{CLUSTER}/replicas", report, certname))
  end

  def parse(response)
    raise response.body unless response.code == '200'

    JSON.parse(response.body)
  end

  private

  # Fake members report keys only if a spec tells them to. Such a spec gets the default by `own_keys: nil`.
  def declare_bundle(bundle, parameters)
    is_galera = bundle['files'].any? { |file| file['path'].end_with?('/cluster/transfers.plan') }
    parameters = { own_keys: false, **parameters }.compact if is_galera
    declare(TITLE, bundle['plan'], bundle['files'].to_h { |file| file.values_at('path', 'text') }, parameters)
  end

  def connection(certname)
    @connections[certname] ||= begin
      certificate, key = identity_of(certname)
      Net::HTTP.start('localhost', port, nil, use_ssl: true, ca_file: ca, cert: certificate, key: key)
    end
  end
end
