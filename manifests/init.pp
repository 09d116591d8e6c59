# @summary Prepares a node so that only the plan of a cluster starts its MariaDB.
#
# Installs a drop-in for MariaDB's systemd unit, and the program that the unit starts. MariaDB then starts only while
# the cluster allows it (a file in the state directory), and a new cluster is started only with a one-time token, not
# by `galera_new_cluster` or a leftover setting.
#
# `galera::host` contains this class, so it is applied before the package. The package's own scripts then do not start
# a server. A running MariaDB is not affected.
#
# @param service_name
#   The systemd service that runs mariadbd, without `.service`.
# @param libexec_directory
#   The directory for the program that starts mariadbd. It is created if it is missing; its parent must exist.
# @param mariadbd
#   The server program, if it is not the one in the service's unit file.
# @param config_file
#   The option file for the cluster's settings, unless `galera::host` sets another one.
# @param wsrep_provider
#   The path of the Galera library, unless `galera::host` sets another one.
# @param durable_gcache
#   Whether the server syncs its gcache with each commit, so that members rejoin without a full state transfer after a
#   power cut of all. Each commit then waits for a second sync. It takes effect at the server's next start.
#
# @example Another build of MariaDB
#   class { 'galera':
#     service_name => 'mariadb-custom',
#     mariadbd     => '/opt/mariadb/bin/mariadbd',
#   }
class galera (
  Galera::Service_name $service_name      = 'mariadb',
  String               $libexec_directory = '/usr/local/lib/galera',
  String               $mariadbd          = '/usr/sbin/mariadbd',
  String               $config_file       = '/etc/mysql/mariadb.conf.d/80-galera.cnf',
  String               $wsrep_provider    = '/usr/lib/galera/libgalera_smm.so',
  Boolean              $durable_gcache    = false,
) {
  ['libexec_directory', 'mariadbd', 'config_file', 'wsrep_provider'].each |$path| { galera::checked('path', $path) }

  $state_directory  = '/var/lib/galera-member'
  $dropin_directory = "/etc/systemd/system/${service_name}.service.d"

  $directory = { 'ensure' => 'directory', 'owner' => 'root', 'group' => 'root', 'mode' => '0755' }

  if getvar('galera::replica::ensure') == 'present' and getvar('galera::replica::service_name') == $service_name {
    warning($galera::replica::both_roles)
  }

  contain galera::confinement

  galera::shared_resource('file', $libexec_directory, $directory)
  galera::shared_resource('file', $dropin_directory, $directory)

  file { "${libexec_directory}/galera-unit":
    * => galera::member_program('galera-unit'),
  }

  # It stays when the parameter is turned off, because the programs that a running server starts still load it.
  $gcache_library = if $durable_gcache { "${libexec_directory}/galera-durable-gcache.so" }
  if $gcache_library {
    file { $gcache_library:
      *      => galera::member_program('galera-durable-gcache.so'),
      before => File["${dropin_directory}/50-galera.conf"],
    }
  }

  # In the catalog itself: a run with a cached catalog must not fail because the server is down.
  $programs = [
    'start-mariadbd', 'guard-events', 'guard-replica', 'end-locks', 'root-sql', 'before-debian-start', 'openssl-for-sst',
    'run-backup',
  ]
  $programs.each |$program| {
    # Each file works with the earlier release's version of those after it, so a member starts wherever a run has ended.
    $needed = if $program == 'start-mariadbd' { 'galera-unit' } else { 'start-mariadbd' }

    file { "${libexec_directory}/${program}":
      ensure  => file,
      owner   => 'root',
      group   => 'root',
      mode    => '0755',
      content => file("galera/${program}"),
      require => File["${libexec_directory}/${needed}"],
    }
  }

  file { "${libexec_directory}/sst":
    * => $directory,
  }

  $wrappers = ['rsync', 'mariadb-backup', 'mbstream', 'find']
  $wrappers.each |$program| {
    file { "${libexec_directory}/sst/${program}":
      ensure  => file,
      owner   => 'root',
      group   => 'root',
      mode    => '0755',
      content => file("galera/${program}-for-sst"),
      require => File["${libexec_directory}/galera-unit"],
    }
  }

  # The decisions of `puppet galera emergency_start`, which runs without the Puppet Server.
  file { "${state_directory}/emergency-plan.json":
    ensure    => file,
    owner     => 'root',
    group     => 'root',
    mode      => '0644',
    content   => galera::to_json(galera::plan_bundle('galera::emergency::command')),
    show_diff => false,
  }

  # Under SELinux mariadbd gets its own domain, mysqld_t, when a shell of systemd's starts it, and not when a program in
  # /usr/libexec does.
  $shell = if $facts.dig('os', 'selinux', 'enabled') == true { '/bin/sh ' } else { '' }

  # The default stands for whatever the unit calls.
  $own_mariadbd = $mariadbd ? {
    '/usr/sbin/mariadbd' => undef,
    default              => $mariadbd,
  }

  # Drop-ins are read in the order of their names, and the last ExecStart counts: MariaDB's package for Galera brings a
  # `galera.conf` that has one.
  file { "${dropin_directory}/zz-galera.conf":
    ensure  => file,
    owner   => 'root',
    group   => 'root',
    mode    => '0644',
    content => epp('galera/mariadb-start.conf.epp', {
        'start_program' => "${libexec_directory}/start-mariadbd",
        'shell'         => $shell,
    }),
    require => ($programs + $wrappers.regsubst(/^/, 'sst/')).map |$program| { File["${libexec_directory}/${program}"] },
  }

  file { "${dropin_directory}/50-galera.conf":
    ensure  => file,
    owner   => 'root',
    group   => 'root',
    mode    => '0644',
    content => epp('galera/mariadb-dropin.conf.epp', {
        'state_directory' => $state_directory,
        'mariadbd'        => $own_mariadbd,
        'shell'           => $shell,
        'suse'            => $facts.dig('os', 'family') == 'Suse',
        'debian'          => $facts.dig('os', 'family') == 'Debian',
        'libexec'         => $libexec_directory,
        'gcache_library'  => $gcache_library,
    }),
    require => File["${dropin_directory}/zz-galera.conf"],
  }

  exec { "reload systemd for ${service_name}":
    command     => 'systemctl daemon-reload',
    path        => ['/usr/bin', '/bin'],
    refreshonly => true,
    subscribe   => File["${dropin_directory}/50-galera.conf", "${dropin_directory}/zz-galera.conf"],
  }

  # Whatever the manifest says by now of the snapshot that was to be installed.
  db_snapshot_leftover { 'data directory':
    service => $service_name,
    require => File[$state_directory],
  }

  # Not contained: a member does without it, and what requires this class does not wait for it.
  include galera::watcher
  include galera::needrestart
}
