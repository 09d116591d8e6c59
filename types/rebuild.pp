# @summary A cluster asks a member to replace its data by a full state transfer
#
# `id`: the member reports it once its data is cleared for that. `from`: the only donor. `discard`: an operator has
# agreed that the old data is not kept.
#
# @api private
type Galera::Rebuild = Struct[{
  id                => String[1],
  Optional[from]    => Optional[String[1]],
  Optional[discard] => Optional[Boolean],
}]
