# @summary Everything that makes a node a member of a Galera cluster: packages, first data, service, events and `galera::host`.
#
# Other resources in the catalog can depend on this class, or notify `Service[mariadb]`, which restarts the members
# one at a time. Resources that need the database require `Class['galera::synced']`. Members must reach each other on
# the TCP ports 4444, 4567 and 4568.
#
# @example The members of a cluster, by Hiera: their manifest says `include galera::member`
#   # data/role/database.yaml
#   galera::member::cluster: cluster_1
#   galera::member::snapshot:
#     source: puppet:///modules/shop/shop.sql.gz
#     sha256: 5891b5b522d5df086d0ff0b110fbd9d21bb4fc7163af34d08286a2e846f6be03
#
# @example With a repository and a firewall of your own, and transfers of state by mariabackup
#   class { 'galera::member':
#     cluster       => 'cluster_1',
#     prerequisites => ['profile::mariadb_repository', 'profile::galera_firewall'],
#     packages      => ['mariadb-server', 'mariadb-backup', 'openssl'],
#     parameters    => { 'wsrep_sst_method' => 'mariabackup' },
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
#   The packages to install, first the one of the database server.
# @param prerequisites
#   Classes to apply before the packages, for example for a package repository or a firewall.
# @param snapshot
#   The first data of the database: parameters of a `db_snapshot_install`.
# @param override_options
#   Settings of MariaDB by section of the option file, as in `galera::host`. They are merged with those in
#   `parameters` and take precedence.
# @param parameters
#   Other parameters of `galera::host`.
class galera::member (
  Galera::Cluster_title          $cluster,
  Enum['present', 'absent']      $ensure           = 'present',
  Array[String[1], 1]            $packages         = ['mariadb-server'],
  Array[String[1]]               $prerequisites    = [],
  Optional[Hash[String[1], Any]] $snapshot         = undef,
  Galera::Override_options       $override_options = {},
  Hash[String[1], Any]           $parameters       = {},
) {
  include galera
  # Not contained: another profile may contain them, too, and come before this class.
  include $prerequisites

  $options = $override_options.reduce($parameters['override_options'].lest || { {} }) |$all, $one| {
    [$section, $settings] = $one
    $all + { $section => ($all[$section].lest || { {} }) + $settings }
  }

  galera::host { 'member':
    ensure  => $ensure,
    cluster => $cluster,
    *       => $options.empty ? { true => $parameters, default => $parameters + { 'override_options' => $options } },
  }

  $service  = $parameters['service_name'].lest || { $galera::service_name }
  $prepared = [Galera::Host['member'], Class[$prerequisites]].flatten

  $packages.each |$package| {
    galera::shared_resource('package', $package, { 'ensure' => 'installed', 'require' => $prepared, 'before' => Service[$service] })
  }

  # Stopped until the plan starts it.
  galera::shared_resource('service', $service, { 'ensure' => 'stopped', 'enable' => $ensure == 'present', 'require' => $prepared })

  # Of the packages that the site declares, only the server's is ordered. The others may be in any of its profiles.
  Class[$prerequisites] -> Package[$packages[0]] -> Service[$service]

  if $snapshot {
    db_snapshot_install { 'member':
      require => [$prepared, Package[$packages]].flatten,
      before  => Service[$service],
      *       => $snapshot,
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
