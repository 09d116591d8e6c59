# @summary How the members of a cluster communicate: without encryption, with TLS, or with both during a change from
#   one to the other
#
# @api private
type Galera::Replication = Enum['plain', 'both', 'tls']
