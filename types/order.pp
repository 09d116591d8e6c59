# @summary Planned work that a cluster asks of one member
#
# `id` is unique in the life of the cluster; the member reports it when it has done the `task`. With `maintenance` and
# `stop` its server stays stopped for as long as the order stands. `members`: the member stops a Primary server only
# while its component has so many members.
#
# @api private
type Galera::Order = Struct[{
  id      => String[1],
  task    => Enum['maintenance', 'stop', 'restart', 'reboot'],
  members => Integer[1],
}]
