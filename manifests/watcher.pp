# @summary The service that keeps the orchestrator informed of this member between agent runs.
#
# `galera-watch` checks the database server or the arbitrator every second, and whenever systemd reports a change. When
# the orchestrator asks for it, the service starts an agent run that applies only the member's own resources, never two
# at once, and none while Puppet is disabled. Without it, a member reports only during its agent runs, cannot be the
# writer, and leaves the cluster's health unknown.
#
# The service can also answer the health checks of load balancers, as the script `clustercheck` does. The members'
# watchers then choose one writer among them, and shorten Galera's wait for a server that has crashed.
#
# Members and arbitrators include this class. Set the parameters in Hiera, or declare the class before them. On processors
# for which the release has no program, nothing is installed. `tools/build-release --arm64` adds the one for arm64.
#
# @param ensure
#   `absent` removes the service, and with it the health port.
# @param agent_runs
#   Whether the service starts agent runs. With `false` it only informs the orchestrator, and members that need a run wait
#   for their regular one.
# @param health_port
#   The TCP port for health checks, usually 9200. The answer has the status 200 if the member is Synced and accepts
#   new clients, otherwise 503. For the path `/writer` it is 200 on one member of the cluster. Default: no health checks.
# @param health_address
#   The IP address of that port. It must be the member's `address`, at which proxies and other members ask. Default: all.
# @param available_when_donor
#   Whether the answer is 200 also while the member is a donor or desynced.
# @param available_when_read_only
#   Whether the answer is 200 also while the server is read-only.
# @param client_address
#   Where the watcher logs in as an ordinary client: an address, or the path of the server's socket. Set it if clients
#   connect only from the member itself, such as through a local proxy. Default: the member's address, or the one in
#   `bind-address`.
# @param handover_timeout
#   For how many seconds a handover may keep new connections waiting. If sessions of `galera::haproxy` have not ended by
#   then (at least 3 seconds), the writer serves again and tries later. Clients of other load balancers stay on the old
#   writer. Default: 3.
# @param probe_skips_init_connect
#   Whether each member grants `CONNECTION ADMIN` to the account of its client probe, outside of replication. Set it if
#   `init_connect` writes or needs privileges. Going back to `false` does not revoke it.
# @param reserve_writer
#   Whether this member is the writer only while no other can be, for example in a far zone or as a server for reports.
#
# @example A health check for HAProxy, in Hiera
#   # galera::watcher::health_port: 9200
#   include galera::member
class galera::watcher (
  Enum['present', 'absent']   $ensure                   = 'present',
  Boolean                     $agent_runs               = true,
  Optional[Integer[1, 65535]] $health_port              = unless galera::site('proxies').empty { 9200 },
  Optional[String]            $health_address           = undef,
  Boolean                     $available_when_donor     = false,
  Boolean                     $available_when_read_only = true,
  Boolean                     $probe_skips_init_connect = false,
  Boolean                     $reserve_writer           = false,

  Optional[Variant[Galera::Address, Galera::Absolute_path]] $client_address   = undef,
  Optional[Variant[Integer[0, 300], String]]                $handover_timeout = undef,
) {
  if galera::checked('ip', 'health_address') =~ Pattern[/\A(127\.|::1\z)/] and !galera::site('proxies').empty {
    warning("galera::watcher: the proxies of galera::site cannot reach health_address ${health_address}; use the member's address")
  }

  $program   = '/usr/local/sbin/galera-watch'
  $directory = '/var/lib/galera-watch'
  $unit      = '/etc/systemd/system/galera-watch.service'

  $installed = galera::member_program('galera-watch')

  if $ensure == 'absent' {
    if $health_port {
      exec { "the watcher is removed: load balancers that check port ${health_port} no longer send clients here":
        command  => 'true', # lint:ignore:quoted_booleans
        onlyif   => 'systemctl is-active --quiet galera-watch',
        path     => ['/usr/bin', '/bin'],
        loglevel => warning,
        before   => Service['galera-watch'],
      }
    }

    service { 'galera-watch':
      ensure => stopped,
      enable => false,
    }
    -> file { [$unit, $program, $directory]:
      ensure => absent,
      force  => true,
    }
    ~> exec { 'reload systemd for galera-watch':
      command     => 'systemctl daemon-reload',
      path        => ['/usr/bin', '/bin'],
      refreshonly => true,
    }
  } elsif $installed['checksum_value'] {
    file { $directory:
      ensure => directory,
      owner  => 'root',
      group  => 'root',
      mode   => '0700',
    }

    file { "${directory}/quick_autoload.rb":
      ensure  => file,
      owner   => 'root',
      group   => 'root',
      mode    => '0644',
      content => file('galera/quick_autoload.rb'),
    }

    # Agent runs probe, too, so this is no option of the service.
    file { "${directory}/client-address":
      ensure  => if $client_address { 'file' } else { 'absent' },
      owner   => 'root',
      group   => 'root',
      mode    => '0644',
      content => $client_address.then |$address| { "${address.regsubst(/\A\[(.*)\]\z/, '\1')}\n" },
    }

    file { "${directory}/skip-init-connect":
      ensure => if $probe_skips_init_connect { 'file' } else { 'absent' },
      owner  => 'root',
      group  => 'root',
      mode   => '0644',
    }

    file { $program:
      * => $installed,
    }

    file { $unit:
      ensure  => file,
      owner   => 'root',
      group   => 'root',
      mode    => '0644',
      content => epp('galera/galera-watch.service.epp', {
          'program'                  => $program,
          'agent_runs'               => $agent_runs,
          'health_port'              => $health_port,
          'health_address'           => $health_address,
          'handover_timeout'         => galera::checked('handover', 'handover_timeout'),
          'reserve_writer'           => $reserve_writer,
          'available_when_donor'     => $available_when_donor,
          'available_when_read_only' => $available_when_read_only,
      }),
    }
    ~> exec { 'reload systemd for galera-watch':
      command     => 'systemctl daemon-reload',
      path        => ['/usr/bin', '/bin'],
      refreshonly => true,
    }
    ~> service { 'galera-watch':
      ensure    => running,
      enable    => true,
      # After a boot the service is still starting during the agent run that it began. That run must not wait for it.
      status    => 'systemctl show --property=SubState galera-watch | grep -Eqx "SubState=(start|running)"',
      require   => File[$directory],
      subscribe => File[$program],
    }
  } else {
    info("the release has no galera-watch for ${facts.dig('os', 'architecture')}: this member reports only during agent runs")
  }
}
