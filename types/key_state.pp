# @summary What a member reports about its keys: the data of `galera_certificate`
#
# The plan adds `holders`: the nodes that were sent the newest authority of this keyring, as far as the member knows.
type Galera::Key_state = Struct[{
  keyring          => Optional[Galera::Keyring],
  loaded           => Boolean,
  stale_invocation => Optional[String],
  entropy          => Sensitive[String],
  holders          => Optional[Array[String]],
}]
