# @summary How far a member is with a `Galera::Job`
#
# `interrupted`: the job has died, for example in a power cut. `swapped` follows `done` in a restore.
#
# @api private
type Galera::Job_state = Struct[{
  id    => String[1],
  state => Enum['running', 'interrupted', 'done', 'failed', 'cancelled', 'swapped'],
}]
