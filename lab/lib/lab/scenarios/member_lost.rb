# frozen_string_literal: true

# One member goes, or comes back as another one, while the cluster lives.
module Lab
  # What these have in common.
  class Scenario
    SST_STARTED = 'var/lib/mysql/sst_in_progress'
    # How a member got what it lacked, as its journal says it.
    TRANSFER = /rsync (IST|SST) completed on joiner/

    private

    # By its own journal since this boot.
    def transfers_of(machine)
      journal = machine.run('journalctl', '-b', '-u', Settings::MARIADB_UNIT, '--no-pager', '--output=cat')
      journal.scan(TRANSFER).flatten.uniq
    end

    def expect_joined(machine, ledger)
      ledger.wait_for_rows(ROWS)
      boot(machine) unless machine.running?
      expect_ok run_agent(machine)
      expect_whole
      ledger.wait_for_rows(5)
      note "#{machine.name} got what it lacked by #{transfers_of(machine).join(' and ')}"
    end

    # The member's run, and what the block does in the middle of its SST.
    def run_agent_into_transfer(joiner, &act)
      declare('touched' => true)
      at_the_moment(-> { File.exist?(File.join(joiner.disk, SST_STARTED)) }, act) { run_agent(joiner) }
    end

    # Nothing that it had is there any more: the same name, and the same place in the cluster.
    def reinstall(machine)
      role = role_of(machine)
      cluster.renew([machine.name], installed: true)
      @bootstraps = self.class.bootstraps(cluster.members) # the journal of the old disk is gone
      role
    end

    def role_of(machine)
      cluster.status['members'].find { |seen| seen['certname'] == machine.certname }['role']
    end
  end

  Scenario.table 'member-lost', 'a member goes, or comes back as another one' do
    setup do
      manual_runs
      run_rows { formed_cluster }
    end

    row 'returns', 'after a power cut, without a position, with a new disk, after a cut transfer' do
      keep_ledger do |ledger|
        joiner = member(3)
        cut(joiner)
        expect_joined(joiner, ledger)
        stop_database(joiner)
        joiner.run('rm', '/var/lib/mysql/grastate.dat')
        expect_joined(joiner, ledger)
        role = reinstall(joiner)
        run_agent_into_transfer(joiner) { cut(joiner) }
        expect_joined(joiner, ledger)
        expect role_of(joiner) == role, "its role was #{role} and is #{role_of(joiner)}"
        expect_ok run_together
        expect_second_run_changes_nothing
      end
    end

    row 'outage-in-transfer', 'all lose power during a transfer: one with data starts' do
      keep_ledger do |ledger|
        joiner = member(3)
        reinstall(joiner)
        run_agent_into_transfer(joiner) { cut(*cluster.members) }
        boot(*cluster.members)
        expect_back(ledger, restarts: 0..1)
      end
    end
  end
end
