# @summary Lets a service of the catalog restart in turns with those of other nodes.
#
# The class that declares the service stays unchanged, and needs no relationship with this resource. Puppet still
# starts and enables the service. When something notifies it, or Debian upgrades its package, the node records that,
# asks its `galera::rolling_group` for a turn after the catalog, and restarts the service then.
#
# @example
#   include etcd
#
#   galera::rolling_service { 'etcd':
#     group          => 'etcd',
#     health_command => 'etcdctl endpoint health --cluster',
#   }
#
# @param group
#   The title of the `galera::rolling_group`.
# @param service
#   The title or the name of the `service` resource.
# @param ensure
#   `absent` leaves the group. Puppet then restarts the service whenever it is notified. Run the agent with this
#   before you remove the declaration.
# @param health_command
#   A shell command that runs as root. It must pass before the restart, and after it before the next node gets its turn.
#   If it is `Sensitive`, its output is not logged. Default: the service stays running for five seconds.
# @param health_timeout
#   How long a run repeats that check after a restart, in seconds up to 3600 or with a unit. Then the run fails, and the
#   node keeps its turn. Later runs check once, without another restart. One check may take as long, and at least 30 seconds.
# @param before_restart
#   A shell command that runs as root in the turn, before the restart, to drain the node or to validate its settings. If
#   it fails, the service does not restart, the node keeps its turn, and the next run tries again.
# @param after_restart
#   A shell command that runs as root once the restarted service is healthy, for example to undo the drain. If it fails,
#   the node keeps its turn, and the next run repeats it.
# @param command_timeout
#   The time after which either command is killed and has failed, in seconds up to 3600 or with a unit.
# @param wait
#   How long a run waits for its turn, in seconds or with a unit: 10 seconds to an hour. After that, the node
#   keeps its place in the line for its next agent run.
# @param orchestrator_url
#   The URL of the orchestrator, or an array of those that share a PostgreSQL store. Default: port 8146 of the node's
#   Puppet Servers.
define galera::rolling_service (
  Galera::Cluster_title                              $group,
  String[1]                                          $service          = $title,
  Enum['present', 'absent']                          $ensure           = 'present',
  Optional[Variant[String[1], Sensitive[String[1]]]] $health_command   = undef,
  Variant[Integer[1], String]                        $health_timeout   = '5m',
  Optional[Variant[String[1], Sensitive[String[1]]]] $before_restart   = undef,
  Optional[Variant[String[1], Sensitive[String[1]]]] $after_restart    = undef,
  Variant[Integer[1], String]                        $command_timeout  = '5m',
  Variant[Integer[0, 3600], String]                  $wait             = '2m',
  Optional[Variant[String, Array]]                   $orchestrator_url = galera::site('orchestrator_url'),
) {
  galera::require_release()

  $process = "Galera::Rolling_service[${title}]"
  $seconds = galera::checked('wait', 'wait')

  if $seconds < 10 {
    fail("${process}: wait must be at least 10 seconds, since a run can restart the service only after the group's answer")
  }

  galera_rolling_service { $service:
    ensure         => $ensure,
    health_command => $health_command,
    health_timeout => galera::checked('turn_timeout', 'health_timeout'),
  }

  $command_seconds = galera::checked('turn_timeout', 'command_timeout')

  if $before_restart or $after_restart {
    galera_rolling_commands { $service:
      before_restart => $before_restart,
      after_restart  => $after_restart,
      timeout        => $command_seconds,
    }
  }

  # A service that cannot start must be reported, also if this resource requires its class.
  plan_process { $process:
    ensure           => $ensure,
    plan             => 'galera::rolling::service',
    bundle           => galera::plan_bundle('galera::rolling::service'),
    parameters       => { 'cluster' => $group, 'host' => $trusted['certname'], 'service' => $service, 'wait' => $seconds },
    named_by         => ['service'],
    cluster          => $group,
    admission        => galera::admission($group, $process),
    formerly         => galera::former_admissions($group, $process),
    orchestrator     => galera::checked('orchestrator', 'orchestrator_url'),
    wait             => $seconds,
    despite_failures => true,
  }
}
