# @summary The certificate that a member presents to database clients
#
# `certificate` and `key` are the paths of PEM files on the member; intermediate certificates follow the server's own.
# The certificate must be valid for all `names`: the host names or addresses to which clients connect, such as the proxy's.
type Galera::Client_tls = Struct[{
  certificate => String[1],
  key         => String[1],
  names       => Array[String[1], 1],
}]
