# @summary A group of services that restart in turns, declared on the orchestrator's host.
#
# Its nodes declare `galera::rolling_service`. The service can be any: the group needs no MariaDB.
#
# @example One etcd server restarts at a time, and only at night
#   galera::rolling_group { 'etcd':
#     window => { 'hours' => '01:00-04:00', 'time_zone' => 'Europe/Berlin' },
#   }
#
# @param ensure
#   `absent` removes the group. Let its nodes leave first: without the group they can neither restart nor leave.
# @param at_once
#   A node gets a turn only while fewer than this number of other nodes are away.
# @param pause_between
#   How long the next turn waits after a node is healthy again, in seconds or with a unit: at most an hour. Give the
#   nodes a `wait` that covers it, if one agent run must finish the change.
# @param window
#   The times at which turns may begin, as for `galera::cluster`. Default: at any time.
define galera::rolling_group (
  Enum['present', 'absent']         $ensure        = 'present',
  Integer[1]                        $at_once       = 1,
  Variant[Integer[0, 3600], String] $pause_between = 0,
  Optional[Variant[Hash, Array]]    $window        = undef,
) {
  galera::orchestrating_process { $title:
    ensure     => $ensure,
    plan       => 'galera::rolling::group',
    parameters => {
      'at_once'       => $at_once,
      'pause_between' => galera::checked('wait', 'pause_between'),
      'window'        => galera::checked_window($window),
    },
    process    => "Galera::Rolling_group[${title}]",
  }
}
