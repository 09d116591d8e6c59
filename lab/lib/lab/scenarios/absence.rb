# frozen_string_literal: true

require_relative '../outages/broken_share'

# Outages while a member is away, cannot start, or has damaged data.
module Lab
  # What they share.
  class Scenario
    private

    # The member that is away: db3, unless the scenario has chosen another one.
    attr_writer :absentee

    def absentee
      @absentee || member(3)
    end

    def survivors
      cluster.members.reject { |machine| machine.name == absentee.name }
    end

    # The block takes the absentee away. The others go on until their watchers have recorded that.
    def go_on_without_absentee(ledger)
      ledger.wait_for_rows(ROWS)
      yield
      Shell.wait_until("the others to go on without #{absentee.name}", seconds: NOTICED_SECONDS) do
        survivors.all? do |machine|
          JSON.parse(machine.run('cat', '/var/lib/galera-watch/components.json')).last['members'].size == 2
        end
      end
      ledger.wait_for_rows(ROWS)
    end

    def reboot_survivors(ledger)
      survivors.reverse_each do |machine|
        ledger.wait_for_rows(ROWS)
        machine.shut_down
      end
      boot(*survivors)
    end

    def await_survivors
      from = Shell.now
      Shell.wait_until('the survivors to serve', seconds: REPAIR_SECONDS, every: 0.5) { Status.whole?(survivors) }
      note "#{names(survivors)} serve after #{(Shell.now - from).round} s"
    end

    def expect_survivors_to_serve(ledger)
      await_survivors
      ledger.wait_for_rows(ROWS)
    end
  end
end

Lab::Scenario.define 'absent-in-repair', 'role 0 is away: the others come back after clean stops, and after a crash' do
  with_ledger do |ledger|
    complete_address_lists
    self.absentee = member_with_role(0)
    first, second = survivors
    go_on_without_absentee(ledger) { cut(absentee) }
    codes = run_on(survivors).map(&:code)
    expect codes == [0, 0], "the agent runs of the others ended with #{codes}, although nothing had to change"
    reboot_survivors(ledger)
    expect_survivors_to_serve(ledger)
    expect_ok run_on(survivors)
    cut(second)
    wait_for_component(first, 'non-Primary')
    first.shut_down
    boot(*survivors)
    expect_survivors_to_serve(ledger)
    boot(absentee)
    expect_back_by_itself(ledger, restarts: 2..2)
    expect_ok run_together
    expect kept_copies_of(absentee).empty?,
           "#{absentee.name} has taken a full transfer, although it had no rows of its own"
  end
end

Lab::Scenario.define 'absent-returns-in-start', 'the absent member boots when the cluster has just skipped it' do
  with_ledger do |ledger|
    go_on_without_absentee(ledger) { cut(member(3)) }
    reboot_survivors(ledger)
    Lab::Shell.wait_until('a round to begin', seconds: Lab::Scenario::REPAIR_SECONDS) do
      !File.exist?(File.join(member(1).disk, 'var/lib/galera-member/released'))
    end
    boot(member(3))
    expect_back_by_itself(ledger, restarts: 1..1)
  end
end

Lab::Scenario.define 'absent-behind-partition', 'the absent member runs without a network, and rejoins afterwards' do
  with_ledger do |ledger|
    go_on_without_absentee(ledger) { Lab::Network.unplug('db3') }
    reboot_survivors(ledger)
    expect_survivors_to_serve(ledger)
    expect component(member(3)) == 'non-Primary', 'db3 is not waiting for the others'
    Lab::Network.plug('db3')
    wait_until_restored
    2.times { run_until_settled }
    expect_back_by_itself(ledger, restarts: 1..1)
  end
end

# The others would wait for a member that the orchestrator has seen as Primary alone, so db3 has no network at all.
Lab::Scenario.define 'absent-with-own-rows', 'the absent member was made Primary by hand: its rows are kept aside' do
  formed_cluster
  create_orders(1)
  Lab::Network.unplug('db3')
  force_quorum_on_db3
  cut(member(3))
  Lab::Network.plug('db3')
  survivors.reverse_each(&:shut_down)
  boot(*survivors)
  await_survivors
  boot(member(3))
  wait_until_restored
  run_until_settled
  expect_orders(1..7)
  expect_copy_kept(member(3))
end

Lab::Scenario.define 'absent-after-old-images', 'the two come from images of a time without db3, and wait for it' do
  state = Lab::Scenario::MACHINE_STATE.join(' ')
  with_ledger do |ledger|
    go_on_without_absentee(ledger) { cut(member(3)) }
    survivors.reverse_each(&:shut_down)
    survivors.each { |one| Lab::Shell.run('sh', '-ec', "cd #{one.disk}; tar --numeric-owner -Scf old.tar #{state}") }
    boot(*cluster.members)
    expect_back_by_itself(ledger, restarts: 1..1)
    expect_ok run_together
    ledger.wait_for_rows(Lab::Scenario::ROWS)
    cut(*cluster.members) # after stops in turn, they would wait for db3 merely because it was Primary alone
    survivors.each do |one|
      one.drive.mount
      Lab::Shell.run('sh', '-ec', "cd #{one.disk}; rm -rf #{state}; tar --numeric-owner -xf old.tar; rm old.tar")
    end
    boot(*survivors)
    await_status(/newer data: cluster \S+ once had position/)
    boot(member(3))
    await_status(/its disk was reset to an older state/)
    note 'db1 and db2 have not started without the newest rows'
    self.class.spoilt = true
    break
  end
end

Lab::Scenario.define 'share-missing-on-one', 'a fenced cluster loses power, and its leader boots without the share' do
  cluster_with_backups({ 'binlogs' => true, 'fenced' => true })
  scheduled_backup
  await_fences(cluster.members)
  Lab::BrokenShare.unmounted([member_with_role(0)]) do
    await_status(/could not start the cluster after an outage/)
    cut(*cluster.members)
    boot(*cluster.members)
    wait_until_restored
    note 'all serve'
  end
end

Lab::Scenario.define 'outage-corrupt-innodb', 'one has a corrupt InnoDB after a power cut: `rebuild` keeps its data' do
  formed_cluster
  keep_ledger(survivors) do |ledger|
    ledger.wait_for_rows(20)
    cut(*cluster.members)
    member(3).drive.mount
    File.binwrite(File.join(member(3).disk, Lab::Scenario::DATA, 'ib_logfile0'), "\xff".b * 16_384, 0)
    boot(*cluster.members)
    await_status(/'puppet galera rebuild \S+ db3/)
    said = planned('rebuild', member(3).certname, '--yes')
    expect said.include?('its last writes are lost'), "the command does not name the risk: #{said}"
    expect_back_by_itself(ledger, restarts: 1..1)
    expect kept_copies_of(member(3)).one?, 'the damaged data was not kept'
  end
end
