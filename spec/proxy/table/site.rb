# frozen_string_literal: true

require_relative '../../rig/watched_cluster'
require_relative '../../support/module_haproxy'
require_relative 'client'

module WriterTable
  # Three real servers with watchers, and two real proxies. The proxy NEAR shares a rack with the writer.
  class Site
    NEAR, FAR = PROXIES = %w[127.0.2.1 127.0.2.2].freeze
    SCHEMA = <<~SQL
      CREATE TABLE shop.counter (id INT PRIMARY KEY, n BIGINT); INSERT shop.counter VALUES (1, 0);
      CREATE USER monitor, dumper, admin; GRANT SELECT, PROCESS, RELOAD ON *.* TO monitor, dumper;
      GRANT ALL ON *.* TO admin
    SQL
    # A user's own option of Galera, which watchers must set back
    OWN_OPTIONS = 'gcs.fc_limit=17'
    # Threads that are left from one cell would keep the pool of the next from filling.
    POOL = ['thread_handling = pool-of-threads', 'thread_pool_size = 2', 'thread_pool_idle_timeout = 1'].freeze
    # Stands in for the orchestrator, from which a proxy learns the members.
    FakeOperator = Struct.new(:rows) do
      def overviews(*, **)
        [{ 'members' => rows }]
      end
    end

    # The file system `disk` is in an image on `storage`, which stands for its device.
    class Member < Rig::WatchedMember
      private

      def mount_disks
        mount_disk('storage')
        mount_disk('disk', 'storage/image')
        mount_disk('logs')
        FileUtils.mkdir(path('disk/tmp'))
        FileUtils.chown('mysql', 'mysql', path('disk/tmp'))
      end
    end

    attr_reader :servers, :writer

    # +release+: the folder of an unpacked release, or nil for this checkout. +direct+: clients use no proxy.
    def initialize(release:, direct:)
      @release = release
      @direct = direct
      @proxies = []
      File.write('/etc/hosts', "127.0.0.1 localhost\n#{NEAR} proxy1\n#{FAR} proxy2\n")
      Puppet.initialize_settings
      @servers = WatchedCluster.members(*POOL, kind: Member, provider: [OWN_OPTIONS],
                                               release: release ? Rig::Release.new(release) : Rig::CURRENT)
      servers.each { |one| one.settings += ["tmpdir = #{one.path('disk/tmp')}"] }
    end

    def direct?
      @direct
    end

    def start
      WatchedCluster.form(*servers)
      servers.first.sql(SCHEMA)
      operator = FakeOperator.new(servers.map { |one| { 'certname' => one.name, 'address' => one.address } })
      PuppetX::Plan::Operator.define_singleton_method(:at) { |*, **| operator }
      @proxies = PROXIES.map { |address| proxy_at(address) } unless direct?
    end

    def remove
      @proxies.each(&:stop)
      servers.each(&:remove)
    end

    # New watchers have forgotten the faults of the last cell.
    def settle
      await_whole_cluster
      servers.each(&:watch)
      roles = direct? ? [nil] : %w[writer candidate]
      servers.each do |one|
        one.await { |now| now['client'] == 'served' && now['codes'].empty? && roles.include?(now['writer']) }
      end
      find_writer
    end

    def await_whole_cluster
      servers.each do |one|
        one.await do |now|
          now['local_state'] == 'Synced' && now['cluster_size'] == 3 && !now['codes'].include?('quarantined')
        end
        options = one.sql('SHOW GLOBAL VARIABLES LIKE "wsrep_provider_options"')
        raise "#{one.name} has #{options[/gcs.fc_limit = \d+/]}" unless options.include?('gcs.fc_limit = 17;')
      end
    end

    def without(server)
      server.stop
      yield
    ensure
      server.start
    end

    def find_writer
      return @writer = servers.first if direct?

      Timeout.timeout(120) do
        names = nil
        sleep 0.25 until (names = PROXIES.map { |proxy| name_behind(proxy) }.uniq).one? && names.first
        @writer = servers.find { |one| one.name == names.first }
      end
    end

    def others
      servers - [writer]
    end

    def write_port(proxy = NEAR, **login)
      Client.new(direct? ? writer.address : proxy, **login)
    end

    def read_port
      direct? ? Client.new(others.first.address) : Client.new(NEAR, port: 3307)
    end

    # A client that still reaches the majority when the writer's rack is cut off
    def outside_rack
      Client.new(direct? ? others.last.address : FAR)
    end

    def cut_rack
      pairs = [writer.address, NEAR].product([*others.map(&:address), FAR])
      rules = pairs.flat_map { |pair| [pair, pair.reverse] }.map do |from, to|
        "add rule t c ip saddr #{from} ip daddr #{to} drop"
      end
      nft('add table t', 'add chain t c { type filter hook input priority 0; }', *rules)
      yield
    ensure
      nft('flush ruleset')
    end

    # +layer+ 'disk' freezes the file system, as a snapshot does. With 'storage', its device completes no write.
    # 'logs' has only the binary logs.
    def freeze(some, layer)
      some.each { |one| system('fsfreeze', '--freeze', one.path(layer), exception: true) }
      yield
    ensure
      some.each { |one| system('fsfreeze', '--unfreeze', one.path(layer), exception: true) }
    end

    private

    def nft(*commands)
      system('nft', commands.join('; '), exception: true)
    end

    def name_behind(proxy)
      client = Client.new(proxy)
      client.ask('SELECT @@wsrep_node_name')
    ensure
      client.stop
    end

    def proxy_at(address)
      ports = { bind: "#{address}:3306", read_bind: "#{address}:3307" }
      ModuleHaproxy.new(proxy: address, **ports, **{ root: @release }.compact) do |text|
        text.gsub(/ 127.0.1.\d:3306/, "\\0 source #{address}")
      end
    end
  end
end
