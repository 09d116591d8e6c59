# frozen_string_literal: true

# Members, or the newest data, that never come back: what the cluster says, and what an operator's word does.
module Lab
  # What the parts of it have in common.
  class Scenario
    private

    # It takes what the others write, and keeps it in memory.
    def stop_applying(machine)
      machine.run('systemd-run', '--collect', '--quiet', 'mariadb', '--execute',
                  'FLUSH TABLES WITH READ LOCK; DO SLEEP(600)')
      Shell.wait_until("#{machine.name} to stop applying", seconds: NOTICED_SECONDS) do
        Status.query(machine, "SHOW STATUS LIKE 'wsrep_local_state_comment'").to_s.include?('Desynced')
      end
    end

    # It writes rows that the others have not applied when power goes, and they go on without it.
    def go_on_without_rows_of(machine, count)
      others = cluster.members.reject { |other| other.name == machine.name }
      machine.run('mariadb', '--execute',
                  'CREATE DATABASE IF NOT EXISTS lab; CREATE OR REPLACE TABLE lab.own (id INT PRIMARY KEY)')
      others.each { |other| stop_applying(other) }
      rows = Array.new(count) { |id| "INSERT INTO lab.own VALUES (#{id});" }
      machine.run('mariadb', '--execute', rows.join)
      cut(*cluster.members)
      boot(*others)
      decide('exclude', machine, '--yes', losing: /(is|are) lost/)
      expect_ok keep(cluster.run(others))
    end

    def rows_of_its_own
      cluster.members.map { |machine| Status.query(machine, 'SELECT COUNT(*) FROM lab.own').to_s.strip.to_i }
    end

    # On the Puppet Server's host, as its operator does.
    def galera(*words)
      note "puppet galera #{words.join(' ')}"
      result = server.machine.try(*server.machine.puppet, 'galera', *words)
      File.write(File.join(log_dir, "galera-#{words.first}-#{words.length}.log"), result.out + result.err)
      result
    end

    # Shown first, which changes nothing; then done.
    def decide(command, machine, yes, losing:)
      before = cluster_variables['decisions']
      shown = galera(command, Settings::CLUSTER, machine.certname)
      expect shown.ok?, "puppet galera #{command} failed: #{shown.err}"
      expect shown.out.match?(losing), "it does not show what is lost (#{losing.inspect}): #{shown.out}"
      expect cluster_variables['decisions'] == before, 'showing it changed something'
      done = galera(command, Settings::CLUSTER, machine.certname, yes)
      expect done.ok? && done.out.include?('done, by'), "it was not done: #{done.out}#{done.err}"
      decision = cluster_variables['decisions'].last
      expect decision.values_at('decision', 'member') == [command, machine.certname], "what is kept of it: #{decision}"
    end
  end

  Scenario.table 'excluded', 'an excluded member comes back, or has never stopped' do
    setup do
      manual_runs
      run_rows { formed_cluster }
    end

    row 'is-the-last', 'an excluded one joins without a run, and the others go: it is what is left of the cluster' do
      keep_ledger do |ledger|
        ledger.wait_for_rows(20)
        cut(*cluster.members)
        boot(member(1), member(2))
        decide('exclude', member(3), '--yes', losing: /if it still runs, there will be two clusters/)
        expect_ok keep(cluster.run([member(1), member(2)]))
        boot(member(3))
        wait_until_whole
        stop_one_after_another(ledger, [member(1), member(2)])
        ledger.wait_for_rows(Scenario::ROWS)
        boot(member(1), member(2))
        expect_back(ledger, restarts: 1..1)
      end
    end

    row 'is-unheard', 'an excluded one joins by itself, and power goes before anybody is heard: it is waited for' do
      cut(*cluster.members)
      boot(member(1), member(2))
      decide('exclude', member(3), '--yes', losing: /(is|are) lost/)
      expect_ok keep(cluster.run([member(1), member(2)]))
      boot(member(3))
      wait_until_whole
      cut(*cluster.members)
      boot(member(1), member(2))
      expect_waiting_for(run_in_vain(member(1), member(2)), '1 more member(s)')
      boot(member(3))
      expect_ok run_together
      run_until_settled
      expect_whole(restarts: 1..2)
    end

    row 'has-other-rows',
        'an excluded one has a row that the others never got, and joins by itself: its run removes it' do
      go_on_without_rows_of(member(3), 1)
      keep_ledger([member(1), member(2)]) { |ledger| ledger.wait_for_rows(Scenario::ROWS) }
      boot(member(3))
      wait_until_whole
      note "db3 got what it lacked by #{transfers_of(member(3)).join(' and ')}"
      expect rows_of_its_own == [0, 0, 1], "the members have #{rows_of_its_own} rows, not one on db3 alone"
      run_until_settled
      expect_whole(restarts: 1..1)
      expect rows_of_its_own == [0, 0, 0], "the members have #{rows_of_its_own} rows that the others never got"
    end

    row 'is-ahead', 'an excluded one comes back with more than the others have by then: it takes theirs' do
      go_on_without_rows_of(member(3), 60)
      boot(member(3))
      run_until_settled
      expect_whole(restarts: 1..1)
      expect rows_of_its_own == [0, 0, 0], "the members have #{rows_of_its_own} rows that the others never got"
    end

    row 'address-lost', 'an excluded member runs, and its address was lost with the store: no second cluster starts' do
      keep_ledger do |ledger|
        others = [member(1), member(2)]
        ledger.wait_for_rows(Scenario::ROWS)
        others.each { |machine| stop_database(machine) }
        member(3).run('puppet', 'agent', '--disable')
        with_orchestrator_stopped { |host| host.run('sh', '-c', "rm -f #{Scenario::STORE} #{Scenario::STORE}-*") }
        short = { 'wait' => Scenario::SHORT_WAIT }
        run_as_declared(others, short)
        decide('exclude', member(3), '--yes', losing: /nothing is known about db3/)
        said = Array.new(2) { run_as_declared(others, short) }.flatten.map(&:output).join
        states = cluster.members.map { |machine| component(machine) }
        expect states == [nil, nil, 'Primary'], "the members are #{states}, where only db3 may be Primary"
        expect said.include?('db3.lab.test answers on port 4567'), "nobody sees db3: #{said.lines.grep(/waiting/).join}"
        member(3).run('puppet', 'agent', '--enable')
        run_as_declared(cluster.members, {})
        run_until_settled
      end
      expect_whole
    end
  end
