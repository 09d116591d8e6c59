# frozen_string_literal: true

# Members of users who come from another module, as docs/from-other-modules.md tells them. The modules themselves are
# not here: lab/modules/mysql has what matters of the one, and OLD_MY_CNF is what the other one leaves.

module Lab
  # What these have in common.
  class Scenario
    OTHER_MODULES = 'docs/from-other-modules.md'
    FROM_MYSQL = 'From puppetlabs-mysql'
    FROM_GALERA = 'From puppet-galera'
    OLD_PASSWORD = 'apples and pears'
    # As puppet-galera has puppetlabs-mysql write it, where it matters here.
    OLD_MY_CNF = <<~CONF.freeze
      [mysqld]
      bind-address = ::
      binlog_format = ROW
      datadir = /var/lib/mysql
      default_storage_engine = InnoDB
      innodb_autoinc_lock_mode = 2
      log-error = /var/log/mysql/error.log
      ssl = false
      wsrep_cluster_address = gcomm://%<addresses>s/
      wsrep_cluster_name = mycluster
      wsrep_node_address = %<own>s
      wsrep_node_incoming_address = %<own>s
      wsrep_on = ON
      wsrep_provider = /usr/lib/galera/libgalera_smm.so
      wsrep_sst_auth = "root:#{OLD_PASSWORD}"
      wsrep_sst_method = rsync
      wsrep_sst_receive_address = %<own>s

      !includedir /etc/mysql/conf.d
    CONF

    private

    # Without MariaDB; nobody else goes on with them.
    def new_members_of_users
      self.from_nothing = true
      fresh_cluster
      self.class.runs_with = { 'site' => OTHER_MODULES }
    end

    # Root's password on the members is this one, or none: the library that the lab asks them with reads it there.
    def with_root_password_of_lab
      ENV['MYSQL_PWD'] = OLD_PASSWORD
      yield
    ensure
      ENV.delete('MYSQL_PWD')
    end

    def other_modules
      Guide.new(OTHER_MODULES, domain: Settings::DOMAIN)
    end

    # The README's manifest with the page's node in the place of its own.
    def declare_node(node)
      server.machine.write(server.environment.path(SITE), example.text.sub(%r{^node /.*?^\}\n}m) { node })
    end

    # The stand-in's manifests, beside its types.
    def copy_server_class
      from = File.join(Settings.project_dir, 'lab/modules/mysql')
      Dir.glob('manifests/**/*.pp', base: from).each do |file|
        server.machine.write(server.environment.path("#{STAND_IN}/#{file}"), File.binread(File.join(from, file)))
      end
      copy_module(STAND_IN)
    end

    # Members of a cluster that puppet-galera made.
    def cluster_of_puppet_galera
      Shell.in_parallel(cluster.members) { |machine| prepare_old_member(machine) }
      first, *others = cluster.members
      first.run('galera_new_cluster')
      first.run('mariadb', '--skip-ssl', '--execute', "ALTER USER root@localhost IDENTIFIED BY '#{OLD_PASSWORD}'")
      cluster.members.each { |machine| machine.write('/root/.my.cnf', "[client]\npassword='#{OLD_PASSWORD}'\n") }
      others.each { |machine| machine.run('systemctl', 'start', Settings::MARIADB_UNIT) }
      wait_until_whole
    end

    def prepare_old_member(machine)
      machine.run('apt-get', '-q', '-y', 'install', 'mariadb-server')
      machine.run('systemctl', 'stop', Settings::MARIADB_UNIT)
      machine.run('rm', '-f', MY_CNF) # a link to Debian's
      addresses = cluster.members.map { |one| "#{one.address}:4567" }.join(',')
      machine.write(MY_CNF, format(OLD_MY_CNF, addresses: addresses, own: machine.address))
    end

    # By systemd's messages, since a server may log to a file.
    def service_starts
      cluster.members.map { |machine| server_journal(machine).scan('Started mariadb.service').size }
    end

    # +before+: an earlier result of service_starts
    def restarts_since(before)
      service_starts.zip(before).map { |now, earlier| now - earlier }
    end

    def expect_two_restarts_each
      before = service_starts
      yield
      restarts = restarts_since(before)
      expect restarts.all?(2), "the members have restarted #{restarts.join(', ')} times"
    end

    # Root has a password, and the application's account works.
    def expect_accounts
      cluster.members.each do |machine|
        machine.run('mariadb', '--user=shop', '--password=apples', 'shop', '--execute', 'DO 0')
        denied = !machine.try('mariadb', '--no-defaults', '--execute', 'DO 0').ok?
        expect denied, "root needs no password on #{machine.name}"
      end
    end

    # The page's class, on all members.
    def add_health_check
      shown = other_modules.steps('A health check for a load balancer').first.text
      site = server.environment.path(SITE)
      member = "  class { 'galera::member':\n"
      declared = server.machine.run('cat', site).sub(member) { "#{shown}\n#{member}" }
      server.machine.write(site, declared)
    end

    # What a load balancer hears.
    def expect_health(machine, wanted)
      asks = 'exec 3<>/dev/tcp/127.0.0.1/9200; printf "OPTIONS / HTTP/1.0\r\n\r\n" >&3; timeout 10 cat <&3'
      Shell.wait_until("the health check of #{machine.name} to say #{wanted}", seconds: 5) do
        machine.try('bash', '-c', asks).out.start_with?("HTTP/1.1 #{wanted}")
      end
    end
  end
end

Lab::Scenario.define 'mysql-server-class', 'new members whose my.cnf, accounts and databases come from mysql::server' do
  manual_runs
  new_members_of_users
  copy_server_class
  declare_node(other_modules.steps(Lab::Scenario::FROM_MYSQL).first.text)
  server.apply_own_catalog
  with_root_password_of_lab do
    runs = run_together
    expect_ok runs
    expect_together
    made = %w[Mysql_database[shop] Mysql_user[shop@%]].to_h { |reference| [reference, changers(runs, reference)] }
    expect made.values.all? { |names| names.length == 1 }, "not each was made by one member: #{made}"
    expect_everywhere 'SELECT @@max_connections', /\A300\z/
    expect_accounts
    expect_quiet_runs
  end
ensure
  back_to_usual_databases
end

Lab::Scenario.define 'from-puppet-galera', 'a cluster made by puppet-galera is taken over; an outage of it ends well' do
  manual_runs
  new_members_of_users
  server.machine.write(server.environment.path(Lab::Scenario::SITE), '')
  with_root_password_of_lab do
    cluster_of_puppet_galera
    keep_ledger do |ledger|
      expect_two_restarts_each do
        follow(other_modules, Lab::Scenario::FROM_GALERA)
        run_until_settled
      end
      add_health_check
      expect_databases_untouched { expect_ok run_together }
      expect_health(member(1), '200 OK')
      stop_one_after_another(ledger)
      boot(*cluster.members)
      expect_health(member(1), '503 Service Unavailable')
      expect_ok run_together
      ledger.wait_for_rows(5)
      expect Lab::Status.whole?(cluster.members), 'the cluster is not whole'
    end
  end
ensure
  back_to_usual_databases
end
