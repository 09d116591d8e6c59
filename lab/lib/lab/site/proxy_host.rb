# frozen_string_literal: true

require_relative '../machines/debian_packages'

module Lab
  # A machine whose catalog has galera::haproxy.
  class ProxyHost
    NAMES = %w[proxy1 proxy2].freeze
    UNIT = "galera-haproxy-#{Settings::CLUSTER}".freeze
    RULE = { 'name' => 'proxies', 'routes' => '/plan/v1/clusters/*/overview', 'allow' => '/proxy.*/' }.freeze
    # What members and orchestrator need for it
    VALUES = { 'galera::watcher::health_port' => 9200,
               'orchestrator_parameters' => { 'authorization' => [RULE] } }.freeze

    attr_reader :machine

    # Yields new machines that can install HAProxy, and removes them afterwards.
    def self.provide(cluster, names = NAMES)
      hosts = names.map { |name| new(Machine.new(name)) }
      cluster.renew(names)
      yield hosts.each(&:offer_packages)
    ensure
      hosts.each(&:sign_off)
      cluster.remove(hosts.map(&:machine).select(&:exist?))
    end

    def initialize(machine)
      @machine = machine
    end

    def address
      machine.address
    end

    # The prefix of a command that can reach it
    def inside
      ['nsenter', "--net=#{Network.namespace_path(Settings::SERVER)}"]
    end

    def systemctl(verb)
      machine.run('systemctl', verb, UNIT)
    end

    # As `ensure => absent` does, so that the status does not miss it.
    def sign_off
      machine.try('sh', '-c', "systemctl stop #{UNIT}; #{UNIT}-helper sign-off") if machine.running?
    end

    def offer_packages
      DebianPackages.offer(machine, 'proxies', %w[haproxy socat keepalived])
    end
  end
end
