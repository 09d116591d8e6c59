# @summary Why a `galera::rolling_group` gives no turn to an agent run
#
# `cancelled`: the node has asked only for an operator's restart. `too_late`: it has not accepted an offer in time.
#
# @api private
type Galera::Rolling::Refusal = Enum[
  'store_lost', 'paused', 'group_full', 'cancelled', 'others_away', 'window_closed', 'too_late',
]
