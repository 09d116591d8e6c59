# @summary What a member found when it checked its own database server
#
# `round`: the last round for which it was asked to stop its server. `gave_up`: the server does not run, or was not
# Primary in several checks in a row.
# `armed`: the grant that it may be using. `spent`: the last grant that it used, with the result. `run`: the id of the
# agent run.
# `incarnation`: the id of this installation; `data_incarnation`: that of the installation that was last Synced with
# this data, if known.
# `replication`: how its running server communicates with the others; `cluster_name`: the `wsrep_cluster_name` of that
# server.
# `beginning`: the data with which the cluster began that was started there, if that was an unchanged snapshot.
# `emergency`: what operators have done there without the orchestrator, and the void lines of its outlook.
# `started_by`: the agent run in which its present cluster was last started again.
# `companions`: Galera's names of the members of its last primary component, its own first.
# `own_seqno`: the position up to which its rows did not come from the other members; -1 after a full state transfer.
# `invocation`: the systemd invocation of its server. `shared`: what the cluster has sent it about a start that it missed.
# `has_own_rows`: whether the others may lack some of its rows. `needs_transfer`, `forced`, `restored`, `zero_seqno`,
# `components`, `departures`, `kept_copies`, `verdict`, `rebuilt`, `release`, `needs_upgrade`, `protocol_refused`,
# `restore`, `recovery_error`, `view_record`: see `galera_observe`.
# `cannot_start`: its last bootstrap has failed, or its last start could not check the fence.
# `unkept`: why its data could not be kept aside at the last attempt to replace it, and for which `Galera::Rebuild`.
# `sst_methods`: the `wsrep_sst_method` of its `running` server, and the one for its `next` start.
# `sst_default`: the cluster's choice of that method, as the member's option file records it.
# `sst_tls`: its option file has encryption of transfers `on`, it is `ready` for that, or it is `lacking` stunnel.
# A member that is not to encrypt leaves it out.
# `accounts_lost`, `local_writes`, `restart_refusal`: see `galera_observe`.
# `avoided_donors`: the `without_accounts` of its outlook.
# `order`: the id of the `Galera::Order` that it has done.
# `unreachable`: the members, by certname, that it could not reach lately, while its server waits to merge with them.
#
# @api private
type Galera::Report = Struct[{
  round                      => Optional[Integer],
  boot_id                    => String[1],
  Optional[run]              => Optional[String],
  Optional[incarnation]      => Optional[String],
  Optional[data_incarnation] => Optional[String],
  running                    => Boolean,
  gave_up                    => Optional[Boolean],
  held                       => Boolean,
  cluster_status             => Optional[String],
  local_state                => Optional[String],
  cluster_size               => Optional[Integer],
  state_uuid                 => Optional[String],
  seqno                      => Optional[Integer],
  user_data                  => Boolean,
  snapshot                   => Optional[String],
  safe_to_bootstrap          => Optional[Boolean],
  transfer_interrupted       => Optional[Boolean],
  armed                      => Optional[String],
  spent                      => Optional[String],
  Optional[replication]      => Optional[Galera::Replication],
  Optional[cluster_name]     => Optional[String],
  Optional[beginning]        => Optional[String[1]],
  Optional[started_by]       => Optional[String],
  Optional[companions]       => Optional[Array[String]],
  Optional[view_record]      => Optional[String],
  Optional[cannot_start]     => Optional[Boolean],
  Optional[unreachable]      => Optional[Array[String]],
  Optional[own_seqno]        => Optional[Integer],
  Optional[invocation]       => Optional[String],
  Optional[shared]           => Optional[Galera::Shared],
  Optional[emergency]        => Optional[Galera::Emergency],
  Optional[has_own_rows]     => Optional[Boolean],
  Optional[needs_transfer]   => Optional[Boolean],
  Optional[forced]           => Optional[Boolean],
  Optional[restored]         => Optional[Boolean],
  Optional[zero_seqno]       => Optional[Integer],
  Optional[components]       => Optional[Array[Galera::Component]],
  Optional[departures]       => Optional[Array[Integer]],
  Optional[kept_copies]      => Optional[Array[String]],
  Optional[verdict]          => Optional[String],
  Optional[rebuilt]          => Optional[String],
  Optional[unkept]           => Optional[Struct[{ cause => String, rebuild => Optional[String] }]],
  Optional[release]          => Optional[String],
  Optional[needs_upgrade]    => Optional[Boolean],
  Optional[protocol_refused] => Optional[Boolean],
  Optional[recovery_error]   => Optional[String],
  Optional[sst_default]      => Optional[Galera::Sst_method],
  Optional[restart_refusal]  => Optional[String],
  Optional[sst_tls]          => Optional[Enum['on', 'ready', 'lacking']],
  Optional[sst_methods]      => Optional[Struct[{ running => String, next => String }]],
  Optional[accounts_lost]    => Optional[Boolean],
  Optional[avoided_donors]   => Optional[Array[String]],
  Optional[local_writes]     => Optional[Enum['allowed', 'refused', 'lapsed']],
  Optional[order]            => Optional[String],
  Optional[restore]          => Optional[Galera::Job_state],
}]