end

Lab::Scenario.define 'outage-one-never-returns',
                     'one is excluded: the others go on, and it is a member again when it comes' do
  manual_runs
  with_ledger do |ledger|
    ledger.wait_for_rows(20)
    cut(*cluster.members)
    boot(member(1), member(2))
    expect_waiting_for(run_in_vain(member(1), member(2)), member(3).certname)
    decide('exclude', member(3), '--yes', losing: /if it still runs, there will be two clusters/)
    expect_ok keep(cluster.run([member(1), member(2)]))
    ledger.wait_for_rows(5)
    note 'db3 comes back after all'
    boot(member(3))
    expect_ok run_together
    expect_whole(restarts: 1..1)
  end
end

Lab::Scenario.define 'outage-disk-lost',
                     'the newest data is gone with its disk: nothing starts until an operator accepts the loss' do
  manual_runs
  formed_cluster
  member(1).run('mariadb', '--execute',
                'CREATE DATABASE IF NOT EXISTS lab; CREATE TABLE IF NOT EXISTS lab.kept (id INT PRIMARY KEY)')
  before = state_uuid
  [1, 2].each { |number| member(number).run('systemctl', 'stop', Lab::Settings::MARIADB_UNIT) }
  member(3).run('mariadb', '--execute', 'CREATE TABLE lab.lost (id INT PRIMARY KEY)')
  expect_ok run_agent(member(3)) # by which its position is heard of
  cut(*cluster.members)
  cluster.renew([member(3).name], installed: true)
  boot(member(1), member(2))
  @bootstraps = self.class.bootstraps(cluster.members) # without those that the lost disk told of
  expect_waiting_for(run_in_vain(*cluster.members), 'the position of db3')
  decide('exclude', member(3), '--yes', losing: /db3/)
  expect_waiting_for(run_in_vain(member(1), member(2)), 'once had position')
  decide('bootstrap', member(1), '--accept-data-loss', losing: /rows that only these have are lost/)
  expect_ok run_together
  expect_ok run_together
  expect_whole(restarts: 1..1)
  expect state_uuid != before, 'the history is the old one'
  tables = Lab::Status.query(member(2),
                             'SELECT table_name FROM information_schema.tables WHERE table_schema = "lab"').to_s
  expect tables.include?('kept') && !tables.include?('lost'), "db2 has the tables #{tables.split}"
end
