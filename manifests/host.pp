# @summary A member of a Galera cluster.
#
# Runs the plan `galera::host` on this node, from before Puppet applies the first resource of the catalog. The cluster
# in the orchestrator assigns a role to the member. The run ends when the member is in the cluster, or when it has
# waited for `wait` seconds; the next run continues.
#
# Declare the database's `service` with `ensure => stopped`. Puppet stops enforcing that when the plan starts the
# database.
#
# @example A member, with initial data
#   galera::host { 'cluster_member':
#     cluster => 'cluster_1',
#   }
#   -> package { 'mariadb-server': ensure => installed }
#   -> db_snapshot_install { 'shop':
#     source => 'puppet:///modules/shop/shop.sql.gz',
#     sha256 => '5891b5b522d5df086d0ff0b110fbd9d21bb4fc7163af34d08286a2e846f6be03',
#   }
#   -> service { 'mariadb': ensure => stopped }
#   -> event { 'install_complete':
#     to   => Galera::Host['cluster_member'],
#     fire => immediately,
#   }
#   -> event { 'service_refreshed':
#     to        => Galera::Host['cluster_member'],
#     fire      => on_notify,
#     subscribe => Service['mariadb'],
#   }
#
# @param cluster
#   The title of the `galera::cluster` that this member joins.
# @param ensure
#   `absent` removes the member from its cluster. Until the cluster has confirmed that, the resource fails and the
#   next run tries again. From then on Puppet enforces the catalog's `service` again, so `ensure => stopped` stops the
#   database. Package, data, the cluster's option file, the systemd drop-in and `/var/lib/galera-member` stay on the
#   node.
# @param host
#   The name of the member in the cluster. Once its database has been started, the member keeps the name that it has.
# @param address
#   The host name, IPv4 or IPv6 address at which the other members reach this one, without a port.
#   Default: the node's IPv4 address (the fact `networking.ip`), or else its IPv6 address (`networking.ip6`).
# @param desired_role
#   The role that the member should get: `0` to lead when the cluster is formed, `follower` never to lead, `any` for
#   any free role.
# @param orchestrator_url
#   The URL of the orchestrator, or an array of those that share a PostgreSQL store. Default: port 8146 of the node's
#   Puppet Servers, from `server`, `server_list` or SRV records. All members of a cluster must use the same store.
# @param wait
#   The maximum number of seconds that a run waits for other members. Keep it far below the agent's
#   `runinterval`.
# @param service_name
#   The systemd service of the database. Default: `service_name` of the class `galera`.
# @param datadir
#   The data directory. It must exist and belong to the server's account, and may be empty. Existing data is not moved.
#   Default: the one that `override_options` or the server's own option files set.
# @param config_file
#   The option file to which the cluster's settings are written. Default: `config_file` of the class `galera`.
# @param wsrep_sst_method
#   The method of full state transfers. With `rsync` the donor accepts no writes during a transfer. `mariabackup`
#   needs the packages mariadb-backup and openssl; the members create the database account for it.
# @param sst_packages
#   With this and without `wsrep_sst_method`, the member uses its cluster's method, and installs these packages if that is
#   `mariabackup`. A new cluster chooses `mariabackup` if all its members name packages, and none pins MariaDB's version.
# @param wsrep_provider
#   The path of the Galera library. Default: `wsrep_provider` of the class `galera`.
# @param wsrep_provider_options
#   Options of the Galera library, such as `gcache.size=1G;gcs.fc_limit=64`. The options for TLS are added to them. Do
#   not set this variable in an option file of your own, because that would replace them all. A change restarts nothing,
#   and takes effect at the next start of each member.
# @param sst_tls
#   Whether state transfers are encrypted in a cluster with `replication_tls`. With rsync, the member installs stunnel
#   for that. By default a running cluster begins once all members have it; `true` does not wait for the others.
# @param client_tls
#   The certificate for database clients: the paths `certificate` and `key`, and the `names` to which clients connect
#   (docs/certificates.md). Members restart in turn to begin with it, and take a renewed one without a restart.
# @param extra_options
#   Settings that are added to `override_options`, and so to those of `galera::site`.
# @param override_options
#   Further settings of MariaDB by section of the option file, such as `{ 'mysqld' => { 'max_connections' => 500 } }`.
#   Dynamic settings take effect at once; for the others the members restart one at a time. Settings that are fixed when
#   the data directory is created, such as `innodb_page_size` and `lower_case_table_names`, have an effect only before
#   that. The format is that of `Galera::Override_options`, and a value may also be `Deferred`.
# @param package_ensure
#   `latest` or a version, to upgrade the package of the database server. Members are upgraded and restarted one at a
#   time, while all are Synced. Default: no upgrades.
# @param package_name
#   The package to which `package_ensure` applies. Default: `mariadb-server`.
# @param kept_copies_directory
#   An existing directory for the copy that is made before a full state transfer replaces rows that the cluster may
#   lack. Default: the parent of the data directory.
# @param replace_without_copy
#   Whether such data is replaced although there is no room for the copy. Default: the member waits for an operator.
# @param drain_timeout
#   The number of seconds that clients get to finish before a planned stop of the database server. Default: 60.
# @param drain_command
#   A shell command that runs as root before that, to take the member out of a proxy that does not use the health port.
#   If it fails, the server is not stopped.
# @param undrain_command
#   Its counterpart, which runs when the member has caught up again. Both may run more than once.
# @param reboot_command
#   The shell command that reboots the machine in its turn. Default: `systemctl reboot`.
define galera::host (
  Galera::Cluster_title                                                                                           $cluster                = galera::site('cluster'),
  Enum['present', 'absent']                                                                                       $ensure                 = 'present',
  String[1]                                                                                                       $host                   = $trusted['certname'],
  Optional[Galera::Address]                                                                                       $address                = galera::default_address(),
  Galera::Desired_role                                                                                            $desired_role           = 'any',
  Optional[Variant[String, Array]]                                                                                $orchestrator_url       = galera::site('orchestrator_url'),
  Variant[Integer[0, 3600], String]                                                                               $wait                   = 120,
  Optional[Galera::Service_name]                                                                                  $service_name           = undef,
  Optional[String]                                                                                                $datadir                = undef,
  Optional[String]                                                                                                $config_file            = undef,
  Optional[Galera::Sst_method]                                                                                    $wsrep_sst_method       = undef,
  Optional[Array[String[1]]]                                                                                      $sst_packages           = undef,
  Optional[String]                                                                                                $wsrep_provider         = undef,
  Optional[String[1]]                                                                                             $wsrep_provider_options = undef,
  Optional[Boolean]                                                                                               $sst_tls                = undef,
  Optional[Galera::Client_tls]                                                                                    $client_tls             = galera::site('client_tls'),
  Optional[String[1]]                                                                                             $package_ensure         = undef,
  Optional[String[1]]                                                                                             $package_name           = undef,
  Optional[Variant[Integer[0, 3600], String]]                                                                     $drain_timeout          = undef,
  Optional[String[1]]                                                                                             $drain_command          = undef,
  Optional[String[1]]                                                                                             $undrain_command        = undef,
  Optional[String[1]]                                                                                             $reboot_command         = undef,
  Optional[String]                                                                                                $kept_copies_directory  = undef,
  Optional[Boolean]                                                                                               $replace_without_copy   = undef,
  Hash[String[1], Hash[String[1], Optional[Variant[Galera::Option_value, Deferred, Sensitive[Deferred], Array]]]] $override_options = galera::site('override_options', {}),
  Optional[Hash[String[1], Hash]]                                                                                 $extra_options          = undef,
) {
  $options = galera::node_options($override_options, $extra_options)

  ['datadir', 'config_file', 'wsrep_provider', 'kept_copies_directory'].each |$path| { galera::checked('path', $path) }

  if $client_tls and [$client_tls['certificate'], $client_tls['key']].any |$file| { $file !~ /\A\/.*\z/ } {
    fail("Galera::Host[${title}]: 'certificate' and 'key' of client_tls must be the absolute paths of files on the member")
  }

  contain galera

  $service = $service_name.lest || { $galera::service_name }

  if $ensure == 'present' and getvar('galera::replica::ensure') == 'present' and $galera::replica::service_name == $service {
    fail('this node cannot be a replica and a member: set galera::replica to absent, or remove the member and its backups')
  }

  # SELinux does not let the server run stunnel, so only mariabackup can encrypt there.
  $is_confined     = $facts.dig('os', 'selinux', 'enforced') == true
  $backup_packages = $sst_packages.lest || { if $is_confined { ['mariadb-backup', 'socat', 'openssl'] } }
  $stunnel         = if $facts.dig('os', 'family') == 'Debian' { 'stunnel4' } else { 'stunnel' }

  # The newest mariadb-backup would upgrade a pinned server.
  galera::respect_packages("Galera::Host[${title}]")
  $is_pinned = $package_ensure =~ Pattern[/\d/] or $facts['galera_server_held'] == true
  $is_given  = $wsrep_sst_method or $options.any |$_, $settings| { /sst.method\z/ in $settings }

  # The public variables of the plan galera::host. What is not given is left to the plan's own defaults.
  $parameters = {
    'cluster'                => $cluster,
    'host'                   => $host,
    'address'                => $address,
    'ip_versions'            => [$facts['networking']['ip'], $facts['networking']['ip6']] ? {
      [NotUndef, NotUndef] => 'both',
      [Undef, NotUndef]    => 'ipv6',
      default              => undef,
    },
    'desired_role'           => $desired_role,
    'service_name'           => $service,
    'datadir'                => $datadir,
    'config_file'            => $config_file.lest || { $galera::config_file },
    'wsrep_sst_method'       => $wsrep_sst_method,
    'sst_packages'           => if $backup_packages and !$is_given { if $is_pinned { [] } else { $backup_packages } },
    'stunnel_package'        => unless $is_confined { $stunnel },
    'wsrep_provider'         => $wsrep_provider.lest || { $galera::wsrep_provider },
    'wsrep_provider_options' => $wsrep_provider_options,
    'sst_tls'                => $sst_tls,
    'client_tls'             => $client_tls,
    'override_options'       => $options ? { Hash[Any, Any, 1] => galera::checked_options($options), default => undef },
    'package_ensure'         => $package_ensure,
    'package_name'           => $package_name,
    'drain_timeout'          => galera::checked('wait', 'drain_timeout'),
    'drain_command'          => $drain_command,
    'undrain_command'        => $undrain_command,
    'reboot_command'         => $reboot_command,
    'kept_copies_directory'  => $kept_copies_directory,
    'replace_without_copy'   => $replace_without_copy,
  }.filter |$_, $value| { $value != undef }

  plan_process { "Galera::Host[${title}]":
    ensure       => $ensure,
    plan         => 'galera::host',
    bundle       => galera::plan_bundle('galera::host'),
    parameters   => $parameters,
    cluster      => $cluster,
    admission    => galera::admission($cluster, "Galera::Host[${title}]"),
    orchestrator => galera::checked('orchestrator', 'orchestrator_url'),
    wait         => galera::checked('wait', 'wait'),
    takes_over   => [['Service', $service]],
    acts_by      => ['Galera_bootstrap', 'Galera_member'],
    trusted      => $trusted,
    formerly     => galera::former_admissions($cluster, "Galera::Host[${title}]"),
    named_by     => ['host'],
  }
}
