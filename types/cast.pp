# @summary A role in a cluster (0 is the leader, all others are followers) and the size of the cluster
#
# @api private
type Galera::Cast = Tuple[Integer[0], Integer[1]]
