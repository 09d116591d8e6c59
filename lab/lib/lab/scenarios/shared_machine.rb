# frozen_string_literal: true

# Members whose machines a site manages, too: its base profile, drop-ins, secrets and volumes.

module Lab
  # Steps of these scenarios.
  class Scenario
    SHARED_MANIFEST = 'manifests/shared_machine.pp'
    # The drop-in is declared as systemd::dropin_file does it: in a define, with its purged directory.
    SHARED_CATALOG = <<~'PUPPET'
      define dropin {
        file { '/etc/systemd/system/mariadb.service.d': ensure => directory, recurse => true, purge => true }
        file { '/etc/systemd/system/mariadb.service.d/limits.conf': content => "[Service]\nLimitNOFILE=15000\n" }
        ~> exec { '/usr/bin/systemctl daemon-reload': refreshonly => true }
      }
      class firewall { file { '/etc/site-firewall': content => "4567\n" } }
      class base {
        contain firewall
        package { 'rsync': }
      }
      class database {
        class { 'galera::member':
          cluster          => lookup('lab::cluster'),
          packages         => ['mariadb-server', 'rsync'],
          prerequisites    => ['firewall'],
          override_options => { 'backup' => { 'token' => Deferred('file', ['/etc/backup-secret']) } } + $::more_options,
          *                => $::more_parameters,
        }
        contain galera::member
        dropin { 'limits': require => Package['mariadb-server'] }
        file { '/data': ensure => directory }
        file { '/data/mysql': ensure => directory, owner => 'mysql', group => 'mysql', require => Package['mariadb-server'] }
      }

      # Each member has its data directory in another way.
      $more_options = $trusted['hostname'] ? { 'db2' => { 'mysqld' => { 'datadir' => '/data/mysql' } }, default => {} }
      $more_parameters = $trusted['hostname'] ? {
        'db1'   => { 'desired_role' => 0, 'datadir' => '/data/mysql' },
        'db2'   => { 'desired_role' => 'follower' },
        default => {
          'desired_role'    => 'follower',
          'datadir'         => '/data/mysql',
          'snapshot_source' => Deferred('join', [['puppet:///modules/shop', 'shop.sql'], '/']),
          'snapshot_sha256' => lookup('lab::snapshot')['sha256'],
        },
      }

      node /^db\d+\.lab\.test$/ {
        include database, base
        Class['base'] -> Class['database']
      }
    PUPPET

    private

    def expect_site_settings(machine)
      unit = machine.run('systemctl', 'show', '--property=LimitNOFILE,ExecStart', Settings::MARIADB_UNIT)
      expect unit.include?('LimitNOFILE=15000'), "#{machine.name} lacks the site's drop-in: #{unit}"
      expect unit.include?('start-mariadbd'), "#{machine.name} lacks the module's drop-in: #{unit}"
      token = machine.run('my_print_defaults', 'backup').strip
      expect token == "--token=apples-of-#{machine.name}", "#{machine.name} has not written its secret: #{token}"
      mode = machine.run('stat', '--format=%a', PLAN_OPTION_FILE).strip
      expect mode == '640', "the option file of #{machine.name} has the mode #{mode}"
    end
  end
end

Lab::Scenario.define 'shared-machine', "a cluster forms beside a site's profiles, on an empty datadir elsewhere" do
  manual_runs
  manifest = server.environment.path(Lab::Scenario::SHARED_MANIFEST)
  fresh_cluster
  cluster.members.each { |machine| machine.write('/etc/backup-secret', "apples-of-#{machine.name}\n") }
  server.machine.write(manifest, Lab::Scenario::SHARED_CATALOG)
  runs = run_together
  expect_ok runs
  expect Lab::Status.whole?(cluster.members), 'the members are no cluster'
  expect runs.none? { |run| run.output.include?('apples-of') }, 'a secret is in the output of a run'
  expect_on_all('SELECT @@datadir', "/data/mysql/\n")
  cluster.members.each { |machine| expect_site_settings(machine) }
  expect_quiet_runs
ensure
  FileUtils.rm_f(File.join(server.machine.disk, manifest))
  self.class.spoilt = true # its members have another catalog
end
