# frozen_string_literal: true

# Starts that galera-unit decides without an agent run.

module Lab
  # Their steps
  class Scenario
    private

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
