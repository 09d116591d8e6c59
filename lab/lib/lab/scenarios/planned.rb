# frozen_string_literal: true

# Planned work: docs/planned-work.md to the letter, and the same with power cuts and members that die meanwhile.
module Lab
  # What these have in common.
  class Scenario
    PLANNED_SECONDS = 400

    private

    def planned(command, *, exit_code: 0)
      result = galera(command, Settings::CLUSTER, *)
      expect result.status == exit_code, "it ends with #{result.status}, not #{exit_code}: #{result.out}#{result.err}"
      expect !result.err.match?(/warning/i), "it warns: #{result.err}"
      result.out + result.err
    end

    # Returns the output of `puppet galera status` as soon as it has all of these.
    def await_status(*patterns)
      last = nil
      wanted = patterns.map(&:source).join(' and ')
      Shell.wait_until("the status to say #{wanted}", seconds: PLANNED_SECONDS, every: 2) do
        last = server.machine.try(*server.machine.puppet, 'galera', 'status', Settings::CLUSTER).out
        patterns.all? { |pattern| last.match?(pattern) }
      end
      last
    ensure
      File.write(File.join(log_dir, 'status.log'), last, mode: 'a')
    end

    def await_end_of_work
      await_status(/\A\S+ healthy/, /\A(?!.*a rolling \w+ by )/m)
    end

    def boot_ids(machines = cluster.members)
      machines.map { |machine| machine.run('cat', '/proc/sys/kernel/random/boot_id') }
    end

    # Over all boots
    def server_journal(machine)
      machine.run('journalctl', '-u', Settings::MARIADB_UNIT, '--no-pager', '--output=cat')
    end

    def server_starts(machines = cluster.members)
      machines.map { |machine| server_journal(machine).scan(/Starting MariaDB \S+ source revision/).size }
    end

    # Reads the whole journal: mariabackup's script logs with logger(1), which may exit before journald finds its unit.
    def full_transfers
      cluster.members.sum do |machine|
        machine.run('journalctl', '--no-pager', '--output=cat').scan('SST completed on joiner').size
      end
    end

    # Neither the block, nor agent runs and systemctl after it, start a server on these.
    def expect_to_stay_stopped(*machines)
      before = server_starts(machines)
      yield
      expect_ok run_on(machines)
      machines.each { |machine| machine.try('systemctl', 'start', Settings::MARIADB_UNIT) }
      expect before.all?(&:positive?), 'the journals show no start at all'
      expect server_starts(machines) == before, "a server was started on #{names(machines)}"
    end

    def reboot(*machines)
      note "reboot of #{names(machines)}"
      Shell.in_parallel(machines) do |machine|
        machine.try('systemctl', 'reboot')
        await_power_off(machine)
      end
      boot(*machines)
    end

    def await_power_off(machine)
      Shell.wait_until("#{machine.name} to go down", seconds: PLANNED_SECONDS) { !machine.running? }
      machine.wait_until_gone
    end

    # Fails if two members are away at any moment of the block.
    def expect_one_away_at_most
      over = false
      sizes = Thread.new do
        seen = []
        seen << largest_component until over
        seen
      end
      yield
      over = true
      expect sizes.value.minmax == [size - 1, size], "the component had #{sizes.value.minmax.join(' to ')} members"
    ensure
      over = true
    end

    def largest_component
      sleep Firmware::POLL
      cluster.members.select(&:running?).map { |machine| component_size(machine) }.max
    end

    def component_size(machine)
      Status.wsrep(machine)&.fetch('wsrep_cluster_size', 0).to_i
    rescue Error # it has gone down in this very moment
      0
    end

    def expect_rebooted_in_turn
      before = boot_ids
      expect_one_away_at_most do
        Firmware.on(cluster.members) do
          yield
          Shell.wait_until('all to have rebooted', seconds: PLANNED_SECONDS, every: 1) { rebooted_since?(before) }
          await_end_of_work
        end
      end
    end

    def rebooted_since?(before)
      !boot_ids.intersect?(before)
    rescue Error # one is off
      false
    end
  end

  Scenario.table 'planned-outages', 'members fail during planned work' do
    setup { run_rows { formed_cluster } }

    row 'restart-stops', 'a rolling restart ends at the member that does not come back' do
      fault = "/etc/systemd/system/#{Settings::MARIADB_UNIT.delete_suffix('.service')}.service.d/fault.conf"
      keep_ledger do |ledger|
        member(1).write(fault, "[Service]\nExecStartPre=/bin/false\n")
        member(1).run('systemctl', 'daemon-reload')
        others = database_pids.values.drop(1)
        shown = planned('restart', '--yes', exit_code: 2)
        expect shown.match?(/db1\S+ has a database server that failed.*\n +next: /), "it names no next step: #{shown}"
        ledger.wait_for_rows(5)
        planned('restart', '--cancel', '--yes')

        member(1).run('sh', '-c', "rm #{fault}; systemctl daemon-reload")
        expect_ok run_agent(member(1))
        await_end_of_work
        expect database_pids.values.drop(1) == others, 'another member was restarted'
      end
    end

    row 'in-maintenance', 'a member is in maintenance; a second one dies; then all lose power' do
      keep_ledger(ledger: Workload.new(cluster.members)) do |workload|
        out = member(3).certname
        planned('maintenance', out, 'on', '--reason', 'new disks', '--yes')
        refusal = planned('maintenance', member(2).certname, 'on', '--reason', 'x', '--yes', exit_code: 1)
        expect refusal.include?('too few for the quorum'), "the refusal does not name the cause: #{refusal}"
        workload.wait_for_rows(20)

        cut(member(2))
        await_status(/\A\S+ (down|blocked|degraded|unknown)/, /db2\S+ is silent.*\n +next: check that the machine runs/)
        boot(member(2))
        await_status(/: maintenance/)
        workload.wait_for_rows(20)

        cut(*cluster.members)
        boot(member(1), member(2))
        note 'the others recover while db3 is off: after a power cut, and after a shutdown, which takes a grant'
        stop_one_after_another(workload, [member(1), member(2)])
        boot(member(1), member(2))
        workload.wait_for_rows(20)
        await_status(/: maintenance/)
        boot(member(3))
        expect_to_stay_stopped(member(3)) { await_status(/: maintenance/) }

        planned('maintenance', out, 'on', '--reason', 'nearly done', '--for', '3s', '--yes', '--timeout', '0')
        await_end_of_work
        expect_whole(restarts: 1..3)
      end
    end

    row 'in-restart', 'in a rolling reboot a second member dies; in a restart all lose power' do
      keep_ledger(ledger: Workload.new(cluster.members)) do |workload|
        last = boot_ids([member(3)])
        planned('restart', '--reboot', '--yes', '--timeout', '0')
        await_power_off(member(1))
        cut(member(2))
        await_status(/a rolling reboot \S+ \S+ is at db1/, /db2\S+ is silent.*\n +next: /)
        expect boot_ids([member(3)]) == last, 'db3 was rebooted while the others were away'
        Firmware.on(cluster.members) { await_end_of_work }
        expect boot_ids([member(3)]) != last, 'the rolling reboot did not continue'
        workload.wait_for_rows(20)

        planned('restart', '--yes', '--timeout', '0')
        Shell.wait_until('db1 to stop', seconds: Scenario::PLANNED_SECONDS) { component(member(1)).nil? }
        cut(*cluster.members)
        boot(*cluster.members)
        await_end_of_work
        workload.wait_for_rows(20)
        expect_whole(restarts: 0..2)
      end
    end

    row 'in-stop', 'in a planned stop a member dies; in another one all lose power' do
      keep_ledger(ledger: Workload.new(cluster.members)) do |workload|
        workload.wait_for_rows(20)
        planned('stop', '--yes', '--timeout', '0')
        cut(member(2))
        await_status(/is being stopped by \S+ db2\S+ has not stopped yet\n +next: switch db2/)
        boot(member(2))
        await_status(/: stopped/, /next: run 'puppet galera start/)
        planned('start')
        workload.wait_for_rows(20)

        planned('stop', '--yes', '--timeout', '0')
        cut(*cluster.members)
        boot(*cluster.members)
        await_status(/: stopped/)
        planned('start')
        workload.wait_for_rows(20)
        expect_whole(restarts: 2..2)
      end
    end
  end
end

Lab::Scenario.define 'how-to-planned-work', 'docs/planned-work.md to the letter, while the workload runs' do
  guide = Lab::Guide.new('docs/planned-work.md', domain: Lab::Settings::DOMAIN)
  maintenance, restart, reboot_all, kernel = guide.headings
  stop = 'Stop and start the whole cluster'
  declared = 'Keep a cluster stopped by the manifest'
  clean_machines
  set_up
  keep_ledger(ledger: Lab::Workload.new(cluster.members)) do |workload|
    transfers = full_transfers
    follow(guide, maintenance, 1 => lambda do
      note await_status(/: maintenance/, /new disks.*gcache lasts for/).lines[1]
      expect_to_stay_stopped(member(3)) { reboot(member(3)) }
      workload.wait_for_rows(5)
    end)
    expect_together

    before = database_pids.values
    expect_one_away_at_most { follow(guide, restart) }
    expect !database_pids.values.intersect?(before), 'not all servers were restarted'
    expect_rebooted_in_turn { follow(guide, reboot_all) }
    expect_rebooted_in_turn do
      take(guide.steps(kernel).first)
      touch, agent = Lab::Guide.commands(guide.steps(kernel).last.text)
      type(touch)
      Lab::Shell.in_parallel(cluster.members) { |machine| machine.try('bash', '-c', agent.line) } # a reboot ends it
    end

    follow(guide, stop, 1 => -> { expect_to_stay_stopped(*cluster.members) { reboot(*cluster.members) } })
    workload.wait_for_rows(5)
    follow(guide, declared, 2 => lambda do
      await_status(/: stopped/, /by the manifest/)
      expect planned('start', exit_code: 1).include?("'ensure => stopped'"), 'the refusal does not name the cause'
    end)
    await_end_of_work
    workload.wait_for_rows(5)
    expect full_transfers == transfers, "there were #{full_transfers - transfers} full state transfers"
  end
ensure
  back_to_usual
end

Lab::Scenario.define 'planned-with-arbitrator', 'a pause, a maintenance, a restart and a stop with an arbitrator' do
  fresh_cluster
  server.environment.write_node(member(3).certname, 'arbitrator' => true)
  data = [member(1), member(2)]
  garbd = -> { member(3).try('pgrep', '-x', 'garbd').out }
  2.times { expect_ok run_together }
  await_end_of_work
  keep_ledger(data) do |ledger|
    planned('pause', '--yes', '--timeout', '2m')
    member(3).run('systemctl', 'stop', 'garb')
    expect_ok run_agent(member(3))
    expect garbd.call.empty?, 'garbd was started during the pause'
    planned('resume', '--yes', '--timeout', '2m')
    wait_for_arbitrator(data)
    await_end_of_work

    planned('maintenance', member(3).certname, 'on', '--reason', 'a move', '--yes')
    expect_ok run_agent(member(3))
    expect_component(2, *data)
    planned('maintenance', member(3).certname, 'off', '--yes')
    wait_for_arbitrator(data)

    before = garbd.call
    planned('restart', '--yes')
    expect garbd.call != before, 'garbd was not restarted'
    planned('stop', '--yes')
    expect garbd.call.empty?, 'garbd still runs'
    planned('start')
    ledger.wait_for_rows(5)
    wait_for_arbitrator(data)
  end
ensure
  self.class.spoilt = true
end

Lab::Scenario.define 'gcache-too-small', 'status and preview foresee a full transfer, and their advice avoids it' do
  fresh_cluster('member_parameters' => { 'wsrep_provider_options' => 'gcache.size=2M' })
  self.class.spoilt = true
  expect_ok run_together
  as_root(member(1), 'CREATE DATABASE busy; CREATE TABLE busy.bulk (id INT PRIMARY KEY, text LONGTEXT)')
  write = -> { as_root(member(1), 'REPLACE busy.bulk VALUES (1, REPEAT(RAND(), 5000));' * 100) }
  transfers_after_absence = lambda do
    before = full_transfers
    begin_maintenance(member(3), '--yes')
    2.times { write.call }
    end_maintenance(member(3))
    full_transfers - before
  end

  write.call
  size = await_status(/ends in a full state transfer/).tap { |status| note status }[/gcache\.size .* to (\d+G)/, 1]
  expect planned('restart').include?('warning: at the present rate of writes'), 'the preview does not warn'
  expect transfers_after_absence.call == 1, 'the warning was wrong'

  change('member_parameters' => { 'wsrep_provider_options' => "gcache.size=#{size}" })
  expect_ok run_together
  planned('restart', '--yes')
  expect transfers_after_absence.call.zero?, "a gcache of #{size} did not help"
  expect !planned('restart').include?('warning'), 'the preview still warns'
end
