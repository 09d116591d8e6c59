# frozen_string_literal: true

require_relative '../site/example_setup'

# Transfers and settings on machines that have files, plugins and jobs of the site.
module Lab
  # What they need.
  class Scenario
    private

    def expect_site_files(machines = cluster.members)
      lost = SiteHistory.lost_files(machines)
      expect lost.empty?, "the site's files are gone: #{lost.join(', ')}"
    end

    # The site's TRUNCATE can fall into the last phase of a copy. The donor then rejects that attempt, as it must.
    def transfers_not_spoilt_by_ddl
      journal = cluster.members.map { |machine| machine.run('journalctl', '--output=cat') }.join
      journal.scan('Proceeding with SST').size - journal.scan(/^run-backup: .* will pause in its next one/).size
    end

    # With this mark, a member needs all data.
    def cut_all_for_two_transfers
      before = transfers_not_spoilt_by_ddl
      [3, 2].each do |number|
        member(number).run('sh', '-c', 'echo contained >/var/lib/mysql/galera-needs-transfer && sync -f /var/lib/mysql')
      end
      Machine.cut(cluster.members)
      boot(*cluster.members)
      wait_until_restored
      count = transfers_not_spoilt_by_ddl - before
      expect count == 2, "there were #{count} full transfers"
    end

    # As the changelog has it. The cluster would repair a new difference by itself, but not such an old one.
    def expect_way_to_missing_table
      change(BY_BACKUP.merge('cluster_parameters' => { 'accept' => [{ 'code' => 'comparison_due' }] }))
      server.apply_own_catalog
      as_root(member(1), 'SET wsrep_on = OFF; CREATE TABLE lab.left_out (id INT PRIMARY KEY)')
      expect planned('compare', exit_code: 2).include?('left_out'), 'compare does not name a missing table'
      [2, 3].each do |number|
        result = galera('rebuild', Settings::CLUSTER, member(number).certname, '--from', member(1).certname, '--yes')
        expect result.ok?, "the rebuild has failed: #{result.out}#{result.err}"
      end
      expect_everywhere 'SELECT COUNT(*) FROM lab.left_out', /\A0\z/
    end

    def doctors_codes
      JSON.parse(galera('doctor', Settings::CLUSTER, '--render-as', 'json').out)
          .values_at('findings', 'unchecked').flatten.map { |one| one['code'] || one['check'] }.uniq
    end
  end

  Scenario.define 'site-with-history', 'a power cut with two full transfers, a backup and a restore lose nothing' do
    self.class.spoilt = true
    site = ExampleSetup.new(self.class.platforms)
    cluster.choose_platforms(site.platforms)
    site.form(cluster) do
      site.declare(server.environment)
      2.times { expect_ok run_on(cluster.members) }
    end
    workload = site.workload(Random.new(0))
    keep_ledger(ledger: workload) do
      workload.wait_for_rows(Scenario::ROWS)
      cut_all_for_two_transfers
      await_status(/\A\S+ healthy/)
      planned('backup')
      workload.wait_for_rows(Scenario::ROWS)
    end
    note planned('compare').lines.first
    codes = doctors_codes
    expect codes.grep(/transfer|applier|security|member/).empty?, "the doctor finds #{codes}"
    planned('restore', '--latest', '--yes')
    await_status(/\A\S+ healthy/)
    wait_for_watchers_runs_to_end # a comparison leaves out a member whose report is out of date
    await_status(/\A\S+ healthy/, /\A(?!.*running +on)/m)
    expect_all_rows(workload)
    note planned('compare').lines.first
    expect_site_files([*cluster.members, site.replica])
  ensure
    cluster.remove([site.replica])
    declare
  end

  Scenario.define 'setting-reaches-appliers', 'after innodb_strict_mode = 0, all members create a wide table' do
    formed_cluster(Scenario::BY_BACKUP)
    self.class.spoilt = true
    as_root(member(2), 'SET GLOBAL innodb_strict_mode = 0')
    expect doctors_codes.include?('applier_settings'), 'the doctor misses a SET GLOBAL'
    before = database_pids.values
    change(Scenario::BY_BACKUP.merge('member_parameters' => {
                                       'wsrep_sst_method' => 'mariabackup',
                                       'override_options' => { 'mysqld' => { 'innodb_strict_mode' => 0 } }
                                     }))
    expect_ok run_on(cluster.members)
    Shell.wait_until('all to restart', seconds: 300, every: 2) { !database_pids.values.intersect?(before) }
    wait_until_restored
    columns = (1..60).map { |number| "c#{number} VARCHAR(50)" }.join(', ')
    as_root(member(1), "CREATE TABLE shop.wide (id SERIAL, #{columns}) CHARSET utf8mb4; INSERT shop.wide VALUES ()")
    expect_everywhere 'SET wsrep_sync_wait = 1; SELECT COUNT(*) FROM shop.wide', /\A1\z/
  end
end
