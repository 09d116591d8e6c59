# frozen_string_literal: true

require_relative '../site/earlier_release'

# A running cluster of 0.8.0 gets the settings that keep its members equal.
module Lab
  # Steps of that scenario.
  class Scenario
    HARMLESS_FAILURES = ['CREATE DATABASE app', 'ALTER TABLE app.prices ADD price INT', 'DROP USER nobody',
                         'CREATE TABLE app.prices (id INT)', 'DROP TABLE app.missing',
                         'ALTER TABLE app.prices ADD FOREIGN KEY (price) REFERENCES app.missing (id)'].freeze

    private

    # Returns how many statements have failed while the block ran.
    def with_failing_ddl(machine)
      over = false
      client = Thread.new do
        sql = Sql.new(machine, seconds: REPAIR_SECONDS)
        HARMLESS_FAILURES.cycle.take_while { |statement| fails?(sql, statement) && !over }.size
      end
      yield
      expect client.alive?, 'a statement has succeeded'
      over = true
      client.value
    ensure
      over = true
    end

    def fails?(sql, statement)
      sql.query(statement)
      false
    rescue Error
      sleep Ledger::PAUSE # sets the rate, as the ledger does
      true
    end

    # db3 restarts while only the others have the new release, and again with it.
    def upgrade_with_rejoining_member
      decline_self_signed_certificate
      server.install_module(Release.find)
      expect_ok [orchestrator_run, *run_on([member(1), member(2)])]
      expect gate_sql(member(2), 'SELECT @@global.wsrep_sync_wait') == '1', 'reads on db2 do not wait'
      expect member(2).run('lsattr', '/var/lib/mysql/ibdata1').match?(/\A\S*S/), 'db2 lacks synchronous writes'
      restart_by_hand(member(3))
      expect_ok run_agent(member(3))
      restart_by_hand(member(3))
    end
  end
end

Lab::Scenario.define 'defaults-from-0.8.0', 'under writes and failing DDL, without a vote or a transfer' do
  self.class.spoilt = true
  server.stop_orchestrator
  server.install_module(Lab::EarlierRelease.find(Releases.commit('0.8.0')))
  fresh_cluster(Lab::Scenario::WITH_PROXY)
  expect_ok [orchestrator_run, *run_on(cluster.members), *run_on(cluster.members)]
  with_one_proxy do
    writer = await_writer
    through_proxy('CREATE TABLE prices (id INT PRIMARY KEY, price INT); ' \
                  'CREATE TABLE notes (id INT PRIMARY KEY) ENGINE = MyISAM; INSERT INTO notes VALUES (1)')
    planned('switchover', 'db1', '--yes') unless writer.name == 'db1'
    through_proxy('REPLACE INTO notes VALUES (1)')
    transfers = full_transfers
    keep_ledger do |ledger|
      failed = with_failing_ddl(member(2)) do
        upgrade_with_rejoining_member
        ledger.wait_for_rows(Lab::Scenario::ROWS)

        note await_status(/\A\S+ degraded/, /the rows of `app`.`notes` on db1\S* do not replicate/)
        through_proxy('INSERT INTO notes VALUES (2)')
        expect_writer_to_stay(member(1))
        convert_table('notes')
        await_refusal(true)
        await_status(*Lab::Scenario::SETTLED)
        restart_by_hand(member(3))
        await_refusal(true)
      end
      note "#{failed} statements have failed meanwhile"
    end
    expect_ok run_agent(member(3)) # a run may have reported it as not Synced, and a comparison would leave it out
    note planned('compare')
    expect full_transfers == transfers, 'a member has taken a full transfer'
  end
ensure
  self.class.spoilt = true
  server.reinstall_module(Lab::Release.find)
end
