# frozen_string_literal: true

# The status is healthy only with evidence, and keeps what is known to be wrong.
module Lab
  # Helpers of these scenarios.
  class Scenario
    BAD_INIT_CONNECT = "SET GLOBAL init_connect = 'SET NAMES utf8mb4 COLLATE nonsense'"
    BILLING = 'CREATE OR REPLACE DATABASE billing; USE billing; ' \
              'CREATE TABLE fees (id INT PRIMARY KEY, note CHAR(200)); ' \
              "INSERT INTO fees SELECT seq, 'x' FROM seq_1_to_5000; " \
              'CREATE EVENT charge ON SCHEDULE EVERY 1 HOUR DO SET @charged = 1'

    private

    # The overview has all +texts+ within 15 seconds.
    def expect_noticed(fault, *texts)
      began = Shell.now
      await_overview(*texts)
      note "#{fault}: noticed after #{(Shell.now - began).round(1)} s"
    rescue Error
      note galera('status').out
      raise
    end

    # An ordinary client on db1 writes to +machine+, and tries again after two seconds without an answer.
    def with_impatient_client(machine)
      execute_sql(machine, "GRANT ALL ON probe.* TO impatient IDENTIFIED BY 'lab'")
      write = "timeout 2 mariadb --no-defaults -h #{machine.address} -u impatient -plab " \
              "-e 'REPLACE probe.orders VALUES (1, RAND())'"
      member(1).run('systemd-run', '--collect', '--unit=impatient', 'sh', '-c', "while :; do #{write}; sleep 0.3; done")
      yield
    ensure
      member(1).try('systemctl', 'stop', 'impatient')
    end

    def await_local_status(machine, code, *texts)
      last = nil
      Shell.wait_until("the status on #{machine.name} to end with #{code}", seconds: PLANNED_SECONDS, every: 2) do
        last = machine.try(*machine.puppet, 'galera', 'status')
        last.status == code && texts.all? { |text| last.out.include?(text) }
      end
    ensure
      note "#{machine.name}: #{last.out}#{last.err}"
    end

    def with_server_stopped(machine)
      machine.run('systemctl', 'stop', Settings::MARIADB_UNIT)
      yield
      machine.try('systemctl', 'start', Settings::MARIADB_UNIT)
    end
  end

  Scenario.define 'clients-locked-out', 'status and health ports agree when only root is served' do
    cluster_with_health_port
    self.class.spoilt = true
    cluster.members.each { |machine| execute_sql(machine, Scenario::BAD_INIT_CONNECT) }
    expect_noticed 'init_connect', 'init_connect fails: Unknown collation', 'all health ports answer 503'
    cluster.members.each { |machine| await_health_check(machine, 503) }
    expect_status Scenario::NOT_HEALTHY, saying: ['does not serve clients']
    cluster.members.each { |machine| execute_sql(machine, "SET GLOBAL init_connect = ''") }
    await_healthy

    cluster.members.each { |machine| machine.run('touch', '/var/tmp/clustercheck.disabled') }
    expect_noticed 'disabled ports', 'all health ports answer 503'
    cluster.members.each { |machine| machine.run('rm', '/var/tmp/clustercheck.disabled') }

    options = "#{option_folder(member(3))}/99-local.cnf"
    with_server_stopped(member(3)) { member(3).write(options, "[mysqld]\nbind-address = 127.0.0.1\n") }
    expect_noticed 'bind-address', 'does not serve clients: it listens only on bind-address 127.0.0.1'
    await_health_check(member(3), 503)
    change(Scenario::WITH_HEALTH_PORT.merge('galera::watcher::client_address' => '127.0.0.1'))
    expect_ok run_together
    await_healthy
    expect_second_run_changes_nothing
    logged = cluster.members.flat_map { |one| one.run('journalctl', '-u', Settings::MARIADB_UNIT).lines }
    expect logged.grep(/galera_probe/).empty?, "the servers log the probe: #{logged.grep(/galera_probe/).first}"
  end

  Scenario.table 'findings', 'what the status and the watchers keep through restarts' do
    setup do
      cluster_with_health_port
      self.class.spoilt = true
      run_rows
    end

    row 'on-a-member', 'a disabled agent, and the status on a member of a dead cluster' do
      await_local_status(member(1), Scenario::HEALTHY, 'Primary/Synced')
      member(2).run(*member(2).puppet, 'agent', '--disable')
      expect_noticed 'a disabled agent', 'has a disabled agent', '"problems":[]'
      begin
        server.machine.run('systemctl', 'stop', 'plan-orchestrator.socket', 'plan-orchestrator')
        await_local_status(member(1), Scenario::UNKNOWN, 'Primary/Synced')
        cluster.members.each(&:shut_down) # after a power cut of all, Galera would recover by itself
        boot(*cluster.members)
        await_local_status(member(1), Scenario::NOT_HEALTHY, 'this member is', 'emergency_start')
        [server.machine, member(1)].each do |machine|
          expect !machine.try(*machine.puppet, 'galera', 'members').ok?, "`members` succeeds on #{machine.name}"
        end
      ensure
        server.machine.run('systemctl', 'start', 'plan-orchestrator.socket', 'plan-orchestrator')
      end
      note await_status(/\A\S+ down/, /#{member(2).certname} .*its agent is disabled\n.*--enable/)
      member(2).run(*member(2).puppet, 'agent', '--enable')
      await_healthy(seconds: Scenario::REPAIR_SECONDS)
    end

    row 'events-and-damage', 'events that do not run once, a damaged table, and a server that cannot start' do
      execute_sql(member(1), Scenario::BILLING)
      expect_noticed 'no scheduler', '`billing`.`charge` runs on no member'
      cluster.members.each { |machine| execute_sql(machine, 'SET GLOBAL event_scheduler = ON') }
      execute_sql(member(2), 'SET wsrep_on = OFF; ALTER EVENT billing.charge ENABLE')
      expect_noticed 'enabled twice', "runs on each of #{member(1).certname}, #{member(2).certname}"
      execute_sql(member(1), 'ALTER DEFINER = root@localhost EVENT billing.charge ENABLE')
      expect_noticed 'the advised fix', '"notices":[]'

      damaged = member(3)
      damage = ->(file, *at) { damaged.run('dd', 'if=/dev/urandom', "of=/var/lib/mysql/#{file}", 'conv=notrunc', *at) }
      advice = /puppet galera rebuild #{Settings::CLUSTER} #{damaged.certname}/
      with_server_stopped(damaged) { damage.call('billing/fees.ibd', 'bs=16k', 'seek=10', 'count=2') }
      await_healthy(seconds: Scenario::REPAIR_SECONDS)
      planned('compare', exit_code: 1)
      note await_status(/\A\S+ degraded/, /`billing`.`fees` cannot be read/, advice)
      with_server_stopped(damaged) { damage.call('ib_logfile0', 'bs=4k', 'count=4') }
      note await_status(/if its files are damaged, '#{advice}/, /`fees` cannot be read/)
      planned('rebuild', damaged.certname, '--discard', '--yes')
      await_healthy
    end

    row 'components-recorded', 'watchers record both sides of a split that pc.bootstrap has made' do
      first, second, third = cluster.members
      before = await_component(third, first, second, third).last
      execute_sql(first, Scenario::NEW_ORDER)
      split([first, second], [third]) do
        wait_for_component(third, 'non-Primary')
        third.set_provider_option('pc.bootstrap', 1)
        common, majority = await_component(first, first, second).last(2)
        left, alone = await_component(third, third).last(2)
        expect [common, left].all? { |one| one['from'] == before['from'] && one['to'] == majority['from'] - 1 },
               'the common component does not last until the split'
        expect alone.slice('state_uuid', 'from') == majority.slice('state_uuid', 'from'), 'the sides begin differently'
        expect majority['since'] == common['since'], 'the majority has a break'
        expect alone['since'] == alone['from'], 'the member that was cut off has no break'
        stop_database(third)
      end
      expect_ok run_on([third]) # after pc.bootstrap, only an agent run starts it
      await_component(third, first, second, third)
    end
  end
end
