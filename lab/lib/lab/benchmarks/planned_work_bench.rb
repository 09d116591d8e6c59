# frozen_string_literal: true

require_relative 'bench_scenario'
require_relative 'planned_work_table'
require_relative '../clients/pooled_clients'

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
    ROUNDS = { 'switchover' => 20, 'restart' => 3, 'systemctl' => 3 }.freeze
    # No stale read, deadlock or cut transaction is allowed in these.
    FAULTLESS = %w[idle reload switchover restart reboot upgrade].freeze
    KINDS = (PooledClients::KINDS.keys - ['no pause']).freeze

    # `rounds`: at most
    def initialize(work:, rounds:, handover_timeout: nil)
      super('planned-work')
      @work = work.to_h { |name| [name, [ROUNDS.fetch(name, 1), rounds].min] }
      @handover_timeout = handover_timeout
    end

    def run
      PooledClients.install_all
      super
    end

    private

    # Not a saved cluster: its servers start as after a crash, with Galera's slow timers.
    def measure
      fresh_cluster(values)
      with_proxies do
        start_proxies
        offer_newer_package if @work.include?('upgrade')
        with_clients(KINDS) { @work.each { |name, rounds| rounds.times { (@results[name] ||= []) << period(name) } } }
      end
      expect_whole
      @results.slice(*FAULTLESS).each { |name, rounds| expect rounds.inject(:+).faults.empty?, "faults in #{name}" }
    end

    def values(parameters = {})
      ProxyHost::VALUES.merge('member_parameters' => parameters,
                              'galera::watcher::handover_timeout' => @handover_timeout).compact
    end

    # A period ends when the clients have worked for a while after the last member is back.
    def period(name)
      @writer = await_writer
      @earlier = ClientRequests.new([])
      before = database_pids
      Shell.step(WORK.fetch(name)) { send("by_#{name}") }
      expect_restarted_by_turns(before) if %w[restart upgrade systemctl].include?(name)
      (@earlier + @clients.end_period).tap { |requests| note requests.to_s }
    end

    def by_reload
      proxies.first.systemctl('reload')
    end

    def by_proxy
      proxies.first.systemctl('restart')
    end

    def by_switchover
      planned('switchover', '--yes')
    end

    def by_kill
      signal_database(@writer, 'KILL')
      await_writer(other_than: @writer)
      await_end_of_work
    end

    def by_idle
      5.times { @earlier += @clients.end_period }
    end

    def by_restart
      planned('restart', '--yes')
    end

    def by_reboot
      before = boot_ids
      Firmware.on(cluster.members) { planned('restart', '--reboot', '--yes') }
      expect !boot_ids.intersect?(before), 'not all machines have rebooted'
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
        @earlier += @clients.end_period
      end
    end

    def table
      PlannedWorkTable.lines(@results.transform_keys { |name| WORK.fetch(name) })
    end
  end
end
