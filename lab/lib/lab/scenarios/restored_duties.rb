# frozen_string_literal: true

Lab::Scenario.define 'restore-duties',
                     'new code restarts the archivers; after a restore, logins work and each event runs once' do
  cluster_with_backups(Lab::Scenario::ARCHIVING)
  wait_until_archiving
  members = cluster.members

  note "the module's code changes"
  unit = "galera-archive-#{Lab::Scenario::BACKUP}"
  archivers = -> { members.map { |one| one.run('systemctl', 'show', '--value', '--property=InvocationID', unit) } }
  before = archivers.call
  expect_ok run_together
  expect archivers.call == before, 'an archiver restarts without a change'
  code = server.environment.path('modules/galera/lib/puppet_x/galera/backup/archiver.rb')
  server.machine.run('sed', '-i', '$a # changed', code)
  expect_databases_untouched { expect_ok run_together }
  expect !archivers.call.intersect?(before), 'an archiver keeps running the old code'

  note "each member has an enabled and a disabled event, and root's password changes after the backup"
  members.product(%w[ENABLE DISABLE]) do |machine, status|
    gate_sql(machine, "CREATE EVENT shop.#{status}_#{machine.name} ON SCHEDULE EVERY 1 DAY #{status} DO DO 0")
  end
  change_password = lambda do |password|
    gate_sql(member(1), 'ALTER USER root@localhost IDENTIFIED VIA unix_socket')
    members.each { |machine| machine.write('/root/.my.cnf', "[client]\npassword=#{password}\n") }
    gate_sql(member(1), "ALTER USER root@localhost IDENTIFIED BY '#{password}'")
  end
  change_password.call('first')
  planned('backup')
  change_password.call('second')

  transfers = full_transfers
  said = planned('restore', '--yes')
  @bootstraps += 1
  note said
  expect said.include?('root@localhost now logs in'), 'the restore does not report the change of the account'
  await_status(/\A\S+ healthy/)
  expect full_transfers == transfers, 'a member took a full state transfer'
  enabled = members.flat_map { |one| gate_sql(one, "SELECT name FROM mysql.event WHERE status = 'ENABLED'").split }
  expect enabled.sort == members.map { |machine| "ENABLE_#{machine.name}" }, "enabled on all members: #{enabled}"
end
