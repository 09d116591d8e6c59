# @summary A Primary component that a member's database server was in
#
# `from`: the seqno at which the component was formed. `to`: the highest seqno that is known to belong to it.
# `members`: the node names of its servers, sorted. `since`: the seqno from which this server had been Primary without a
# break.
#
# @api private
type Galera::Component = Struct[{
  state_uuid => String,
  from       => Integer,
  to         => Integer,
  since      => Integer,
  members    => Array[String],
}]
