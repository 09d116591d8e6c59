# frozen_string_literal: true

require 'json'

# Databases, users and grants in the members' own catalogs, as docs/databases-and-users.md has them.
module Lab
  # What these have in common.
  class Scenario
    DATABASES = 'docs/databases-and-users.md'
    DEPENDENTS = ['Mysql_database[shop]', 'Mysql_user[shop@%]', 'Mysql_grant[shop@%/shop.*]',
                  'Exec[tables of the shop]'].freeze
    # The types that the page uses (lab/modules/mysql).
    STAND_IN = 'site-modules/mysql'
    PASSWORD = 'apples and pears'
    # Goes on as long as the file /var/lib/change-may-end is missing.
    LONG_CHANGE = <<~'PUPPET'
      file { '/usr/local/bin/long-change':
        mode    => '0755',
        content => "#!/bin/sh
      touch /var/lib/changing
      until test -e /var/lib/change-may-end; do sleep 0.1; done
      mariadb shop --execute 'CREATE TABLE changes (id INT PRIMARY KEY); INSERT INTO changes VALUES (1)'
      ",
      }

      exec { 'long change':
        command => '/usr/local/bin/long-change',
        unless  => '/usr/bin/mariadb shop --execute "DESCRIBE changes"',
        require => [File['/usr/local/bin/long-change'], Class['galera::synced']],
      }
    PUPPET

    private

    # New members whose manifest is the README's with that of the page; `parameters` for `galera::host`.
    def fresh_members_with_databases(parameters = {})
      self.from_nothing = true
      fresh_cluster
      self.class.runs_with = { 'site' => DATABASES } # nobody else goes on with this cluster
      copy_module(STAND_IN)
      declare_databases(parameters)
      server.apply_own_catalog
    end

    # The README's manifest with the page's node in the place of its own. `more`: resources beside those of the page.
    def declare_databases(parameters = {}, more = '')
      node = Guide.new(DATABASES, domain: Settings::DOMAIN).steps('Databases, users and grants').first.text
      node = node.sub("cluster => 'cluster_1',\n") { |line| "#{line}    parameters => #{literal(parameters)},\n" }
      site = example.text.sub(%r{^node /.*?^\}\n}m) { node.sub(/\}\n\z/, "#{more}}\n") }
      server.machine.write(server.environment.path(SITE), site)
    end

    def literal(parameters)
      JSON.generate(parameters).gsub(':', ' => ')
    end

    def copy_module(to)
      from = File.join(Settings.project_dir, 'lab/modules/mysql')
      Dir.glob('**/*.rb', base: from).each do |file|
        server.machine.write(server.environment.path("#{to}/#{file}"), File.binread(File.join(from, file)))
      end
      server.machine.run('systemctl', 'reload', 'puppetserver')
    end

    def back_to_usual_databases
      server.machine.run('rm', '-rf', server.environment.path(STAND_IN))
      declare
      server.apply_own_catalog
    end

    def changing?(machine)
      File.exist?(File.join(machine.disk, 'var/lib/changing'))
    end

    # With what it has started.
    def kill_agent(machine)
      machine.try('sh', '-c', 'kill -9 $(pgrep -f "[p]uppet agent") $(pgrep -f "[l]ong-change")')
    end

    def let_change_end(machines)
      machines.each { |machine| machine.run('touch', '/var/lib/change-may-end') }
    end

    # Which runs reported a change of this resource.
    def changers(runs, reference)
      runs.select { |run| run.output.match?(%r{^Notice: .*/#{Regexp.escape(reference)}/\w+: }) }.map(&:name)
    end

    def expect_applied_once(runs)
      changed = DEPENDENTS.to_h { |reference| [reference, changers(runs, reference)] }
      expect changed.values.all? { |names| names.length == 1 }, "not each was applied by one member: #{changed}"
      note "applied by #{changed.values.flatten.uniq.join(', ')}"
    end

    # Nothing is left to be done.
    def expect_quiet_runs
      codes = expect_databases_untouched { run_together }.map(&:code)
      expect codes == [0] * codes.length, "exit codes of the runs that follow are #{codes}, not all 0"
      expect_reports('unchanged')
      expect_together
    end

    # Whoever uses the shop can, on each member.
    def expect_shop_usable
      cluster.members.each_with_index do |machine, number|
        machine.run('mariadb', '--user=shop', "--password=#{PASSWORD}", 'shop', '--execute',
                    "INSERT INTO orders VALUES (#{number}, 'apples')")
      end
      counts = cluster.members.map { |machine| rows(machine, 'orders') }
      expect counts.uniq == [cluster.members.length], "orders on the members: #{counts}"
    end

    def rows(machine, table)
      machine.run('mariadb', '--skip-column-names', 'shop', '--execute', "SELECT COUNT(*) FROM #{table}").to_i
    end

    def expect_all_skipped(run)
      line = run.output.lines.grep(/skipping dependent resources/)
      expect line.length == 1, "#{run.name} does not say in one line what it skips: #{line}"
      expect line.first.include?('the next run tries again'), "it does not say what comes of it: #{line}"
      expect changers([run], 'Mysql_database[shop]').empty?, "#{run.name} changed the database"
      skipped = server.last_report("#{run.name}.#{Settings::DOMAIN}")['resource_statuses'].slice(*DEPENDENTS)
      expect skipped.length == DEPENDENTS.length && skipped.values.all? { |status| status['skipped'] },
             "the report does not have them as skipped: #{skipped.transform_values { |status| status['skipped'] }}"
    end
  end

  Scenario.table 'database-resources', 'databases and accounts in the catalogs of new members are applied once' do
    setup do
      manual_runs
      fresh_members_with_databases('wait' => 5, 'desired_role' => 'follower')
      run = run_agent(member(1))
      expect_ok run
      expect_all_skipped(run)

      declare_databases
      runs = run_together
      expect_ok runs
      expect_together
      expect_applied_once(runs)
      expect_shop_usable
      complete_address_lists
      expect_quiet_runs
      run_rows
    ensure
      back_to_usual_databases
    end

    row 'account-removed', 'somebody removes the account, and all agents run at the same time' do
      member(2).run('mariadb', '--execute', "DROP USER 'shop'@'%'")
      runs = run_together
      expect_ok runs
      made = changers(runs, 'Mysql_user[shop@%]')
      expect made.length == 1, "the account was made again by #{made}"
      expect_quiet_runs
    end

    row 'run-killed', 'the run whose turn it is gets killed; its next one ends the turn' do
      declare_databases({ 'wait' => 10 }, Scenario::LONG_CHANGE)
      killed, *others = cluster.members
      at_the_moment(-> { changing?(killed) }, -> { kill_agent(killed) }) { run_agent(killed) }
      runs = keep(cluster.run(others))
      expect_ok runs
      expect_waiting_for(runs, 'its turn to apply the resources that need the database',
                         "while #{killed.certname} does that")
      expect changers(runs, 'Exec[long change]').empty?, 'another member changed something meanwhile'
      let_change_end(cluster.members)
      expect_ok run_agent(killed)
      expect_quiet_runs
      expect rows(killed, 'changes') == 1, 'the change was not made once'
    end
  end
end
