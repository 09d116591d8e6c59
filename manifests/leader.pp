# @summary A member that should lead when its cluster is formed.
#
# The same as `galera::host` with `desired_role => 0`. It becomes the leader if that role is free, and gets another
# free role if not. An event refers to it as `Galera::Leader[x]` or `Galera::Host[x]`.
#
# @example
#   galera::leader { 'cluster_member':
#     cluster => 'cluster_1',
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
#   The name of the member in the cluster.
# @param address
#   The host name, IPv4 or IPv6 address at which the other members reach this one, without a port.
#   Default: the node's IPv4 address (the fact `networking.ip`), or else its IPv6 address (`networking.ip6`).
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
#   As in `galera::host`: the member uses its cluster's method, and installs these packages if that is `mariabackup`.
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
#   Further settings of MariaDB by section of the option file, such as `{ 'mysqld' => { 'max_connections' => 500 } }`.
#   Dynamic settings take effect at once; for the others the members restart one at a time. Settings that are fixed when
#   the data directory is created, such as `innodb_page_size` and `lower_case_table_names`, have an effect only before
#   that. The format is that of `Galera::Override_options`, and a value may also be `Deferred`.
# @param extra_options
#   Settings that are added to `override_options`, and so to those of `galera::site`.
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
define galera::leader (
  Galera::Cluster_title                                                                                           $cluster                = galera::site('cluster'),
  Enum['present', 'absent']                                                                                       $ensure                 = 'present',
  String[1]                                                                                                       $host                   = $trusted['certname'],
  Optional[Galera::Address]                                                                                       $address                = galera::default_address(),
  Optional[Variant[String, Array]]                                                                                $orchestrator_url       = undef,
  Variant[Integer[0, 3600], String]                                                                               $wait                   = 120,
  Optional[Galera::Service_name]                                                                                  $service_name           = undef,
  Optional[String]                                                                                                $datadir                = undef,
  Optional[String]                                                                                                $config_file            = undef,
  Optional[Galera::Sst_method]                                                                                    $wsrep_sst_method       = undef,
  Optional[Array[String[1]]]                                                                                      $sst_packages           = undef,
  Optional[String]                                                                                                $wsrep_provider         = undef,
  Optional[String[1]]                                                                                             $wsrep_provider_options = undef,
  Optional[Boolean]                                                                                               $sst_tls                = undef,
  Optional[Galera::Client_tls]                                                                                    $client_tls             = undef,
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
  galera::host { $title:
    ensure                 => $ensure,
    cluster                => $cluster,
    host                   => $host,
    address                => $address,
    desired_role           => 0,
    orchestrator_url       => $orchestrator_url,
    wait                   => $wait,
    service_name           => $service_name,
    datadir                => $datadir,
    config_file            => $config_file,
    wsrep_sst_method       => $wsrep_sst_method,
    sst_packages           => $sst_packages,
    wsrep_provider         => $wsrep_provider,
    wsrep_provider_options => $wsrep_provider_options,
    sst_tls                => $sst_tls,
    client_tls             => $client_tls,
    override_options       => $override_options,
    extra_options          => $extra_options,
    package_ensure         => $package_ensure,
    package_name           => $package_name,
    drain_timeout          => $drain_timeout,
    drain_command          => $drain_command,
    undrain_command        => $undrain_command,
    reboot_command         => $reboot_command,
    kept_copies_directory  => $kept_copies_directory,
    replace_without_copy   => $replace_without_copy,
  }
}
