# @summary Work for which the cluster chooses among its members (docs/duties.md)
#
# @api private
type Galera::Duty = Enum['writer', 'readers', 'donor', 'backup']
