# @summary What a `galera::rolling_service` reports to its group, in each agent run and after a restart
#
# `away` says why the service does not count as available: it is not running, it has not passed its health check since
# its restart, or it has failed the check before its restart. `pending` means that a change waits for a restart. With
# `asks`, the node wants a turn, and with `ordered` only for an operator's restart. `waits` says whether the agent run
# `run` still waits for that turn; reports that 0.8.0 has stored lack it.
#
# `failed` names the command, `before_restart` or `after_restart`, at which the node's last turn has stopped.
#
# @api private
type Galera::Rolling::Report = Struct[{
  run     => String,
  away    => Optional[Enum['down', 'restarted', 'unhealthy']],
  failed  => Optional[Enum['before', 'after']],
  pending => Boolean,
  asks    => Boolean,
  waits   => Optional[Boolean],
  ordered => Optional[Boolean],
}]
