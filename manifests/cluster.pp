# @summary A Galera cluster, declared on the orchestrator's host.
#
# Members join it with `cluster => 'TITLE'` in `galera::member` or `galera::host`. The plan of the cluster comes from
# the module path of the environment in which this manifest is compiled.
#
# @param ensure
#   `stopped` drains and stops all members, and keeps them stopped until this is `present` again. `absent` removes the
#   declaration, and the members stay as they are.
# @param cluster_size
#   The number of members, including the leader. You can increase and decrease it. To remove a member, declare it with
#   `ensure => absent`.
# @param adopt
#   Whether the cluster exists already: formed by hand, or known only to an orchestrator that was lost. No member
#   starts a new cluster then. It can stay `true`.
# @param sst_secret_version
#   Change this number to renew the secret of the account for state transfers (`wsrep_sst_method => mariabackup`).
#   Each member uses the new secret after its next run, without a restart; the old one is valid until all members have
#   the new one.
# @param replication_tls
#   Whether members use TLS with each other. The members of a cluster without it restart twice in turn to get it.
#   `false` takes effect at the next start of each member; restarted members and the others can still communicate.
# @param own_keys
#   Whether members recognize each other by keys of this cluster, instead of their Puppet certificates. Only `false` keeps
#   the latter. After a change the members restart in turn.
# @param key_version
#   Change this number to replace the cluster's own keys. The members restart in turn.
# @param allow_read_only
#   Whether a maintenance, a restart or a reboot may stop a member while all others have `read_only`. By default it is
#   refused, or waits. Set this if your proxy or your `drain_command` moves the writer.
# @param restart_seconds
#   For how long you expect a member to be away when its server restarts; 120 by default. The status and the preview of
#   a restart warn if the gcache does not last that long.
# @param reboot_seconds
#   The same for a reboot, and for a maintenance without an end; 600 by default.
# @param wait_for_all_members
#   Whether a recovery waits for every member. By default the cluster starts without one that cannot have newer data.
#   Set this if operators may start a cut-off site by hand, since the other members cannot know that.
# @param window
#   When members may begin a restart or a reboot that no operator has ordered, as a `Galera::Window`: `hours`, and
#   optionally `days` and a `time_zone`, or an array of such hashes. Recoveries and repairs never wait. By default any time.
# @param accept
#   Checks whose findings you accept (docs/checks.md). Each is a hash with a `code`, and optionally the one `member` or
#   `table` for which you accept it. They raise no alert and do not affect the health; the status counts them.
# @param plan
#   The plan of the cluster: `galera::cluster`, or your own plan that inherits from it.
# @param parameters
#   Values for other public variables of the plan.
#
# @example A cluster of five
#   galera::cluster { 'cluster_1':
#     cluster_size => 5,
#   }
define galera::cluster (
  Enum['present', 'stopped', 'absent']       $ensure               = 'present',
  Integer[1]                                 $cluster_size         = 3,
  Optional[Boolean]                          $adopt                = undef,
  Optional[Integer[1]]                       $sst_secret_version   = undef,
  Optional[Boolean]                          $replication_tls      = undef,
  Pattern[/\A[a-z]\w*(::[a-z]\w*)*\z/]       $plan                 = 'galera::cluster',
  Hash[Pattern[/\A[a-z_]\w*\z/], Any, 0, 64] $parameters           = {},
  Optional[Boolean]                          $allow_read_only      = undef,
  Optional[Integer[0]]                       $restart_seconds      = undef,
  Optional[Integer[0]]                       $reboot_seconds       = undef,
  Array[Hash, 0, 200]                        $accept               = [],
  Optional[Boolean]                          $own_keys             = undef,
  Optional[Integer[1]]                       $key_version          = undef,
  Optional[Boolean]                          $wait_for_all_members = undef,
  Optional[Variant[Hash, Array, String]]     $window               = undef,
) {
  galera::check_accepted($accept)
  $accept.filter |$one| { $one['member'] =~ Pattern[/\A[^.]+\z/] and $trusted['certname'] =~ Pattern[/\./] }.each |$one| {
    warning("Galera::Cluster[${title}]: 'accept' needs a member's whole certname, such as ${one['member']}.${trusted['domain']}")
  }
  if $key_version and $own_keys == false {
    warning("Galera::Cluster[${title}]: key_version has no effect with own_keys => false")
  }
  if $own_keys and $replication_tls == false {
    warning("Galera::Cluster[${title}]: own_keys has no effect with replication_tls => false")
  }

  $of_tables = ['accounts_differ', 'comparison_failed', 'primary_keys', 'unreplicated_tables']
  $accept.filter |$one| { $one['table'] }.each |$one| {
    unless $one['code'] in $of_tables and '.' in $one['table'] {
      fail("Galera::Cluster[${title}]: 'accept' takes a table as schema.table, and only for ${of_tables.join(', ')}")
    }
  }

  # What is not given is left to the plan's own defaults.
  $given = {
    'cluster_size'         => $cluster_size,
    'adopt'                => $adopt,
    'sst_secret_version'   => $sst_secret_version,
    'replication_tls'      => $replication_tls,
    'own_keys'             => $own_keys,
    'key_version'          => $key_version,
    'allow_read_only'      => $allow_read_only,
    'restart_seconds'      => $restart_seconds,
    'reboot_seconds'       => $reboot_seconds,
    'wait_for_all_members' => $wait_for_all_members,
    'window'               => galera::checked_window($window),
    'accepted_checks'      => $accept ? { [] => undef, default => $accept },
    'planned_stop'         => $ensure ? { 'stopped' => true, default => undef },
  }.filter |$_, $value| { $value != undef }

  # An heir may have a parameter of its own with the name of one that the plan does not offer.
  $offered   = ['cluster_size', 'adopt', 'sst_secret_version', 'replication_tls']
  $qualified = $given.map |$key, $value| {
    if $plan == 'galera::cluster' or $key in $offered { [$key, $value] } else { ["galera::${key}", $value] }
  }

  $declared = $ensure ? { 'absent' => 'absent', default => 'present' }

  galera::orchestrating_process { $title:
    ensure     => $declared,
    plan       => $plan,
    parameters => $parameters + Hash($qualified),
    process    => "Galera::Cluster[${title}]",
  }
}
