# frozen_string_literal: true

# One side of a state transfer fails, while the donor is the only member that serves.
module Lab
  # What these have in common.
  class Scenario
    BALLAST = 'CREATE OR REPLACE TABLE shop.ballast (id INT PRIMARY KEY, text BLOB); ' \
              "INSERT INTO shop.ballast SELECT seq, REPEAT('x', 50000) FROM shop.seq_1_to_400"
    # The share of the InnoDB files that has arrived. Without one, all has, and the joiner is not ready yet.
    TRANSFER_MOMENTS = { 'early' => 0.05, 'late' => 0.9, 'at the end' => nil }.freeze
    TRANSFER_HOLD = '/run/lab-transfer-hold'

    private

    # The server joins the group, but asks for no transfer while TRANSFER_HOLD exists.
    def start_without_transfer(machine)
      machine.run('touch', TRANSFER_HOLD)
      machine.run('sed', '-i', "2i while [ -e #{TRANSFER_HOLD} ]; do sleep 0.1; done", '/usr/bin/wsrep_sst_rsync')
      machine.run('systemctl', 'start', '--no-block', Settings::MARIADB_UNIT)
    end

    def bytes_received(machine)
      Integer(File.read("/proc/#{machine.leader}/net/dev")[/eth0: *(\d+)/, 1])
    end

    # Returns at that moment of a transfer from db1 to db2.
    def transfer_until(share, method)
      files = Dir.glob("#{member(1).disk}/var/lib/mysql/{*/*.ibd,ibdata1,undo*#{',ib_logfile0' if method == 'rsync'}}")
      bytes = bytes_received(member(2)) + (files.sum { |file| File.size(file) } * (share || 0.5))
      member(2).run('sh', '-c', 'rm /var/lib/mysql/grastate.dat && systemctl start --no-block mariadb')
      Shell.wait_until('that moment of the transfer', seconds: REPAIR_SECONDS, every: 0.01) do
        bytes_received(member(2)) >= bytes && File.exist?(File.join(member(2).disk, SST_STARTED)) == !share.nil?
      end
    end

    # db3 was stopped by hand, so only a recovery of the whole cluster starts it.
    def expect_transfer_survived(workload)
      from = Shell.now
      Shell.wait_until('donor and joiner to return by themselves', seconds: REPAIR_SECONDS, every: 0.5) do
        [1, 2].all? { |number| Status.wsrep(member(number))&.fetch('wsrep_local_state_comment') == 'Synced' }
      end
      note format('both are Synced after %.0f s', Shell.now - from)
      member(3).run('systemctl', 'start', '--no-block', Settings::MARIADB_UNIT)
      expect_back_by_itself(workload, restarts: 0..1)
    end
  end

  Scenario.define 'donor-lost-in-ist', 'the donor loses power during an incremental transfer: nobody hangs' do
    with_workload do |workload|
      [3, 2].each { |number| stop_database(member(number)) }
      as_root(member(1), Scenario::BALLAST)
      Network.throttle(%w[db1], 8) do
        bytes = bytes_received(member(2)) + 8_000_000
        member(2).run('systemctl', 'start', '--no-block', Settings::MARIADB_UNIT)
        Shell.wait_until('a part of the transfer', seconds: 90) { bytes_received(member(2)) > bytes }
        cut(member(1))
      end
      boot(member(1))
      expect_transfer_survived(workload)
    end
  end

  # The same mistake of Galera leaves a gap after an IST. db2's applier waits for the missing writes, and its shutdown
  # waits for the applier.
  Scenario.define 'donor-just-joined-ist', 'an incremental transfer ends early, and the shutdown hangs: it is killed' do
    with_workload do |workload|
      self.class.spoilt = true
      [3, 2].each { |number| stop_database(member(number)) }.each.with_index(2) do |number, size|
        start_without_transfer(member(number))
        wait_for_size(member(1), size)
        workload.wait_for_rows(20)
      end
      member(3).run('rm', Scenario::TRANSFER_HOLD)
      await_journal(member(3), Settings::MARIADB_UNIT, /Synchronized with group(?!.*-> JOINER)(?!.*Normal shutdown)/m)
      as_root(member(1), 'SET GLOBAL wsrep_desync = ON')
      member(2).run('rm', Scenario::TRANSFER_HOLD)
      await_journal(member(2), Settings::MARIADB_UNIT, /IST didn't contain all write sets/)
      as_root(member(1), 'SET GLOBAL wsrep_desync = OFF')
      expect_back_by_itself(workload, restarts: 0..0)
      await_journal(member(2), Scenario::AGENT_RUN, /no progress for 10 seconds while it stops, and is killed/)
    end
  end

  %w[rsync mariabackup].each do |method|
    Scenario.table "transfer-fails-#{method}", 'one side is killed or loses power at three moments of a transfer' do
      setup do
        formed_cluster(method == 'rsync' ? {} : Scenario::BY_BACKUP)
        as_root(member(1), Scenario::BALLAST)
        run_rows(Workload.new(cluster.members))
      end

      { 'donor' => 1, 'joiner' => 2 }.each do |side, number|
        row side, "the #{side} fails" do |workload|
          victim = member(number)
          %i[kill cut].product(Scenario::TRANSFER_MOMENTS.to_a).each do |fault, (moment, share)|
            note "#{fault}, #{moment}"
            keep_ledger(ledger: workload) do
              [member(3), member(2)].each { |machine| stop_database(machine) }
              workload.wait_for_rows(5)
              Network.throttle(%w[db1], 160) do
                transfer_until(share, method)
                fault == :kill ? signal_database(victim, 'KILL') : cut(victim)
              end
              boot(victim) if fault == :cut
              expect_transfer_survived(workload)
            end
          end
        end
      end
    end
  end
end
