# @summary The authorities by which the members of a cluster recognize each other
#
# An authority is Puppet's CA, or a secret from which each member derives the same CA. Members have certificates of the
# `current` one. During a change they also trust the `next` or the `previous` one. `origin` identifies the keyring for
# its whole life, `revision` counts its changes, and `version` is the `key_version` for which it was last changed.
# `open_rsync`: a server may still run as an earlier release started it, and has no password for a joiner's rsync.
#
# @api private
type Galera::Keyring = Struct[{
  origin   => String[1],
  revision => Integer[1],
  version  => Integer[1],
  current  => Variant[Sensitive[String], Enum['puppet']],
  next     => Optional[Variant[Sensitive[String], Enum['puppet']]],
  previous => Optional[Variant[Sensitive[String], Enum['puppet']]],

  open_rsync => Optional[Boolean],
}]
