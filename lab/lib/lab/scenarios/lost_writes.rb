# frozen_string_literal: true

# A member that returns with writes that the others lack, and ordinary members that must not be taken for one.
module Lab
  # What these scenarios share.
  class Scenario
    VISITS = 60_000
    KEPT_VISITS = 58_000
    # By what ends its server, and how it comes back
    REJOINS = %i[restart_server kill_server cut_and_boot cut_link crash_during_ist].freeze

    private

    def visits(machines)
      machines.map { |machine| as_root(machine, 'SET wsrep_sync_wait = 0; SELECT COUNT(*) FROM lab.visits').to_i }
    end

    # The others need many seconds to apply a DELETE in a table without a key. Yields before their power goes.
    def cut_in_two_steps
      create_visits
      as_root(member(3), "DELETE FROM lab.visits WHERE n > #{KEPT_VISITS}")
      cut(member(3))
      Shell.wait_until('a view of two', seconds: NOTICED_SECONDS) { survivors.all? { |one| saved_view_size(one) == 2 } }
      yield
      survivors.each { |machine| machine.run('sync', "/#{DATA}") }
      expect visits(survivors).all?(VISITS), 'the others have applied the DELETE too quickly for this scenario'
      cut(*survivors)
    end

    # Yields while db1 and db2 have read locks. Then db3 loses power.
    def cut_beside_read_locks
      create_visits
      survivors.each do |machine|
        await_next_polls(machine)
        machine.run('systemd-run', '--collect', '--quiet', 'mariadb', '--execute',
                    'FLUSH TABLES WITH READ LOCK; DO SLEEP(300)')
        Shell.wait_until('the lock', seconds: NOTICED_SECONDS) do
          File.read(File.join(machine.disk, DATA, 'grastate.dat')).match?(/^seqno: +\d/)
        end
      end
      yield if block_given?
      cut(member(3))
      Shell.wait_until('a view of two', seconds: NOTICED_SECONDS) { survivors.all? { |one| saved_view_size(one) == 2 } }
      survivors.each { |machine| await_next_polls(machine) }
    end

    # The watcher writes this file after each poll.
    def await_next_polls(machine, count = 4)
      times = []
      Shell.wait_until("#{count} polls", seconds: NOTICED_SECONDS, every: 0.5) do
        (times |= [machine.run('sh', '-c', 'stat -c %y /run/galera-watch/*.status')]).size > count
      end
    end

    def saved_view_size(machine)
      File.read(File.join(machine.disk, DATA, 'gvwstate.dat')).scan(/^member:/).size
    end

    def unapplied_view?(machine)
      machine.run('cat', '/var/lib/galera-watch/components.json').include?('unapplied_view')
    end

    def expect_visits(count)
      Shell.wait_until("#{count} rows on all", seconds: REPAIR_SECONDS, every: 1) do
        Status.whole?(cluster.members) && visits(cluster.members).all?(count)
      end
    end

    def restart_server(machine, ledger)
      machine.run('systemctl', 'stop', Settings::MARIADB_UNIT)
      ledger.wait_for_rows(ROWS)
      machine.run('systemctl', 'start', Settings::MARIADB_UNIT)
    end

    def kill_server(machine, _ledger)
      signal_database(machine, 'KILL')
      wait_for_component(machine, nil)
    end

    def cut_and_boot(machine, ledger)
      cut(machine)
      ledger.wait_for_rows(ROWS)
      boot(machine)
    end

    def cut_link(machine, ledger)
      split([machine], cluster.members.reject { |other| other.name == machine.name }) do
        wait_for_component(machine, 'non-Primary')
        ledger.wait_for_rows(ROWS)
      end
    end

    # The member misses enough for a transfer of some seconds, and is killed when it has applied a part of that.
    def crash_during_ist(machine, _ledger)
      machine.run('systemctl', 'stop', Settings::MARIADB_UNIT)
      other = cluster.members.find { |one| one.name != machine.name }
      changes = (1..300).map { |id| "UPDATE lab.visits SET s = RAND() WHERE n = #{VISITS - id} LIMIT 1;" }
      other.run('mariadb', input: changes.join)
      before = ['Receiving IST:', 'IST received'].map { |text| machine.server_log.scan(text).size }
      machine.run('systemctl', 'start', '--no-block', Settings::MARIADB_UNIT)
      Shell.wait_until('the IST', seconds: NOTICED_SECONDS) do
        machine.server_log.scan('Receiving IST:').size > before[0]
      end
      signal_database(machine, 'KILL')
      expect machine.server_log.scan('IST received').size == before[1], 'the IST had ended before the crash'
    end

    def create_visits
      as_root(member(1), 'CREATE DATABASE IF NOT EXISTS lab; CREATE OR REPLACE TABLE lab.visits (n INT, s CHAR(40)); ' \
                         "INSERT INTO lab.visits SELECT seq, MD5(seq) FROM lab.seq_1_to_#{VISITS}")
      expect_visits(VISITS)
    end
  end
end

