# @summary The answer of a `galera::rolling_group` to a node that has asked for a turn in the agent run `run`
#
# Without a `refusal`, the node may restart in that run. `away` has up to ten nodes that are not available.
#
# @api private
type Galera::Rolling::Answer = Struct[{
  run     => String,
  refusal => Optional[Galera::Rolling::Refusal],
  away    => Array[String],
}]
