# frozen_string_literal: true

module Lab
  # A step of that scenario.
  class Scenario
    private

    # After a restart, a member's option file may still prefer the donor of that moment.
    def expect_run_to_change_only_donors
      other_lines = -> { cluster.members.map { |one| one.run('grep', '-v', '^wsrep_sst_donor', PLAN_OPTION_FILE) } }
      before = other_lines.call
      runs = expect_databases_untouched { run_together }
      expect_ok runs
      changes = reported_changes(runs).grep_v(/File\[#{PLAN_OPTION_FILE}/o)
      expect changes.empty?, "changes were reported: #{changes.join}"
      expect other_lines.call == before, 'an option file has changed in more than its donors'
    end
  end
end

Lab::Scenario.define 'workload', 'conflicting transactions and DDL, a killed server, a power cut: all rows agree' do
  kept = with_workload do |workload|
    workload.wait_for_orders(50)
    workload.start_alter
    workload.wait_for_rows(100)
    signal_database(member(2), 'KILL')
    workload.wait_for_rows(20)
    wait_until_whole
    await_status(*Lab::Scenario::SETTLED)
    expect_run_to_change_only_donors
    expect_second_run_changes_nothing
    cut(*cluster.members)
    boot(*cluster.members)
    expect_back_by_itself(workload, restarts: 0..1)
  end

  note 'one member loses a transaction behind the back of Galera'
  self.class.spoilt = true
  as_root(member(3), "#{Lab::Sql::LOCAL}; DELETE FROM app.transactions ORDER BY id LIMIT 1")
  expect kept.complaints.last.to_s.include?('checksums'), "that is not noticed: #{kept.complaints}"
end
