# frozen_string_literal: true

require_relative '../../../../bench/lib/backup_bench/data'
require_relative '../../../../bench/lib/median'
require_relative 'downtime_trial'
require_relative 'hand_proxy'
require_relative '../site/proxy_host'
require_relative 'two_clusters'

module Lab
  # Measures the seconds without an acknowledged write through galera::haproxy, beside Galera alone behind a usual
  # HAProxy. The clusters take turns.
  class DowntimeBench
    # galera::member names these, so that a new cluster chooses mariabackup.
    PACKAGES = %w[mariadb-backup socat openssl].freeze
    METHODS = %w[mariabackup rsync].freeze
    VALUES = ProxyHost::VALUES.merge('member_parameters' => { 'sst_packages' => PACKAGES }).freeze

    # The module's side: its archive, or nil for the one in pkg/, and further Hiera data
    Variant = Struct.new(:release, :hiera)

    # `methods` are those of Galera alone, which is left out if there are none.
    def initialize(variant, megabytes: [100, 1000], megabits: 200, rounds: 3, cases: DowntimeTrial::CASES,
                   methods: METHODS)
      @variant = variant
      @sizes = megabytes
      @megabits = megabits
      @rounds = rounds
      @cases = cases
      @methods = methods
    end

    # Prints a line for each size, case and cluster. Raises if an acknowledged row is lost.
    def call
      form
      with_proxies do
        @sizes.each do |megabytes|
          Shell.step("#{megabytes} MB loaded") { on_both(BackupBench::Data.sql(megabytes * 1_000_000)) }
          Network.throttle(machines.map(&:name), @megabits) { @cases.each { |name| compare(megabytes, name) } }
        end
      end
    end

    private

    def machines
      @clusters.hand + @clusters.agents
    end

    def form
      @clusters = Disk.with_gigabytes(60) do
        TwoClusters.new(VALUES.merge(@variant.hiera), @variant.release) do |members|
          members.each { |machine| SmallMemory.show(machine, 4096) }
        end
      end
      Shell.in_parallel(@clusters.hand) { |machine| machine.run('apt-get', '-qy', 'install', *PACKAGES) }
      @clusters.start_daemons
      on_both(ProxiedWrites::SETUP)
    end

    # It waits for a checkpoint, since the first outage would otherwise have to recover the whole load.
    def on_both(sql)
      [@clusters.hand, @clusters.agents].each { |members| members.first.run('mariadb', input: sql) }
      Shell.in_parallel(machines) do |machine|
        machine.run('mariadb', '-e', 'SET GLOBAL innodb_max_dirty_pages_pct = 0')
        Shell.wait_until("a checkpoint on #{machine.name}", seconds: ProxiedWrites::PATIENCE, every: 1) do
          machine.run('mariadb', '-Ne', "SHOW STATUS LIKE 'Innodb_checkpoint_age'").split.last.to_i < 1_000_000
        end
        machine.run('mariadb', '-e', 'SET GLOBAL innodb_max_dirty_pages_pct = DEFAULT')
      end
    end

    def with_proxies(&)
      cluster = Cluster.new
      cluster.server.apply_own_catalog
      ProxyHost.provide(cluster) do |(proxy, other)|
        run = AgentRun.new(proxy.machine, shown: false).call
        raise Error, "the agent run on the proxy has failed: #{run.output}" unless run.ok?

        @proxy = proxy
        @hand_proxy = HandProxy.new(other.machine, @clusters.hand, other.machine.dir)
        @hand_proxy.keep(&)
      end
    end

    # Only an outage of all members needs full transfers, so only there does the method matter.
    def compare(megabytes, name)
      methods = %w[power_cut site_outage].include?(name) ? @methods : @methods.last(1)
      rounds = Array.new(@rounds) do
        { 'module' => with_module(name) }.merge(methods.to_h { |sst| ["by hand, #{sst}", by_hand(name, sst)] })
      end
      rounds.first.each_key { |side| report("#{megabytes} MB, #{name}, #{side}", rounds.map { |one| one[side] }) }
    end

    def with_module(name)
      @clusters.forget_runs
      result = Shell.step("#{name}, module") { DowntimeTrial.new(@clusters.agents, @proxy, by_hand: false).call(name) }
      Server.new.start_puppet_server
      @clusters.await_agents
      result
    end

    def by_hand(name, method)
      options = "[galera]\nwsrep_sst_method = #{method}\nwsrep_sst_auth = mysql:\n"
      @clusters.hand.each { |machine| machine.write('/etc/mysql/mariadb.conf.d/61-method.cnf', options) }
      Shell.step("#{name}, #{method}") { DowntimeTrial.new(@clusters.hand, @hand_proxy, by_hand: true).call(name) }
    end

    def report(label, results)
      seconds, synced = %i[seconds until_synced].map { |figure| Median.median(results.map(&figure)) }
      rounds = results.map { |one| [one.seconds.round(1), *one.ended_by].join(' by ') }
      details = "rounds: #{rounds.join(', ')}; full transfers: #{results.map(&:transfers).join(', ')}"
      Shell.puts_locked(format('%<label>-44s %<seconds>6.1f s, all Synced after %<synced>5.1f s  (%<details>s)',
                               label: label, seconds: seconds, synced: synced, details: details))
    end
  end
end
