# @summary What a member reports about its keys: the data of `galera_certificate`
#
# The member's plan adds `entropy_request`: that of the `Galera::Outlook` when the `entropy` was made, or else 0.
#
# @api private
type Galera::Key_state = Struct[{
  keyring          => Optional[Galera::Keyring],
  loaded           => Boolean,
  stale_invocation => Optional[String],
  entropy          => Sensitive[String],
  entropy_request  => Optional[Integer[0]],
  holders          => Optional[Array[String]],
}]
