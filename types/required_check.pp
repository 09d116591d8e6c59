# @summary The code of a check that no site can accept, because the status would be false without it
#
# @api private
type Galera::Required_check = Enum[
  'accounts_lost', 'all_silent', 'blocked', 'cluster_down', 'declaration_refused', 'flow_control', 'health_unknown',
  'maintenance', 'majority_outvoted', 'member_awaited', 'member_busy', 'member_down', 'member_needs_agent', 'member_silent', 'member_starting',
  'member_stopped_by_hand', 'member_waiting', 'members_apart', 'members_missing', 'other', 'own_rows', 'paused',
  'plan_failed', 'planned_stop', 'start_failing', 'transfer_failing', 'two_primaries', 'watcher_denied', 'work_stalled',
]
