# frozen_string_literal: true

# Two members with data, and a third that only votes.

module Lab
  # What the parts of it have in common.
  class Scenario
    private

    def wait_for_arbitrator(data)
      Shell.wait_until('the arbitrator to rejoin', seconds: NOTICED_SECONDS) { Status.whole?(data, size: 3) }
    end

    def expect_component(size, *machines)
      machines.each do |machine|
        found = Status.wsrep(machine)&.slice(*Status::SYNCED.keys, 'wsrep_cluster_size')
        expect found == { **Status::SYNCED, 'wsrep_cluster_size' => size },
               "#{machine.name} is #{found.inspect}, not Synced in a component of #{size}"
      end
    end
  end
end

Lab::Scenario.define 'arbitrator',
                     'two members and an arbitrator: one may go; an outage ends without the arbitrator, or beside it' do
  manual_runs
  fresh_cluster
  server.environment.write_node(member(3).certname, 'arbitrator' => true)
  data = [member(1), member(2)]
  expect_ok run_together
  expect_ok run_together
  expect_component(3, *data)
  expect !File.exist?(File.join(member(3).disk, 'var/lib/mysql/grastate.dat')), 'the arbitrator has data of the cluster'
  bootstraps = self.class.bootstraps(data)
  expect bootstraps == 1, "there were #{bootstraps} bootstraps"
  second = run_together
  expect second.all? { |run| run.code.zero? }, "a second run changes something: #{second.map(&:meaning)}"

  note 'the arbitrator gets another certificate'
  with_expiring_certificate(member(3)) do |certificate|
    before = member(3).run('pgrep', '-x', 'garbd')
    run = run_agent(member(3))
    expect_ok run
    expect run.output.match?(/The certificate \S+ expires on/), 'the run does not warn of the expiry'
    expect member(3).try('pgrep', '-x', 'garbd').out == before, "garbd was restarted for Puppet's certificate"
    expect_expiry_metric(member(3), certificate)
    wait_for_arbitrator(data)
  end
  declare_cluster({ 'key_version' => 2 })
  server.environment.write_node(member(3).certname, 'arbitrator' => true)
  keep_ledger(data) { run_until_settled(rounds: 8) }
  expect keyring(member(1))['revision'] == 4, 'the keys have not changed'
  wait_for_arbitrator(data)

  keep_ledger(data) do |ledger|
    ledger.wait_for_rows(10)
    cut(member(2))
    ledger.wait_for_rows(10)
    expect_component(2, member(1))
    boot(member(2))
    expect_ok run_agent(member(2))
    expect_component(3, *data)

    stop_one_after_another(ledger, data)
    cut(member(3))
    boot(*data)
    note 'without the arbitrator'
    expect_ok keep(cluster.run(data))
    expect_component(2, *data)
    ledger.wait_for_rows(5)
    boot(member(3))
    expect_ok run_agent(member(3))
    expect_component(3, *data)

    note 'the arbitrator is left alone, and stays Primary'
    data.each { |machine| stop_database(machine) }
    expect_ok run_together
    expect_ok run_together
    expect_component(3, *data)
  end
  expect self.class.bootstraps(data) == 3, 'there were more bootstraps than the birth and those after two outages'
ensure
  self.class.spoilt = true # the third member is none like the others
end
