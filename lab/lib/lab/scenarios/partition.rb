# frozen_string_literal: true

# Members that run and do not hear each other. The orchestrator hears all of them.

module Lab
  # What these have in common.
  class Scenario
    private

    # Nothing passes between these groups of members while the block goes on.
    def split(*groups)
      note "no link between #{groups.map { |machines| names(machines) }.join(' and ')}"
      Network.split(*groups.map { |machines| machines.map(&:name) })
      yield
    ensure
      note 'the link is back'
      Network.heal
    end

    # Agents run, and every mariadbd is the process it was.
    def expect_left_alone(*machines)
      runs = expect_databases_untouched do
        declare('member_parameters' => { 'wait' => SHORT_WAIT })
        note "puppet agent -t on #{names(machines)}"
        run_on(machines)
      end
      expect_ok runs
      runs
    ensure
      declare
    end

    # No member has a route to another while the block runs, and the status has named the network.
    def without_routes
      Network.isolate(cluster.members.map(&:name), routes: true) do
        Shell.wait_until('the status to name the network', seconds: REPAIR_SECONDS, every: 3) do
          server.machine.try(*server.machine.puppet, 'galera', 'status').out.include?('the network between')
        end
        yield
      end
    end

    def wait_for_refused_start
      journal = ['journalctl', '-u', AGENT_RUN, "--since=@#{Time.now.to_i}"]
      Shell.wait_until('a bootstrap to be refused', seconds: REPAIR_SECONDS, every: 2) do
        cluster.members.any? { |machine| machine.run(*journal).include?('could not start cluster') }
      end
    end

    def wait_for_size(machine, size, seconds: NOTICED_SECONDS)
      Shell.wait_until("#{machine.name} to see a cluster of #{size}", seconds:) do
        Status.wsrep(machine)&.fetch('wsrep_cluster_size', nil) == size
      end
    end
  end
end

Lab::Scenario.define 'partition-of-three', 'one is cut off: the others go on, it waits and comes back by itself' do
  with_workload do |ledger|
    change('member_parameters' => { 'wait' => Lab::Scenario::SHORT_WAIT }) # for the watchers' runs, too
    expect_ok run_together
    majority = [member(1), member(2)]
    runs = []
    split(majority, [member(3)]) do
      wait_for_component(member(3), 'non-Primary')
      wait_for_size(member(1), 2)
      ledger.wait_for_rows(Lab::Scenario::ROWS)
      runs = expect_left_alone(*cluster.members)
      ledger.wait_for_rows(Lab::Scenario::ROWS)
    end
    wait_until_whole
    expect_second_run_changes_nothing
    expect_waiting_for(runs.select { |run| run.name == 'db3' }, *majority.map(&:certname))
  end
end

Lab::Scenario.define 'split-of-two', 'the link between two is cut: their agent runs wait, and stop no server' do
  manual_runs
  self.size = 2
  with_ledger do |ledger|
    ledger.wait_for_rows(Lab::Scenario::ROWS)
    split([member(1)], [member(2)]) do
      cluster.members.each { |machine| wait_for_component(machine, 'non-Primary') }
      expect_waiting_for(expect_left_alone(member(1)), member(2).certname)
      expect_waiting_for(expect_left_alone(*cluster.members), 'the network')
    end
    wait_until_whole
    expect_second_run_changes_nothing
    ledger.wait_for_rows(5)
  end
end

Lab::Scenario.define 'routes-gone', 'no routes between members: Galera merges them; after a stop, the watchers do' do
  with_ledger do |ledger|
    expect_databases_untouched do
      without_routes { sleep Lab::Scenario::QUIET_SECONDS }
      wait_until_whole
    end
    expect_back_by_itself(ledger, restarts: 0..0)

    without_routes do
      stop_database(member(2))
      wait_for_refused_start
    end
    repaired = Lab::Shell.now
    ledger.wait_for_rows(1)
    seconds = (Lab::Shell.now - repaired).round
    note "the first write came #{seconds} s after the repair"
    expect seconds < 40, 'the start was not repeated when the network was back'
    expect_back_by_itself(ledger, restarts: 1..1)
  end
end

Lab::Scenario.define 'frozen-member', 'one hangs: the others go on, its agent leaves it alone, it comes back' do
  manual_runs
  with_ledger do |ledger|
    frozen = member(2)
    signal_database(frozen, 'STOP')
    begin
      wait_for_size(member(1), 2)
      ledger.wait_for_rows(Lab::Scenario::ROWS)
      expect_left_alone(*cluster.members)
    ensure
      signal_database(frozen, 'CONT')
    end
    expect_left_alone(frozen)
    wait_until_whole
    expect_second_run_changes_nothing
  end
end

Lab::Scenario.define 'frozen-in-outage', 'one hangs while the others go down: nothing starts while its port answers' do
  manual_runs
  with_ledger do |ledger|
    frozen = member(3)
    others = [member(1), member(2)]
    refusal = "refused: #{frozen.address} answers on port 4567"
    signal_database(frozen, 'STOP')
    begin
      wait_for_size(member(1), 2)
      stop_one_after_another(ledger, others)
      boot(*others)
      # The cluster skips a member outside its last component after a delay, which may outlast the first runs.
      refused = 3.times.any? { run_in_vain(*others).any? { |run| run.output.include?(refusal) } }
      expect refused, "no run says that #{refusal}"
    ensure
      signal_database(frozen, 'CONT')
    end
    wait_for_component(frozen, 'non-Primary') # for some seconds it believes what was so before

    # Its agent runs only after another refusal. The member with the grant must then try again in the same run.
    late = nil
    runs = Lab::Shell.in_parallel(others) do |machine|
      run = Lab::AgentRun.new(machine, *lock_arguments)
      run.call { |line| late ||= Thread.new { run_on([frozen]) } if line.include?(refusal) }
    end
    expect late, "no run says again that #{refusal}"
    expect_ok keep(runs) + late.value
    expect_told
    expect_whole(restarts: 0..1)
    ledger.wait_for_rows(5)
  end
end
