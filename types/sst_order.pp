# @summary A request to a Synced member to create an account with that name and version of the secret, encrypted for
#   the holders of these certificates
#
# @api private
type Galera::Sst_order = Struct[{
  account => String[1],
  version => Integer[1],
  readers => Array[String[1], 1],
}]
