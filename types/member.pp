# @summary A member of a cluster as the others know it
#
# `address`: a Galera::Address, or an address that an earlier release accepted.
#
# @api private
type Galera::Member = Struct[{
  certname             => String[1],
  address              => String[1],
  Optional[arbitrator] => Boolean,
}]
