# @summary What a cluster allows its members, given their announcements
#
# By certname: what each has `announced`; the `obstacles` to a planned stop of its server; the ids of its requests for a
# reboot that an operator has `cancelled`. `trial`: the one member that may try changed settings on its running server.
#
# @api private
type Galera::Clearance = Struct[{
  announced => Hash[String, Galera::Announcement],
  obstacles => Hash[String, Galera::Obstacle],
  cancelled => Hash[String, Array[String]],
  trial     => Optional[String],
}]
