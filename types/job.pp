# @summary Long work that an operator has asked of some members: a backup, a comparison, or a restore or its preview
#
# `members` run it. `options` is JSON for the job; plans do not read it. `swap`: all members of a restore have prepared
# the data and stopped, and may now replace their own.
#
# @api private
type Galera::Job = Struct[{
  id             => String[1],
  members        => Array[String[1]],
  options        => String[1],
  Optional[swap] => Optional[Boolean],
}]
