# @summary The members of a cluster by role, with a version that only increases
#
# @api private
type Galera::Member_map = Struct[{
  version => Integer[1],
  size    => Integer[1],
  members => Hash[Integer[0], Galera::Member],
}]
