# frozen_string_literal: true

require_relative '../site/proxy_host'

module Lab
  # The settings of the cluster that some outages in a row happen to, drawn at random.
  class OutageSetup
    # MariaDB 10.11 twice as often as 11.8 and 10.5.
    PLATFORMS = %w[debian12 debian12 debian13 debian11].freeze
    TRANSFER_METHODS = %w[rsync mariabackup].freeze
    BINARY_LOGS = { 'log_bin' => 'mysql-bin', 'log_slave_updates' => 'ON' }.freeze

    # `arbitrator`: the name of the member that is one, or nil.
    attr_reader :names, :platforms, :binary_logs, :transfer_method, :arbitrator

    # `platforms`: what the user chose, as for Cluster#choose_platforms. Then none is drawn.
    def initialize(names, random, platforms = {})
      @names = names
      drawn = PLATFORMS.sample(random: random)
      @platforms = (platforms.keys - [Settings::SERVER]).empty? ? platforms.merge('all' => drawn) : platforms
      @binary_logs = random.rand < 0.5
      @transfer_method = TRANSFER_METHODS.sample(random: random)
      @arbitrator = names.last if random.rand < 0.25 && names.length > 2
    end

    def data_names
      names - [arbitrator]
    end

    # The machines with a database server.
    def servers
      data_names.map { |name| Machine.new(name) }
    end

    def whole?
      Status.whole?(servers, size: names.length)
    end

    def proxy_names
      ProxyHost::NAMES.take(1)
    end

    def replica; end

    def workload(random)
      Workload.new(servers, random: random)
    end

    # For lab/server/outside_client.rb
    def clients
      { members: servers.map(&:address), proxy: Settings.address(proxy_names.first) }
    end

    # Makes new machines. The block runs the members' agents.
    def form(cluster)
      cluster.fresh(count: names.length, installed: true)
      yield
    end

    # Writes the environment. `wait`: the time limit of agent runs. `settings`: more of the servers'.
    def declare(environment, wait: nil, settings: {})
      settings = BINARY_LOGS.merge(settings) if binary_logs
      parameters = { 'wait' => wait, 'wsrep_sst_method' => transfer_method,
                     'override_options' => ({ 'mysqld' => settings } unless settings.empty?) }.compact
      environment.write(ProxyHost::VALUES.merge('cluster_size' => names.length, 'member_parameters' => parameters))
      environment.write_node(Settings.certname(arbitrator), 'arbitrator' => true) if arbitrator
    end

    def to_s
      [*platforms.values.uniq, transfer_method, ('binary logs' if binary_logs),
       ("arbitrator #{arbitrator}" if arbitrator)].compact.join(', ')
    end
  end
end
