# @summary The database account for state transfers, with its secret encrypted for the members
#
# @api private
type Galera::Sst_account = Struct[{
  account => String[1],
  sealed  => String[1],
}]
