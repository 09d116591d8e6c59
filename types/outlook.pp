# @summary The state of the other members of a cluster: who was Primary when it last reported, and what they wait for
#
# `welcome`: members, by certname, that may join, in the agent run with this id. `history`: the state UUID of the
# cluster.
# `beginning`: the data with which that state UUID began; members that still have exactly this data get only the later
# writes.
# `cluster_name`: `wsrep_cluster_name` of the running members, if known; an adopted cluster keeps its name.
# `void_lines`: see `Galera::Emergency`. `emergency_starts`: the positions of those that were taken over, by id.
# `given_up`: members, by certname, whose data with that state UUID may be replaced.
# `shared`: members, by certname, that were down when the cluster was started.
# `full_reports`: always true. Without it, a member before 0.9.0 omits its emergency starts and components from its
# reports, and a recovery would still trust them.
# `orders`: planned work, by certname. `restore` and, by task, the other `jobs`: what operators have asked for.
# `rebuilds`: members, by certname, that are to replace their data. `disputed`: those that wait for an operator after a vote.
# `releases`: the release of MariaDB that each member last reported.
# `keys`: the cluster's keyring. Without one, it uses the certificates of `puppet`, has `requested` the members' key
# states to create one, or is `undecided` before its first start.
# `key_holders`: the nodes that were sent the keyring's newest authority.
# `entropy_request`: when this number changes, members report their keys with new entropy.
# `sst_default`: the method of state transfers for the members that leave it to the cluster.
# `sst_tls`: the members encrypt transfers by rsync. `tls_restarts`: those that are to restart on the way to TLS.
# `local_writes`: whether members take writes to tables that do not replicate.
# `without_accounts`: the members that should not be donors, whatever their fault.
#
# @api private
type Galera::Outlook = Struct[{
  primaries              => Array[String[1]],
  Optional[welcome]      => Hash[String[1], String],
  Optional[history]      => Optional[String[1]],
  Optional[beginning]    => Optional[String[1]],
  Optional[cluster_name] => Optional[String[1]],
  Optional[given_up]     => Hash[String[1], String[1]],
  Optional[shared]       => Hash[String[1], Galera::Shared],
  Optional[full_reports] => Boolean,
  Optional[orders]       => Hash[String[1], Galera::Order],
  Optional[jobs]         => Hash[String[1], Galera::Job],
  Optional[clearance]    => Galera::Clearance,
  Optional[restore]      => Galera::Job,
  Optional[rebuilds]     => Hash[String[1], Galera::Rebuild],
  Optional[disputed]     => Array[String[1]],
  Optional[releases]     => Hash[String[1], String],
  Optional[pause]        => Galera::Pause,
  Optional[keys]         => Variant[Galera::Keyring, Enum['puppet', 'requested', 'undecided']],
  obstacle               => Optional[Struct[{
    for  => String[1],
    risk => String[1],
    next => String[1],
  }]],

  Optional[key_holders]      => Array[String],
  Optional[entropy_request]  => Integer[1],
  Optional[local_writes]     => Enum['allowed', 'refused'],
  Optional[sst_default]      => Galera::Sst_method,
  Optional[sst_tls]          => Boolean,
  Optional[tls_restarts]     => Array[String],
  Optional[without_accounts] => Array[String],
  Optional[void_lines]       => Hash[String[1], Integer[1]],
  Optional[emergency_starts] => Hash[String[1], Integer[-1]],
}]
