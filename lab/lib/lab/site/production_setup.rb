# frozen_string_literal: true

require_relative '../outages/outage_setup'
require_relative 'site_certificate'

module Lab
  # A cluster with all that production has: two proxies, TLS for clients, backups with binary logs, a fence, a replica,
  # and the sizes of machines with 4 GB of memory. It is declared by parameters, as release 0.5.0 needs it.
  class ProductionSetup < OutageSetup
    BACKUP = { 'key' => 'the lab encrypts its backups with this', 'repository' => Settings::REPOSITORY,
               'binlogs' => true, 'replicas' => true, 'fenced' => true }.freeze
    # With the appliers of release 0.5.0, the workload would fail every pair.
    SETTINGS = { 'wsrep_slave_threads' => 1, 'thread_handling' => 'pool-of-threads' }.freeze
    CLIENTS_PER_PROXY = 3
    PORTS = [3306, 3307].freeze
    READ_BIND = "0.0.0.0:#{PORTS.last}".freeze
    READY_SECONDS = 300
    RUN_SECONDS = 30

    def initialize(platforms)
      super(Settings.member_names(3), Random.new(0), { 'all' => Platform::DEFAULT.name }.merge(platforms))
      @arbitrator = nil
    end

    def proxy_names
      ProxyHost::NAMES
    end

    def replica
      Machine.new('replica')
    end

    # Each of its rows also passes through three archivers and the replica, on the same two cores.
    def workload(random)
      Workload.new(servers, random: random, rest: 1)
    end

    def clients
      pools = proxy_names.product([*1..CLIENTS_PER_PROXY])
      sessions = proxy_names.product(PORTS).map { |name, port| ["#{name}:#{port}", Settings.address(name), port] }
      sessions += servers.map { |machine| ['direct', machine.address, 3306] }
      super.merge(ca: "#{authority}.pem", sessions: sessions,
                  pools: pools.to_h { |pool| [pool.join('/'), Settings.address(pool.first)] })
    end

    def form(cluster)
      Disk.with_gigabytes(24) { cluster.fresh(count: names.length, installed: true) }
      cluster.renew([replica.name], installed: true)
      FileUtils.rm_rf(Dir.glob("#{Settings.repository_dir}/*"))
      furnish
      yield
      seed_replica(cluster.server.machine)
    end

    def declare(environment, settings: {})
      @settings = SETTINGS.merge(settings)
      member = { 'wait' => RUN_SECONDS, 'client_tls' => SiteCertificate::PARAMETER,
                 'override_options' => { 'mysqld' => @settings } }
      environment.write(ProxyHost::VALUES.merge('member_parameters' => member, 'backups' => { 'nightly' => BACKUP },
                                                'proxy_parameters' => { 'read_bind' => READ_BIND }))
    end

    # Earlier changes stay, since taking one back would be a second event.
    def change(environment, settings)
      declare(environment, settings: @settings.merge(settings))
    end

    def renew_certificate
      addresses = [*names, *proxy_names, replica.name].map { |name| Settings.address(name) }
      own = SiteCertificate.issue(Settings.path('proxy1.lab.test'), authority,
                                  addresses: addresses, names: [Settings.certname('proxy2'), replica.certname])
      SiteCertificate.install([*servers, replica], own)
    end

    private

    def furnish
      servers.each { |machine| SmallMemory.show(machine, 4096) }
      renew_certificate
    end

    def authority
      path = Settings.path('certificates', 'site')
      FileUtils.mkdir_p(File.dirname(path))
      File.exist?("#{path}.pem") ? path : SiteCertificate.issue(path)
    end

    def seed_replica(server)
      Shell.wait_until('the fences', seconds: READY_SECONDS, every: 1) do
        servers.all? { |machine| Dir.glob('var/lib/galera-archive/nightly/fence/*', base: machine.disk).any? }
      end
      server.run(*server.puppet, 'galera', 'backup', Settings::CLUSTER, '--timeout', "#{READY_SECONDS}s")
      run = AgentRun.new(replica, shown: false).call
      raise Error, "the agent run on the replica has failed: #{run.output.lines.grep(/^Error/).join}" unless run.ok?

      Shell.wait_until('the replica to follow', seconds: READY_SECONDS, every: 1) do
        server.try('curl', '--max-time', 5, "http://#{replica.address}:9201/fresh").out.start_with?('following')
      end
    end
  end
end
