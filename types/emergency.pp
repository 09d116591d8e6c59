# @summary What `puppet galera emergency_start` and `emergency_join` have left on a member
#
# `line`: the serial number of the last line that the member printed. `void_lines`: for each certname, the serial number
# up to which this member refuses its lines. `order`: the id of the `Galera::Order` that an operator has overridden.
# `replacing`: the `started_by` of the cluster that the member was still joining when the command ended.
#
# @api private
type Galera::Emergency = Struct[{
  line       => Optional[Integer[1]],
  void_lines => Optional[Hash[String[1], Integer[1]]],
  start      => Optional[Galera::Emergency_start],
  order      => Optional[String[1]],
  replacing  => Optional[String],
}]
