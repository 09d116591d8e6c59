# @summary What a member reports about state transfers: the account that its scripts use, and who can read its secret
#
# `certificate`: its own, for which secrets are encrypted. `accepted`: whether its database server accepts the
# account, if known. `synced`: whether it is Synced.
#
# @api private
type Galera::Sst_state = Struct[{
  certificate => String[1],
  account     => Optional[String],
  accepted    => Optional[Boolean],
  synced      => Boolean,
}]
