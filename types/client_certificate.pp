# @summary What a member reports about its certificate for clients
#
# `expires`, `renew_from`: of the first certificate to expire in the chain in use, if there is one, in seconds since 1970.
# `refusal`: why the site's present files are not used.
#
# @api private
type Galera::Client_certificate = Struct[{
  expires    => Optional[Integer],
  renew_from => Optional[Integer],
  refusal    => Optional[String],
}]
