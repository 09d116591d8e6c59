# frozen_string_literal: true

require_relative 'bench_scenario'
require_relative 'planned_work_table'
require_relative 'pooled_clients'

module Lab
  # Measures what clients behind two HAProxies notice of planned work, and of a killed writer.
  class PlannedWorkBench < BenchScenario
    WORK = {
      'idle' => 'nothing, for comparison',
      'reload' => 'systemctl reload of a proxy',
      'proxy' => 'systemctl restart of a proxy',
      'switchover' => 'puppet galera switchover',
      'restart' => 'puppet galera restart',
      'reboot' => 'puppet galera restart --reboot',
      'upgrade' => 'minor upgrade by package_ensure',
      'systemctl' => 'systemctl restart, one after the other',
      'kill' => 'kill -9 of the writer'
    }.freeze
    IDLE_TRANSACTIONS = 4000
    WARM_TRANSACTIONS = 1000

    # `lifetimes`: see PooledClients
    def initialize(work:, lifetimes:, handover_timeout: nil)
      super('planned-work')
      @work = work
      @lifetimes = lifetimes
      @handover_timeout = handover_timeout
    end

    def run
      PooledClients.check_installed
      super
    end

    private

    # Not a saved cluster: its servers start as after a crash, with Galera's slow timers.
    def measure
      fresh_cluster(values)
      with_proxies do
        start_proxies
        offer_newer_package if @work.include?('upgrade')
        expect Status.query(member(1), PooledClients::SCHEMA), 'the tables could not be created'
        @lifetimes.each { |lifetime| measure_with(lifetime) }
      end
      expect_whole
    end

    def measure_with(lifetime)
      work = lifetime == @lifetimes.first ? @work : @work - ['upgrade'] # there is only one newer package
      before = orders(member(1))
      @clients = PooledClients.new(proxies, lifetime: lifetime, log: File.join(log_dir, "clients-#{lifetime}.log"))
      @clients.keep do
        work.each { |name| @results[[name, lifetime]] = period(name) }
        only_writer
      end
      expect_all_orders(before + @clients.committed)
    end

    def values(parameters = {})
      ProxyHost::VALUES.merge('member_parameters' => parameters,
                              'galera::watcher::handover_timeout' => @handover_timeout).compact
    end

    # A period ends when the clients have worked for a while after the last member is back.
    def period(name)
      @writer = only_writer
      before = database_pids
      began = Shell.now
      Shell.step(WORK.fetch(name)) { send("by_#{name}") }
      seconds = Shell.now - began
      wait_for_orders(WARM_TRANSACTIONS)
      result = @clients.end_period.merge('seconds' => seconds, 'load' => File.read('/proc/loadavg').to_f)
      result['failover'] = failover_seconds(result) if name == 'kill'
      expect_restarted_by_turns(before) if %w[restart upgrade systemctl].include?(name)
      result.tap { note result.to_s }
    end

    # Between two periods, the clients of both proxies must commit on one member.
    def only_writer
      wait_for_orders(WARM_TRANSACTIONS)
      routes = @clients.end_period['first_commits'].keys.map(&:split)
      expect routes.size == proxies.size && routes.map(&:last).uniq.one?, "the proxies do not agree: #{routes}"
      cluster.member(routes.first.last)
    end

    # From Galera's new Primary component to the first commit through the slower proxy
    def failover_seconds(result)
      route, time = result['first_commits'].reject { |one, _| one.end_with?(@writer.certname) }.max_by(&:last)
      journal = cluster.member(route.split.last).run('journalctl', '-u', Settings::MARIADB_UNIT, '--output=short-unix')
      (time / 1000.0) - journal.lines.grep(/New COMPONENT: primary = yes.*memb_num = 2/).last.to_f
    end

    def by_reload
      proxies.first.systemctl('reload')
    end

    def by_proxy
      proxies.first.systemctl('restart')
    end

    def by_switchover
      planned('switchover', '--yes')
      Shell.wait_until("the clients to leave #{@writer.name}", seconds: REPAIR_SECONDS, every: 1) do
        Status.query(@writer, "SELECT COUNT(*) FROM information_schema.PROCESSLIST WHERE DB = 'pool'").to_i.zero?
      end
    end

    def by_kill
      signal_database(@writer, 'KILL')
      await_writer(other_than: @writer)
      await_end_of_work
    end

    def by_idle
      wait_for_orders(IDLE_TRANSACTIONS)
    end

    def by_restart
      planned('restart', '--yes')
    end

    def by_reboot
      before = boot_ids
      Firmware.on(cluster.members) { planned('restart', '--reboot', '--yes') }
      expect (boot_ids & before).empty?, 'not all machines have rebooted'
    end

    def by_upgrade
      change(values('package_ensure' => 'latest'))
      run_until_settled
      versions = cluster.members.map { |machine| machine.run('dpkg-query', '--show', 'mariadb-server').strip }
      expect versions.all? { |version| version.end_with?(NEWER) }, "not all were upgraded: #{versions}"
    end

    # As a careful operator does it: the next one follows when all are Synced and clients work again.
    def by_systemctl
      cluster.members.each do |machine|
        machine.run('systemctl', 'restart', Settings::MARIADB_UNIT)
        wait_until_restored
        wait_for_orders(WARM_TRANSACTIONS)
      end
    end

    def orders(machine)
      Integer(Status.query(machine, 'SET wsrep_sync_wait = 1; SELECT SUM(orders) FROM pool.accounts'))
    end

    def wait_for_orders(count)
      wanted = orders(member(1)) + count
      Shell.wait_until("#{count} transactions", seconds: REPAIR_SECONDS, every: 1) { orders(member(1)) >= wanted }
    end

    def expect_all_orders(acknowledged)
      counts = cluster.members.map { |machine| orders(machine) }
      expect counts.uniq.size == 1 && counts.first >= acknowledged,
             "#{acknowledged} transactions were acknowledged, but the members have #{counts}"
    end

    def table
      PlannedWorkTable.lines(@results.transform_keys { |name, lifetime| [WORK.fetch(name), lifetime] })
    end
  end
end
