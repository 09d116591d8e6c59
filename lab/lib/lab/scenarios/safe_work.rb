# frozen_string_literal: true

# Planned work and changes of settings that would cause an outage, or run a scheduled event twice.

module Lab
  # What these have in common.
  class Scenario
    FEES = 'CREATE DATABASE billing; CREATE TABLE billing.fees (id SERIAL PRIMARY KEY, host VARCHAR(40)); ' \
           'CREATE EVENT billing.charge ON SCHEDULE EVERY 1 SECOND DO INSERT billing.fees (host) VALUES (@@hostname)'

    private

    def as_root(machine, statements)
      machine.run('mariadb', '--batch', '--skip-column-names', '--execute', statements).strip
    end

    # Lets the statements log what they do not replicate, as at a site that has accepted `unreplicated_tables`.
    def unguarded(statements)
      "SET @modes = @@wsrep_mode; SET GLOBAL wsrep_mode = ''; #{statements}; SET GLOBAL wsrep_mode = @modes"
    end

    def begin_maintenance(machine, *options, exit_code: 0)
      planned('maintenance', machine.certname, 'on', '--reason', 'new disks', *options, exit_code: exit_code)
    end

    def end_maintenance(machine)
      planned('maintenance', machine.certname, 'off', '--yes')
    end

    # A watcher needs a moment to see a changed variable.
    def await_preview(machine, text)
      Shell.wait_until("the preview to say '#{text}'", seconds: 90) do
        result = galera('maintenance', Settings::CLUSTER, machine.certname, 'on', '--reason', 'new disks')
        (result.out + result.err).include?(text)
      end
    end

    def expect_application_served
      cluster.members.each do |machine|
        result = member(1).try('mariadb', '--no-defaults', '--host', machine.certname, '--user', 'app',
                               '--password=lab', '--execute', 'SELECT 1')
        expect result.status.zero?, "#{machine.name} does not serve the application: #{result.err}"
      end
    end

    # Returns the members whose servers were restarted.
    def expect_taken_back(name, value)
      before = database_pids
      change_options('mysqld' => { name => value })
      runs = run_together
      note await_status(/\A\S+ healthy/, /has taken back a change.*#{name}/)[/.*has taken back.*/]
      expect_failed_with(runs, "refused clients with the change of #{name}")
      spared = runs.select { |run| run.output.include?('has taken this change back') }
      expect spared.size == size - 1, "only #{names(spared)} left the change alone"
      expect_in_files "= #{value}\n", there: false
      expect_application_served
      database_pids.reject { |key, pid| before[key] == pid }.keys
    end

    def with_idle_connections(count)
      pool = (cluster.members * count).map { |machine| Sql.new(machine) }
      pool.each { |sql| sql.query('DO 0') }
      yield
    ensure
      pool.each(&:close)
    end

    def expect_event_only_on(machine)
      count = -> { as_root(machine, 'SELECT COUNT(*) FROM billing.fees').to_i }
      wanted = count.call + 4
      Shell.wait_until('the event to run', seconds: 30, every: 1) { count.call >= wanted }
      hosts = as_root(machine, 'SELECT GROUP_CONCAT(DISTINCT host) FROM billing.fees')
      expect hosts == machine.name, "the event has run on #{hosts}"
    end
  end
end

Lab::Scenario.define 'settings-lock-out', 'settings that lock clients out reach one member, which takes them back' do
  with_ledger do
    self.class.spoilt = true
    as_root(member(1), "CREATE USER app@'%' IDENTIFIED BY 'lab'")
    restarted = with_idle_connections(20) { expect_taken_back('max_connections', 15) }
    restarted += expect_taken_back('init_connect', 'SET NAMES utf8mb4 COLLATE no_such_collation')
    expect restarted.empty?, "#{restarted} was restarted for a dynamic setting"
    Lab::ModuleFault.new(:locked_probe, cluster.members).during do
      change_options('mysqld' => { 'wait_timeout' => 600 })
      expect_databases_untouched { run_together }
      expect_everywhere 'SELECT @@GLOBAL.wait_timeout', /\A28800\z/
    end
    run_together # announces that the probes work again
    restarted = expect_taken_back('bind-address', '127.0.0.1')
    expect restarted.one?, "not one member was restarted, but #{restarted}"

    change_options('mysqld' => { 'init_connect' => 'SET NAMES utf8mb4' })
    expect_ok(expect_databases_untouched { run_together })
    expect_everywhere 'SELECT @@init_connect', /\ASET NAMES utf8mb4\z/
    await_status(/\A\S+ healthy/, /\A(?!.*taken back)/m)
  end
end

Lab::Scenario.define 'maintenance-new-disks',
                     'the only writer gets new disks; meanwhile an outage, an exclusion, and reboots called off' do
  with_ledger do |ledger|
    self.class.spoilt = true
    *others, out = cluster.members
    set = ->(assignment) { others.each { |machine| as_root(machine, "SET GLOBAL #{assignment}") } }
    others.each { |machine| machine.set_provider_option('pc.weight', 0) }
    await_preview(out, 'there would be no quorum')
    others.each { |machine| machine.set_provider_option('pc.weight', 1) }
    set.call('read_only = ON')
    await_preview(out, 'no member would take writes')
    begin_maintenance(out, '--yes', exit_code: 1)
    galera_says = galera('maintenance', Lab::Settings::CLUSTER, out.certname, 'on', '--reason', 'new disks', '--yes',
                         '--allow-read-only').out
    expect galera_says.match?(/no member would take writes.*^finished/m), "the maintenance says: #{galera_says}"

    out.run('find', '/var/lib/mysql', '-mindepth', '1', '-delete')
    expect_ok run_agent(out)
    Lab::Shell.in_parallel(others) { |machine| stop_database(machine) }
    others.each { |machine| machine.run('systemctl', 'start', '--no-block', Lab::Settings::MARIADB_UNIT) }
    ledger.wait_for_rows(5)
    await_status(/: maintenance/)
    expect_to_stay_stopped(out) do
      expect planned('exclude', out.certname, '--yes').include?('its maintenance continues'), 'exclude is silent'
    end

    boots = boot_ids
    change('reboots' => true, 'member_parameters' => { 'wait' => 5 })
    others.each { |machine| machine.run('touch', '/run/reboot-required') }
    run_on([member(1)])
    await_status(%r{db1\S+ will reboot in its turn, because /run/reboot-required exists})
    planned('restart', '--cancel', '--yes')
    run_on(others)
    await_status(/db2\S+ will reboot/, /\A(?!.*db1\S+ will reboot)/m)
    member(2).run('rm', '/run/reboot-required')
    end_maintenance(out)
    await_status(/\A\S+ healthy/, /\A(?!.*will reboot)/m)
    expect boot_ids == boots, 'a member has rebooted'
  end
end

Lab::Scenario.define 'events-run-once', 'a scheduled event runs on one member after a transfer and a maintenance' do
  formed_cluster
  self.class.spoilt = true
  change_options('mysqld' => { 'event_scheduler' => 'ON' })
  expect_ok run_together
  as_root(member(1), Lab::Scenario::FEES)
  planned('rebuild', member(2).certname, '--from', member(1).certname, '--yes')
  expect_event_only_on member(1)
  expect server_journal(member(2)).include?('disabled the scheduled events'), 'the event did not arrive enabled'
  planned('restart', member(1).certname, '--yes')
  expect_event_only_on member(1)

  await_preview(member(1), 'these scheduled events run nowhere')
  begin_maintenance(member(1), '--yes')
  as_root(member(2), 'DELETE FROM billing.fees; ALTER EVENT billing.charge ENABLE')
  end_maintenance(member(1))
  expect_event_only_on member(2)
end
