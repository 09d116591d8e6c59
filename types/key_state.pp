# @summary What a member reports about its keys: the data of `galera_certificate`
type Galera::Key_state = Struct[{
  keyring          => Optional[Galera::Keyring],
  loaded           => Boolean,
  stale_invocation => Optional[String],
  entropy          => Sensitive[String],
  holders          => Optional[Array[String]],
}]
