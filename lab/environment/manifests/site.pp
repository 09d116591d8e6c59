# What the lab's machines are. The values looked up are in data/common.yaml, and data/nodes/<certname>.yaml where one
# machine differs; the lab writes both.

# A member of the cluster; or, for the scenarios that are about them, its arbitrator, or a machine of a shop in three tiers.
node default {
  $tier = lookup('lab::shop_tier', { 'default_value' => undef })

  if $tier {
    shop::tier { 'this':
      site => lookup('lab::shop'),
      tier => $tier,
      wait => lookup('lab::shop_wait'),
    }
  } elsif lookup('lab::arbitrator', { 'default_value' => false }) {
    galera::arbitrator { 'arbitrator':
      cluster => lookup('lab::cluster'),
    }
    -> package { 'galera-arbitrator-4':
      ensure => installed,
    }
    -> service { 'garb':
      ensure => stopped,
    }
    -> event { 'install_complete':
      to   => Galera::Arbitrator['arbitrator'],
      fire => immediately,
    }
  } else {
    $kind = lookup('lab::member_kind') # galera::host, or galera::leader or galera::follower for one that wishes a role
    $resource = lookup('lab::member_title', { 'default_value' => 'cluster_member' })
    $snapshot = lookup('lab::snapshot')
    # The server with Galera, and a file of an administrator's that is read after the packages' own
    [$server, $extra] = $facts['os']['family'] ? {
      'RedHat' => ['mariadb-server-galera', '/etc/my.cnf.d/zz-extra.cnf'],
      default  => ['mariadb-server', '/etc/mysql/mariadb.conf.d/90-extra.cnf'],
    }

    Resource[$kind] { $resource:
      cluster => lookup('lab::cluster'),
      host    => $trusted['certname'],
      *       => lookup('lab::member_parameters'),
    }
    -> package { 'galera':
      ensure => installed,
      name   => $server,
    }
    -> package { lookup('lab::more_packages', { 'default_value' => [] }):
      ensure => installed,
    }
    -> db_snapshot_install { 'shop':
      source => $snapshot['source'],
      sha256 => $snapshot['sha256'],
    }
    -> file { $extra:
      content => "[mysqld]\n${lookup('lab::extra_settings', { 'default_value' => '' })}\n",
      notify  => Service['galera'],
    }
    -> service { 'galera':
      ensure => stopped,
      name   => 'mariadb',
    }
    -> event { 'install_complete':
      to   => Resource[$kind, $resource],
      fire => immediately,
    }
    -> event { 'service_refreshed':
      to   => Resource[$kind, $resource],
      fire => on_notify,
    }

    if lookup('lab::reboots', { 'default_value' => false }) {
      class { 'galera::reboot':
        member => $resource,
      }
    }

    $base_profile = lookup('lab::base_profile', { 'default_value' => undef })
    if $base_profile {
      class { 'profile::base':
        before => Resource[$kind, 'cluster_member'],
        *      => $base_profile,
      }
    }

    lookup('lab::backups', { 'default_value' => {} }).each |$name, $backup| {
      $key = $backup['key'] ? { /\A\// => Deferred('file', [$backup['key']]), default => Sensitive($backup['key']) }

      galera::backup { $name:
        cluster => lookup('lab::cluster'),
        key     => $key,
        require => Package['galera'],
        *       => $backup - 'key',
      }

      # Unless a scenario is about the timer, it says when a backup runs.
      $never = unless lookup('lab::backup_timers', { 'default_value' => false }) { "OnCalendar=\nOnCalendar=2199-01-01\n" }
      ["galera-backup-${name}", "galera-rehearsal-${name}"].each |$unit| {
        file { "/etc/systemd/system/${unit}.timer.d":
          ensure => directory,
        }
        -> file { "/etc/systemd/system/${unit}.timer.d/lab.conf":
          content => "[Timer]\n${never}",
          notify  => Exec["reload systemd for galera-backup-${name}"],
        }
      }
    }

    if lookup('lab::touched', { 'default_value' => false }) {
      exec { 'somebody touches the data':
        command => '/usr/bin/touch /var/lib/mysql/ibdata1',
        unless  => '/usr/bin/test -e /var/lib/mysql/grastate.dat',
        require => Db_snapshot_install['shop'],
        before  => Event['install_complete'],
      }
    }
  }
}

node /^proxy\d/ {
  galera::haproxy { lookup('lab::cluster'):
    * => lookup('lab::proxy_parameters', { 'default_value' => {} }),
  }
}

node 'replica.lab.test' {
  $backup = lookup('lab::backups').values[0]

  class { 'galera::replica':
    cluster    => lookup('lab::cluster'),
    key        => Sensitive($backup['key']),
    repository => $backup['repository'],
    *          => lookup('lab::replica_parameters', { 'default_value' => {} }),
  }
}

# The Puppet Server's host, which is the orchestrator's too.
node 'puppet.lab.test' {
  class { 'galera::orchestrator':
    * => lookup('lab::orchestrator_parameters', { 'default_value' => {} }),
  }

  galera::cluster { lookup('lab::declared_cluster'):
    cluster_size => lookup('lab::cluster_size'),
    *            => lookup('lab::cluster_parameters', { 'default_value' => {} }),
  }

  lookup('lab::more_clusters', { 'default_value' => {} }).each |$title, $parameters| {
    galera::cluster { $title:
      * => $parameters,
    }
  }

  $shop = lookup('lab::shop', { 'default_value' => undef })
  if $shop {
    shop::site { $shop: }
  }
}
