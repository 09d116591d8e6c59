# @summary An operator has paused the cluster's automation. `text` says who, until when and why
#
# @api private
type Galera::Pause = Struct[{ id => String[1], text => String[1] }]
