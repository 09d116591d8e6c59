# @summary An operator's decision about a cluster: who decided, about which member, and what all members had reported
#
# @api private
type Galera::Decision = Struct[{
  decision => Enum['exclude', 'forget', 'bootstrap'],
  member   => String[1],
  by       => String[1],
  round    => Integer[0],
  known    => Hash[String, String],
}]
