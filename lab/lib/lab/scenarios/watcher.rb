# frozen_string_literal: true

# Members are watched between agent runs, and nobody runs an agent by hand.
module Lab
  # What these have in common.
  class Scenario
    AGENT_RUN = 'galera-agent-run'
    DAEMON_DROPIN = '/etc/systemd/system/puppet.service.d/behind-lock.conf'
    # In which a watcher would have started a run.
    QUIET_SECONDS = 30

    private

    # systemd skips the daemon if its turn comes before another run has the lock. So the outcome is not left to a race.
    def enable_daemon_behind_lock(machine)
      lock = machine.run('puppet', 'config', 'print', 'agent_catalog_run_lockfile').strip
      was_locked = "test -e #{lock} || journalctl -b -u #{AGENT_RUN} | grep -q Applied"
      machine.write(DAEMON_DROPIN, "[Service]\nExecCondition=/bin/sh -c '#{was_locked}'\n")
      machine.run('systemctl', 'enable', 'puppet')
    end

    # What the unit has logged since the boot, as soon as that matches.
    def await_journal(machine, unit, pattern)
      Shell.wait_until("#{pattern.source} from #{unit} on #{machine.name}", seconds: REPAIR_SECONDS, every: 0.5) do
        journal = machine.run('journalctl', '-b', '-u', unit)
        journal if journal.match?(pattern)
      end
    end

    # Of the watchers, on any member.
    def agent_runs
      cluster.members.sum do |machine|
        journal = machine.run('journalctl', '-u', AGENT_RUN, '--no-pager', '--output=cat')
        journal.lines.count { |line| line.start_with?('Started ') }
      end
    end
  end

  Scenario.table 'watchers', 'what watchers do beside an operator, the daemon and a slow disk' do
    setup { run_rows { formed_cluster } }

    row 'stopped-by-hand', 'a server that was stopped by hand stays so while others serve' do
      keep_ledger do |ledger|
        before = agent_runs
        stop_database(member(2))
        sleep Scenario::QUIET_SECONDS
        expect agent_runs == before, 'a watcher has started an agent run'
        ledger.wait_for_rows(5)
        member(2).run('systemctl', 'start', Settings::MARIADB_UNIT)
        wait_until_whole
      end
    end

    row 'killed-while-hung', 'systemd replaces a watcher that is killed while its sync hangs' do
      machine = member(1)
      main_pid = -> { machine.run('systemctl', 'show', '--value', '--property=MainPID', 'galera-watch').to_i }
      waiting = -> { machine.try('pgrep', '--exact', '--runstates', 'D', '--older', '3', 'galera-watch').out.split }
      await_status(/\A\S+ healthy/)
      SlowDisk.during([machine], program: 'galera-watch', bytes_per_second: 1) do
        Shell.wait_until("the watcher's sync to hang", seconds: 30, every: 1) do
          as_root(member(2), 'FLUSH PRIVILEGES') # reaches the gcache, and needs no table that the watcher would record
          waiting.call.any?
        end
        hung = waiting.call
        killed = main_pid.call
        machine.run('kill', '-KILL', killed.to_s)
        Shell.wait_until('a new watcher', seconds: 30, every: 1) { ![0, killed].include?(main_pid.call) }
        expect waiting.call.intersect?(hung), 'the sync has ended, so the new watcher shows nothing'
      end
      await_status(/\A\S+ healthy/)
    end

    row 'beside-daemon', "after a boot, the watcher's run comes before that of Puppet's daemon" do
      keep_ledger do |ledger|
        cluster.members.each { |machine| enable_daemon_behind_lock(machine) }
        stop_one_after_another(ledger)
        boot(*cluster.members)
        cluster.members.each do |machine|
          run = await_journal(machine, Scenario::AGENT_RUN, /Applied catalog/)
          expect !run.include?('Service[galera-watch]'), "the run waited for its own watcher on #{machine.name}"
          daemon = await_journal(machine, 'puppet', /Applied catalog|already in progress|skipped/i)
          expect daemon.include?('Starting Puppet client'), "the daemon's turn came too early on #{machine.name}"
        end
        wait_until_whole
      end
    ensure
      cluster.members.select(&:running?).each do |machine|
        machine.run('rm', '-f', Scenario::DAEMON_DROPIN)
        machine.run('systemctl', 'disable', '--now', 'puppet')
      end
    end
  end
end

Lab::Scenario.define 'watched-outage', 'power goes on all members, and their watchers have it mended' do
  with_ledger do |ledger|
    ledger.wait_for_rows(Lab::Scenario::ROWS)
    stop_one_after_another(ledger)
    boot(*cluster.members)
    expect_back_by_itself(ledger, restarts: 1..1)
    expect agent_runs.positive?, 'no watcher has started an agent run'
    note "agent runs that watchers started: #{agent_runs}"
  end
end
