# frozen_string_literal: true

require_relative '../site/earlier_release'

# Starts that galera-unit decides without an agent run.

module Lab
  # Their steps
  class Scenario
    LIBEXEC = '/usr/local/lib/galera'

    private

    # Returns whether the run has reached that line.
    def cut_in_run(machine, line_pattern)
      AgentRun.new(machine).call { |line| machine.cut if line.match?(line_pattern) && machine.running? }
      !machine.running?
    end

    def explained_start(machine)
      machine.run(*machine.puppet, 'galera', 'explain_start').tap { |said| note said }
    end

    def copy_running_datadir(from, to)
      datadir = ->(machine) { File.join(machine.disk, 'var/lib/mysql') }
      Shell.run('find', datadir.call(to), '-mindepth', '1', '-delete')
      from.run('systemctl', 'kill', '--kill-who=main', '--signal=STOP', Settings::MARIADB_UNIT)
      Shell.run('cp', '--archive', "#{datadir.call(from)}/.", datadir.call(to))
    ensure
      from.run('systemctl', 'kill', '--kill-who=main', '--signal=CONT', Settings::MARIADB_UNIT)
    end
  end
end

Lab::Scenario.define 'unit-from-0.8.0', 'galera-unit replaces the scripts; after a power cut at each step, all start' do
  manual_runs
  self.class.spoilt = true
  server.stop_orchestrator
  server.install_module(Lab::EarlierRelease.find(Releases.commit('0.8.0')))
  fresh_cluster
  expect_ok run_together
  expect_whole
  decline_self_signed_certificate
  server.install_module(Lab::Release.find)

  keep_ledger do
    expect_databases_untouched { expect_ok [orchestrator_run, *run_on([member(1)])] }
    expect explained_start(member(1)).include?('would join the cluster with its own data'), 'another start is explained'
    restart_by_hand(member(1))
    cuts = { 2 => %w[galera-unit 50-galera.conf], 3 => ['guard-replica', 'earlier scripts'] }
    cuts.each do |number, steps|
      steps.each do |step|
        expect cut_in_run(member(number), /\ANotice: .*(File|Exec)\[[^\]]*#{step}[^\]]*\]/),
               "no run has changed #{step}"
        boot(member(number))
        wait_until_whole
        note "db#{number} has started after a power cut at #{step}"
      end
    end
    expect_ok run_together
    left = cluster.members.map { |machine| machine.run('ls', Lab::Scenario::LIBEXEC).split.grep(/datadir/) }
    expect left.flatten.empty?, "earlier scripts are left: #{left}"
  end
ensure
  self.class.spoilt = true
  server.reinstall_module(Lab::Release.find)
end

Lab::Scenario.define 'seeded-from-a-snapshot', "a member with a copy of a running one's data joins by IST" do
  manual_runs
  formed_cluster
  expect_ok run_together
  transfers = full_transfers
  keep_ledger([member(1), member(2)]) do |ledger|
    member(3).run('systemctl', 'stop', Lab::Settings::MARIADB_UNIT)
    ledger.wait_for_rows(Lab::Scenario::ROWS)
    copy_running_datadir(member(2), member(3))
    expect explained_start(member(3)).include?('put gvwstate.dat aside'), 'the start would keep the name of db2'
    member(3).run('systemctl', 'start', '--no-block', Lab::Settings::MARIADB_UNIT)
    wait_until_whole
  end
  expect full_transfers == transfers, 'a member has taken a full transfer'
  expect_ok run_together
  expect_whole
end
