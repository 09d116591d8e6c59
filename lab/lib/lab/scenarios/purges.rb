# frozen_string_literal: true

# A site that removes whatever its catalog does not declare.

module Lab
  # What the steps of it have in common.
  class Scenario
    STRAY_OPTIONS = '/etc/mysql/mariadb.conf.d/99-stray.cnf'
    PURGES = <<~'PUPPET'
      if $trusted['certname'] =~ /^db/ {
        file { '/etc/mysql/mariadb.conf.d':
          ensure  => directory,
          recurse => true,
          purge   => true,
          ignore  => ['50-*', '60-*'], # Debian's
        }
        tidy { ['/var/lib/galera-member', '/var/lib/galera-watch']:
          recurse => true,
          rmdirs  => true,
        }
        mysql_user { ['root@localhost', 'mysql@localhost', 'mariadb.sys@localhost']: }
        resources { 'mysql_user':
          purge => true,
        }
      }
    PUPPET

    private

    def declare_purges
      copy_module(STAND_IN)
      site = server.environment.path(SITE)
      server.machine.write(site, server.machine.run('cat', site) + PURGES)
    end

    def database_accounts(machine)
      Status.query(machine, 'SELECT User FROM mysql.global_priv').to_s.split
    end
  end
end

Lab::Scenario.define 'purges', 'purges spare what members need, and a dropped account for transfers is replaced' do
  values = Lab::Scenario::BY_BACKUP
  fresh_cluster(values)
  2.times { expect_ok run_together }
  expect_whole
  account, = expect_one_account

  note 'the site purges option files, state directories and database accounts'
  member(1).write(Lab::Scenario::STRAY_OPTIONS, "# nobody manages this\n")
  member(1).run('mariadb', '--execute', 'CREATE USER stray@localhost')
  declare_purges
  expect_databases_untouched do
    expect_ok run_agent(member(1))
    expect !member(1).try('test', '-e', Lab::Scenario::STRAY_OPTIONS).ok?, 'the option files were not purged at all'
    expect !database_accounts(member(1)).include?('stray'), 'the accounts were not purged at all'
    removed = run_together.tap { |runs| expect_ok runs }.flat_map { |run| run.output.lines.grep(/ensure: removed/) }
    expect removed.empty?, "the purges remove more: #{removed.join}"
  end
  expect expect_one_account.first == account, "the account #{account} was replaced"
  expect_least_privileges(account)

  note "#{account} is dropped by hand, and db3 needs a transfer before any regular run of the others"
  declare(values)
  member(1).run('mariadb', '--execute', "DROP USER #{account}@localhost")
  cluster.renew(%w[db3], installed: true)
  run_on([member(3)]) # its first transfer may fail
  wait_until_restored
  Lab::Shell.wait_until('all members to have a new account', seconds: Lab::Scenario::REPAIR_SECONDS, every: 1) do
    names = sst_accounts.values.map { |found| found&.first }.uniq
    names.one? && names != [account] && database_accounts(member(3)).include?(names.first)
  end
  expect_whole(restarts: -1..0)
ensure
  server.machine.run('rm', '-rf', server.environment.path(Lab::Scenario::STAND_IN))
end
