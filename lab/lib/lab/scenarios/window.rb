# frozen_string_literal: true

# The parameter `window` of galera::cluster, with the real clock.
module Lab
  # Declaring a window.
  class Scenario
    private

    # For two hours from this time on
    def declare_window(opens, values)
      hours = [opens, opens + 7200].map { |time| time.getutc.strftime('%H:%M') }.join('-')
      note "the window is #{hours} UTC"
      change(values.merge('cluster_parameters' => { 'window' => { 'hours' => hours, 'time_zone' => 'UTC' } }))
      server.apply_own_catalog
    end
  end

  Scenario.define 'window', 'restarts wait for the window and begin by themselves in it; a repair does not wait' do
    formed_cluster(Scenario::WATCHED)
    changed = Scenario::WATCHED.merge('extra_settings' => 'max_connections = 321')
    keep_ledger do |ledger|
      self.class.spoilt = true
      declare_window(Time.now + 21_600, changed)
      runs = expect_databases_untouched { run_together }
      expect_ok runs
      expect_waiting_for(runs, 'permission to restart', 'the window for restarts is daily')
      await_status(/\A\S+ healthy/, *cluster.members.map { |one| /#{one.name}.* waits with its restart: the window/ })

      planned('rebuild', member(3).certname, '--yes', '--timeout', '0')
      wait_for_size(member(1), 2, seconds: Scenario::PLANNED_SECONDS)
      ledger.wait_for_rows(5)
      expect_left_in_order(ledger)
      await_end_of_work
      await_status(/\A\S+ healthy/, /\A(?!.*db3[^\n]* waits with)/m, /db1.* waits with its restart/)
    end

    # A ledger of its own: the donor of the rebuild has stopped writes for as long as rsync took.
    keep_ledger do |ledger|
      before = database_pids
      opens = Time.at(((Time.now.to_i / 60) + 2) * 60)
      declare_window(opens, changed)
      Shell.wait_until('the first restart', seconds: Scenario::PLANNED_SECONDS) { database_pids != before }
      expect Time.now >= opens, 'a member has restarted before the window'
      Shell.wait_until('all to have the setting', seconds: Scenario::PLANNED_SECONDS, every: 2) do
        cluster.members.all? { |machine| Status.query(machine, 'SELECT @@max_connections').to_s.strip == '321' }
      end
      await_status(/\A\S+ healthy/, /\A(?!.*waits with)/m)
      expect_left_in_order(ledger)
    end
  end
end
