# frozen_string_literal: true

# Accounts, grants and routines get lost on some members.

module Lab
  # What these have in common.
  class Scenario
    APPLICATION_ACCOUNT = "GRANT ALL ON shop.* TO app IDENTIFIED BY 'lab'; CREATE PROCEDURE shop.idle () DO 0"

    private

    def expect_system_tables_whole
      expect_application_served
      cluster.members.each do |machine|
        faults = machine.try('mariadb-check', '--silent', 'mysql').out
        expect !faults.match?(/error/i), "#{machine.name} has damaged system tables: #{faults}"
        as_root(machine, 'CALL shop.idle()')
      end
    end

    def health_code(machine, path)
      health_answer(machine, "GET #{path} HTTP/1.0\r\n\r\n").split[1]
    end

    def await_health_ports(path, codes)
      Shell.wait_until("the members to answer #{path} with #{codes}", seconds: NOTICED_SECONDS, every: 0.5) do
        cluster.members.map { |machine| health_code(machine, path) } == codes
      end
    end

    def await_donors(joiner, *donors)
      Shell.wait_until("#{joiner.name} to prefer #{names(donors)} as donors", seconds: PLANNED_SECONDS, every: 2) do
        preferred = joiner.run('my_print_defaults', 'galera')[/wsrep_sst_donor=(.*),,/, 1]
        preferred.to_s.split(',').sort == donors.map(&:certname)
      end
    end

    def await_package_upgrade(machine)
      Shell.wait_until('debian-start to end', seconds: PLANNED_SECONDS) { !machine.try('pgrep', 'debian-start').ok? }
    end
  end
end

Lab::Scenario.define 'dump-with-accounts', 'a dump of all databases takes the accounts of two members; rebuilds help' do
  fresh_cluster('galera::watcher::health_port' => 9200)
  self.class.spoilt = true
  expect_ok run_together
  first, loader, last = cluster.members
  as_root(first, Lab::Scenario::APPLICATION_ACCOUNT)
  as_root(last, "SET wsrep_sync_wait = 15; SELECT 1; DELETE FROM mysql.proc WHERE name = 'idle'")
  note await_status(/routines differ in mysql\.proc: db1\S+ db2\S+ \| db3/)

  Lab::Shell.wait_until('db1 to be the writer', seconds: 60, every: 1) { health_code(first, '/writer') == '200' }
  loader.run('mariadb-dump', '--all-databases', '--single-transaction', '--result-file=/root/all.sql')
  loader.try('sh', '-c', 'mariadb </root/all.sql') # newer servers refuse Galera's own tables, after the accounts
  note await_status(/\A\S+ degraded/, /db1\S* has lost its accounts/, /db3\S* has lost its accounts/, /--from db2/)
  await_health_ports('/writer', %w[503 200 503])
  await_donors(last, loader)
  expect_application_served
  as_root(loader, 'FLUSH PRIVILEGES')
  await_health_ports('/', %w[503 200 503])
  last.run('systemctl', 'restart', Lab::Settings::MARIADB_UNIT)
  note await_status(/db1\S* has lost its accounts/, /db3\S* has lost its accounts/, /db3.*denies its watcher/)
  await_health_ports('/', %w[503 200 503])
  refusal = planned('rebuild', loader.certname, '--yes', exit_code: 1)
  expect refusal.match?(/must not be the donor|may have the last copy/), "the rebuild of db2 says: #{refusal}"

  last.run('sh', '-c', 'systemctl stop mariadb && rm /var/lib/mysql/grastate.dat && systemctl start mariadb')
  as_root(last, 'SHOW GRANTS FOR app') # db1 used to be its first donor
  await_status(/db1\S* has lost its accounts/, /\A(?!.*db3\S* has lost)/m)
  note planned('rebuild', first.name, '--from', loader.name, '--yes', '--timeout', '150')
  await_donors(last, first, loader)
  expect_system_tables_whole
  await_status(/\A\S+ healthy/, /\A(?!.*accounts)/m)
end
