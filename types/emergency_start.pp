# @summary An emergency start of a cluster that the orchestrator has not taken over yet
#
# `id`: what the running members report as `started_by`. `number` is higher for a later start.
# `present`: the members, by certname, that had no rows of their own. `absent`: the other members that were known.
# `seqno`: the position beyond which any node that is not present has rows of its own; -1 if all its rows may differ.
#
# @api private
type Galera::Emergency_start = Struct[{
  id      => String[1],
  number  => Integer[1],
  seqno   => Integer[-1],
  present => Array[String[1]],
  absent  => Array[String[1]],
}]