Lab::Scenario.define 'slow-appliers-wait', 'two lose power before they have applied the writes of the third (S35)' do
  formed_cluster
  cut_in_two_steps do
    Lab::Shell.wait_until('the watchers', seconds: 5) { survivors.all? { |machine| unapplied_view?(machine) } }
  end
  boot(*survivors)
  await_status(/all members wait for db3/)
  expect survivors.none? { |machine| component(machine) == 'Primary' }, 'Galera has restored the pair'
  boot(member(3))
  expect_visits(Lab::Scenario::KEPT_VISITS)
  expect_whole(restarts: 1..1)
  expect cluster.members.flat_map { |machine| kept_copies_of(machine) }.empty?, 'a member has kept its data aside'
end

Lab::Scenario.define 'locked-pair-serves', 'two with read locks lack only the departure of the third, and crash' do
  formed_cluster
  cut_beside_read_locks
  expect survivors.none? { |machine| unapplied_view?(machine) }, 'a watcher has recorded that writes are missing'
  survivors.each { |machine| signal_database(machine, 'KILL') }
  await_survivors
  as_root(member(1), 'INSERT INTO lab.visits VALUES (0, NULL)')
  boot(member(3))
  expect_visits(Lab::Scenario::VISITS + 1)
  expect cluster.members.flat_map { |machine| kept_copies_of(machine) }.empty?, 'a member has kept its data aside'
  await_status(/\A\S+ healthy/)
end

Lab::Scenario.define 'locked-pair-waits', 'the same with one write behind the locks: they wait for the third (S35)' do
  formed_cluster
  [1, 4].each do |appliers|
    survivors.each { |machine| as_root(machine, "SET GLOBAL wsrep_slave_threads = #{appliers}") }
    cut_beside_read_locks { as_root(member(3), 'INSERT INTO lab.visits VALUES (0, NULL)') }
    survivors.each { |machine| signal_database(machine, 'KILL') }
    await_status(/all members wait for db3/)
    expect survivors.none? { |machine| component(machine) == 'Primary' }, 'Galera has restored the pair'
    boot(member(3))
    expect_visits(Lab::Scenario::VISITS + 1)
  end
  expect cluster.members.flat_map { |machine| kept_copies_of(machine) }.empty?, 'a member has kept its data aside'
end

Lab::Scenario.define 'slow-appliers-unwatched', 'the same without watchers: the lost write is found and kept (S34)' do
  formed_cluster
  survivors.each { |machine| machine.run('systemctl', 'stop', 'galera-watch') }
  cut_in_two_steps { note 'no watcher sees that they lag' }
  boot(*survivors)
  await_survivors
  boot(member(3))
  await_status(/db3\S* has acknowledged writes up to position \d+, and the cluster has lost/, /mysql\.diverged-/)
  expect_visits(Lab::Scenario::VISITS)
  expect cluster.members.map { |machine| kept_copies_of(machine).size } == [0, 0, 1], 'db3 alone must keep a copy'
end

Lab::Scenario.define 'ordinary-rejoins', '10 rejoins under writes raise no alarm, and need no full transfer' do
  formed_cluster
  create_visits
  transfers = full_transfers
  keep_ledger do |ledger|
    (Lab::Scenario::REJOINS * 2).zip(cluster.members.cycle) do |way, machine|
      note "#{way} on #{machine.name}"
      send(way, machine, ledger)
      wait_until_restored
      ledger.wait_for_rows(Lab::Scenario::ROWS)
      expect_ok run_on(cluster.members)
      suspects = cluster_variables.fetch('nodes').select { |_, node| node['missed'] || node['galera_lost_at'] }
      expect suspects.empty?, "the cluster suspects #{suspects.keys.join(', ')} of other rows"
    end
  end
  departures = cluster_variables.fetch('nodes').transform_values { |node| node.dig('report', 'departures') }
  expect departures.values.all?, "not all members report where they have left: #{departures}"
  expect full_transfers == transfers, 'a member has taken a full state transfer'
  await_status(/\A\S+ healthy/)
end

Lab::Scenario.define 'emergency-side-given-up', 'a cut-off member that was started by hand takes the only transfer' do
  formed_cluster
  create_orders(1)
  server.stop_orchestrator
  split(survivors, [member(3)]) do
    wait_for_component(member(3), 'non-Primary')
    add_orders(member(1), 2..7)
    emergency_command(member(3), 'puppet agent --disable; puppet galera emergency_start --prepare')
    risks = member(3).try('sh', '-c', 'puppet galera emergency_start --yes 2>&1').out[/--accept ([\w:.,]+\w)/, 1]
    emergency_command(member(3), "puppet galera emergency_start --yes --accept #{risks}")
    add_orders(member(3), [100])
    server.start_orchestrator
    await_status(/both Primary/)
    member(3).run('systemctl', 'stop', Lab::Settings::MARIADB_UNIT)
  end
  member(3).run(*member(3).puppet, 'agent', '--enable')
  run_on([member(3)])
  wait_until_restored
  run_until_settled
  expect_orders(1..7)
  expect survivors.flat_map { |machine| kept_copies_of(machine) }.empty?, 'the chosen side has replaced its data, too'
  expect_copy_kept(member(3))
end
