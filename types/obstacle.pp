# @summary Why a member must not stop its server now, and what to do. `deferred`: it could, but the site wants it to wait
#
# @api private
type Galera::Obstacle = Struct[{ reason => String, next => String, deferred => Optional[Boolean] }]
