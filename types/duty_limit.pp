# @summary That a member is the `last` choice for a duty, or `no` choice, and the code of the fault that causes it
#
# @api private
type Galera::Duty_limit = Struct[{ level => Enum['last', 'no'], code => String }]
