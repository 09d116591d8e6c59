# @summary The right to bootstrap a cluster once, on one boot of one member
#
# `nonce`: the agent run for which it is, or will be, armed. `silent`: addresses that must not answer, in addition to
# those of the members. `new_history`: the cluster starts with a new state UUID.
#
# @api private
type Galera::Grant = Struct[{
  grant                 => String[1],
  boot_id               => String[1],
  Optional[nonce]       => String[1],
  Optional[silent]      => Array[String[1]],
  Optional[new_history] => Boolean,
}]
