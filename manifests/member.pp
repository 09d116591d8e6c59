# @summary Everything that makes a node a member of a Galera cluster: packages, initial data, service, events and `galera::host`.
#
# Other resources in the catalog can depend on this class, or notify `Service[mariadb]`, which restarts the members
# one at a time. Resources that need the database require `Class['galera::synced']`. Members must reach each other on
# the TCP ports 4444, 4567 and 4568.
#
# @example The members of a cluster, configured in Hiera, with `include galera::member`
#   # data/role/database.yaml
#   galera::member::cluster: cluster_1
#   galera::member::snapshot_source: puppet:///modules/shop/shop.sql.gz
#   galera::member::snapshot_sha256: 5891b5b522d5df086d0ff0b110fbd9d21bb4fc7163af34d08286a2e846f6be03
#
# @example With a repository and a firewall of your own, and state transfers with mariabackup
#   class { 'galera::member':
#     cluster          => 'cluster_1',
#     prerequisites    => ['profile::mariadb_repository', 'profile::galera_firewall'],
#     packages         => ['mariadb-server', 'mariadb-backup', 'openssl'],
#     wsrep_sst_method => 'mariabackup',
#   }
#
# @example With settings of the database
#   class { 'galera::member':
#     cluster          => 'cluster_1',
#     override_options => {
#       'mysqld' => { 'max_connections' => 500, 'skip-name-resolve' => true },
#       'client' => { 'default-character-set' => 'utf8mb4' },
#     },
#   }
#
# @param cluster
#   The title of the `galera::cluster` that this member joins.
# @param ensure
#   `absent` removes the node from the cluster, stops its database and disables the service. Packages and data stay.
# @param packages
#   The packages to install, first the one of the database server. Other classes may declare them, too.
# @param prerequisites
#   Classes to apply before the packages, for example for a package repository or a firewall. They are included, not
#   contained.
# @param host
#   The name of the member in the cluster. Default: the node's certname.
# @param address
#   The host name, IPv4 or IPv6 address at which the other members reach this one, without a port.
#   Default: the node's IPv4 address (the fact `networking.ip`), or else its IPv6 address (`networking.ip6`).
# @param desired_role
#   The role that the member should get: `0` to lead when the cluster is formed, `follower` never to lead.
#   Default: `any` free role.
# @param orchestrator_url
#   The URL of the orchestrator, or an array of those that share a PostgreSQL store. Default: port 8146 of the node's
#   Puppet Servers, from `server`, `server_list` or SRV records. All members of a cluster must use the same store.
# @param wait
#   The maximum number of seconds that a run waits for other members. Keep it far below the agent's
#   `runinterval`. Default: 120.
# @param service_name
#   The systemd service of the database. Default: `service_name` of the class `galera`, which installs the drop-ins.
#   For a unit other than `mariadb`, set it there.
# @param datadir
#   The data directory. It must exist and belong to the server's account, and may be empty. Existing data is not moved.
#   Default: the one that `override_options` or the server's own option files set.
# @param config_file
#   The option file to which the cluster's settings are written. Default: `config_file` of the class `galera`.
# @param wsrep_sst_method
#   The method of full state transfers. With `rsync` the donor accepts no writes during a transfer. With `mariabackup`, add
#   mariadb-backup and openssl to `packages`. Default: the cluster's method. That is `mariabackup`, with its packages, for
#   a new cluster with the default `packages`; and `rsync` for the others, and on SUSE.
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
# @param override_options
#   Settings of MariaDB by section of the option file, as in `galera::host`. Values may be `Sensitive` or `Deferred`.
#   Dynamic settings take effect at once; for the others the members restart one at a time.
# @param extra_options
#   Settings in the same format that are added to `override_options`, and so to those of `galera::site`. Hiera merges
#   this parameter over all its levels.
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
# @param snapshot_source
#   The initial data of the database, a SQL dump or a copy made by mariabackup: an absolute path on the node or a
#   `puppet:///` URL. It is loaded only into a data directory without user data; see `db_snapshot_install`.
# @param snapshot_sha256
#   The SHA-256 of the snapshot, as `sha256sum` prints it. Required with `snapshot_source`.
# @param snapshot_schema
#   The schema for a dump that names none. It is created if it is missing.
# @param snapshot_format
#   The format that the snapshot must have. Default: `auto`, which accepts both.
# @param snapshot_timeout
#   The number of seconds without progress after which loading, unpacking or preparing the snapshot fails. Default: 3600.
# @param snapshot_user
#   The account that loads the snapshot and owns the data directory. Default: `mysql`.
# @param snapshot
#   Parameters of `db_snapshot_install` as a hash. A `snapshot_` parameter takes precedence over its key here.
# @param parameters
#   Parameters of `galera::host` as a hash. A parameter of this class takes precedence over its key here;
#   `override_options` are merged setting by setting.
class galera::member (
  Galera::Cluster_title                                      $cluster                = galera::site('cluster'),
  Enum['present', 'absent']                                  $ensure                 = 'present',
  Array[String[1], 1]                                        $packages               = ['mariadb-server'],
  Array[String[1]]                                           $prerequisites          = [],
  Optional[String[1]]                                        $host                   = undef,
  Optional[Galera::Address]                                  $address                = undef,
  Optional[Galera::Desired_role]                             $desired_role           = undef,
  Optional[Variant[String, Array]]                           $orchestrator_url       = undef,
  Optional[Variant[Integer[0, 3600], String]]                $wait                   = undef,
  Optional[Galera::Service_name]                             $service_name           = undef,
  Optional[String]                                           $datadir                = undef,
  Optional[String]                                           $config_file            = undef,
  Optional[Galera::Sst_method]                               $wsrep_sst_method       = undef,
  Optional[String]                                           $wsrep_provider         = undef,
  Optional[String[1]]                                        $wsrep_provider_options = undef,
  Optional[Boolean]                                          $sst_tls                = undef,
  Optional[Galera::Client_tls]                               $client_tls             = undef,
  Optional[String[1]]                                        $package_ensure         = undef,
  Optional[String[1]]                                        $package_name           = undef,
  Optional[Variant[Integer[0, 3600], String]]                $drain_timeout          = undef,
  Optional[String[1]]                                        $drain_command          = undef,
  Optional[String[1]]                                        $undrain_command        = undef,
  Optional[String[1]]                                        $reboot_command         = undef,
  Optional[String]                                           $kept_copies_directory  = undef,
  Optional[Boolean]                                          $replace_without_copy   = undef,
  Optional[Variant[String, Deferred]]                        $snapshot_source        = undef,
  Optional[Variant[Pattern[/\A\h{64}\z/], Deferred]]         $snapshot_sha256        = undef,
  Optional[Variant[String[1, 64], Deferred]]                 $snapshot_schema        = undef,
  Optional[Enum['auto', 'sql', 'mariabackup']]               $snapshot_format        = undef,
  Optional[Variant[Integer[1], String]]                      $snapshot_timeout       = undef,
  Optional[String[1]]                                        $snapshot_user          = undef,
  Optional[Hash[String[1], Any]]                             $snapshot               = undef,
  Hash[String[1], Any]                                       $parameters             = {},
  Hash[String[1], Hash[String[1], Optional[Variant[Galera::Option_value, Deferred, Sensitive[Deferred], Array]]]] $override_options = {},
  Optional[Hash[String[1], Hash]]                            $extra_options          = undef,
) {
  galera::checked('source', 'snapshot_source')

  include galera
  # Not contained: another profile may contain them, too, and come before this class.
  include $prerequisites

  $options = $override_options.reduce($parameters['override_options'].lest || { {} }) |$all, $one| {
    [$section, $settings] = $one
    $all + { $section => ($all[$section].lest || { {} }) + $settings }
  }

  $has_default_packages = empty($packages - ['mariadb-server', 'mariadb-server-galera']) and $facts['os']['family'] != 'Suse'
  $sst_packages         = if $has_default_packages { ['mariadb-backup', 'socat', 'openssl'] } else { [] }

  $host_parameters = { 'sst_packages' => $sst_packages } + $parameters + {
    'host'                   => $host,
    'address'                => $address,
    'desired_role'           => $desired_role,
    'orchestrator_url'       => $orchestrator_url,
    'wait'                   => $wait,
    'service_name'           => $service_name,
    'datadir'                => $datadir,
    'config_file'            => $config_file,
    'wsrep_sst_method'       => $wsrep_sst_method,
    'wsrep_provider'         => $wsrep_provider,
    'wsrep_provider_options' => $wsrep_provider_options,
    'sst_tls'                => $sst_tls,
    'client_tls'             => $client_tls,
    'override_options'       => $options.empty ? { true => undef, default => $options },
    'extra_options'          => $extra_options,
    'package_ensure'         => $package_ensure,
    'package_name'           => $package_name,
    'drain_timeout'          => $drain_timeout,
    'drain_command'          => $drain_command,
    'undrain_command'        => $undrain_command,
    'reboot_command'         => $reboot_command,
    'kept_copies_directory'  => $kept_copies_directory,
    'replace_without_copy'   => $replace_without_copy,
  }.filter |$_, $value| { $value =~ NotUndef }

  $snapshot_parameters = $snapshot.lest || { {} } + {
    'source'  => $snapshot_source,
    'sha256'  => $snapshot_sha256,
    'schema'  => $snapshot_schema,
    'format'  => $snapshot_format,
    'timeout' => galera::checked('timeout', 'snapshot_timeout'),
    'user'    => $snapshot_user,
  }.filter |$_, $value| { $value =~ NotUndef }

  galera::host { 'member':
    ensure  => $ensure,
    cluster => $cluster,
    *       => $host_parameters,
  }

  $service  = $host_parameters['service_name'].lest || { $galera::service_name }
  $prepared = [Galera::Host['member'], Class[$prerequisites]].flatten

  # The service saves tables that do not replicate with tar, which only Debian always has.
  $tools = if $facts['os']['family'] in ['RedHat', 'Suse'] { ['tar'] } else { [] }

  unique($packages + $tools).each |$package| {
    galera::shared_resource('package', $package, { 'ensure' => 'installed', 'require' => $prepared, 'before' => Service[$service] })
  }

  # The default stream has MariaDB 10.3. A stream that the site has enabled or disabled stays as it is.
  if $facts['os']['family'] == 'RedHat' and $facts.dig('os', 'release', 'major') == '8' and $packages[0] =~ /\Amariadb-server/ {
    exec { 'select a MariaDB with Galera 4':
      command => 'dnf --assumeyes module enable mariadb:10.11',
      unless  => ['rpm --quiet --query mariadb-server', 'grep -Eqs "^state *= *(en|dis)abled" /etc/dnf/modules.d/mariadb.module'],
      path    => ['/usr/bin', '/bin'],
      require => Class[$prerequisites],
      before  => Package[$packages[0]],
    }
  }

  # Stopped until the plan starts it.
  galera::shared_resource('service', $service, { 'ensure' => 'stopped', 'enable' => $ensure == 'present', 'require' => $prepared })

  # Of the packages that the site declares, only the server's is ordered. The others may be in any of its profiles.
  Class[$prerequisites] -> Package[$packages[0]] -> Service[$service]

  if $snapshot or $snapshot_source or $snapshot_sha256 {
    unless $snapshot_parameters['source'] and $snapshot_parameters['sha256'] {
      fail('galera::member: a snapshot needs both snapshot_source and snapshot_sha256')
    }

    db_snapshot_install { 'member':
      require => [$prepared, Package[$packages]].flatten,
      before  => Service[$service],
      *       => { 'service' => $service } + $snapshot_parameters,
    }
  }

  event { 'install_complete':
    to      => Galera::Host['member'],
    fire    => immediately,
    require => $prepared + [Service[$service]],
  }

  event { 'service_refreshed':
    to        => Galera::Host['member'],
    fire      => on_notify,
    subscribe => Service[$service],
  }

  # Not contained: this class is complete before the database starts, and what opens a port may come after it.
  include galera::synced
}
