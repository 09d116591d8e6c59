# @summary What a member's cluster must know to schedule planned work
#
# Of its running server: it is `read_only`; it is `weightless`, with `pc.weight = 0`; it `refuses_clients`; it runs the
# scheduled `events`. `reboots`: the ids of the catalog's requests for a reboot, and their causes. `delayed`: it needs a
# restart or a reboot that the cluster does not allow; with `only_reboot` it is no restart. `repair`: a restart must not
# wait for the window. `trial`: the id of a change of settings that it wants to try.
# `reverted`: a change that it has taken back, with a digest of each setting.
# `duties`: those that its watcher finds it unfit for. `writer`: it is the writer, and needs a restart or a reboot.
# `upgrades`: its next restart upgrades MariaDB. `segment`: its `gmcast.segment`. Fields that do not apply are left out.
#
# @api private
type Galera::Announcement = Struct[{
  read_only       => Optional[Boolean],
  weightless      => Optional[Boolean],
  refuses_clients => Optional[Boolean],
  duties          => Optional[Hash[Galera::Duty, Galera::Duty_limit]],
  writer          => Optional[Boolean],
  upgrades        => Optional[Boolean],
  segment         => Optional[Integer],
  events          => Optional[Array[String]],
  reboots         => Optional[Hash[String, String]],
  delayed         => Optional[Boolean],
  only_reboot     => Optional[Boolean],
  repair          => Optional[Boolean],
  trial           => Optional[String],
  certificate     => Optional[Galera::Client_certificate],
  reverted        => Optional[Struct[{ digests => Array[String], reason => String }]],
}]
