# @summary What a `galera::rolling_service` reports to its group, in each agent run and after a restart
#
# `away` says why the service does not count as available: it is not running, it has not passed its health check since
# its restart, or it has failed the check before its restart. `pending` means that a change waits for a restart. With
# `asks`, the agent run `run` waits for a turn.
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
}]
