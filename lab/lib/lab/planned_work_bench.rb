# frozen_string_literal: true

require_relative 'bench_scenario'
require_relative 'haproxy'
require_relative 'pooled_clients'

module Lab
  # Measures what pooled clients behind HAProxy notice of planned work.
  class PlannedWorkBench < BenchScenario
    WORK = {
      'idle' => 'nothing, for comparison',
      'restart' => 'puppet galera restart',
      'reboot' => 'puppet galera restart --reboot',
      'upgrade' => 'minor upgrade by package_ensure',
      'systemctl' => 'systemctl restart, one after the other'
    }.freeze
    GOAL_SECONDS = 0.5
    IDLE_TRANSACTIONS = 4000
    WARM_TRANSACTIONS = 1000
    ROW = '%-40s %7s %9s %6s %14s %12s %19s %5s'

    # `lifetime`: see PooledClients
    def initialize(work:, lifetime:)
      super('planned-work')
      @work = work
      @lifetime = lifetime
    end

    def run
      PooledClients.check_installed
      super
    end

    private

    def measure
      fresh_cluster(values)
      expect_ok run_together
      expect_whole
      offer_newer_package if @work.include?('upgrade')
      expect Status.query(member(1), PooledClients::SCHEMA), 'the tables could not be created'
      proxy = Haproxy.new(server.machine, cluster.members, log_dir)
      @clients = PooledClients.new(proxy, lifetime: @lifetime, log: File.join(log_dir, 'clients.log'))
      proxy.keep { @clients.keep { @work.each { |name| @results[name] = period(name) } } }
      expect_all_orders
      expect_whole
    end

    def values(parameters = {})
      { 'galera::watcher::health_port' => 9200, 'member_parameters' => parameters }
    end

    # A period ends when the clients have worked for a while after the last member is back.
    def period(name)
      wait_for_orders(WARM_TRANSACTIONS)
      @clients.end_period
      before = database_pids
      began = Shell.now
      Shell.step(WORK.fetch(name)) { send("by_#{name}") }
      seconds = Shell.now - began
      wait_for_orders(WARM_TRANSACTIONS)
      result = @clients.end_period.merge('seconds' => seconds, 'load' => File.read('/proc/loadavg').to_f)
      note result.to_s
      expect_restarted_by_turns(before) unless %w[idle reboot].include?(name)
      result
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

    def expect_all_orders
      counts = cluster.members.map { |machine| orders(machine) }
      expect counts.uniq.size == 1 && counts.first >= @clients.committed,
             "#{@clients.committed} transactions were acknowledged, but the members have #{counts}"
    end

    def table
      head = format(ROW, 'work', 'took', 'committed', 'failed', 'longest commit', "over #{GOAL_SECONDS} s",
                    'longest transaction', 'load')
      failures = @results.flat_map do |name, result|
        result['failures'].map { |kind, count| "#{name}: #{count} failed at #{kind}" }
      end
      [head, *@results.map { |name, result| row(name, result) }, *failures,
       "goal: 0 failed, and no commit over #{GOAL_SECONDS} s; the pool retires connections after #{@lifetime} s"]
    end

    def row(name, result)
      commit, transaction = %w[commit transaction].map { |what| format('%.2f s', result["longest_#{what}"]) }
      format(ROW, WORK.fetch(name), "#{result['seconds'].round} s", result['committed'], result['failures'].values.sum,
             commit, result['slow_commits'], transaction, result['load'].round(1))
    end
  end
end
