# @summary How much of the cluster's data a member has that was down when the cluster was started
#
# `seqno`: the position of that start; -1 if unknown. `invocation`: the systemd invocation of the member's server
# before it, if known. A server that kept running during the start may have written rows after it.
#
# @api private
type Galera::Shared = Struct[{
  seqno      => Integer[-1],
  invocation => Optional[String],
}]
