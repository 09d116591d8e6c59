# Mistakes that the plans of this module once had, or were about to have. `plan-simulator --explore --mutants` makes each of
# them again and has to find it; mutants.h says what the fields mean. Each world is the smallest in which the mistake shows.

- mistake: members are not asked to hold
  world: members=2 outages=1 rows=0 formed=1 runs=1 surprises=0
  file: plans/cluster/outage.plan
  text: "$round -> * not_asked().map |$_, $node| { $node.host.round }"
  instead: "'nobody is asked' -> drain"

- mistake: who joins while the members hold is not asked to hold
  world: members=2 outages=1 disks=1 rows=0 formed=1 runs=1 surprises=0
  file: plans/cluster/outage.plan
  text: "$node.asked != $round"
  instead: "$node.asked == undef and $round == 1"

- mistake: not the newest data is chosen
  world: members=2 outages=1 rows=1 formed=1 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "candidates().map |$_, $node| { position_of($node.report) }.max"
  instead: "candidates().map |$_, $node| { position_of($node.report) }.min"

- mistake: a member whose data is gone is not waited for
  world: members=2 outages=1 disks=1 rows=1 formed=1 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "} elsif !without_position().empty {"
  instead: "} elsif false {"

- mistake: members that never joined here are not waited for
  world: members=2 outages=1 rows=1 formed=2 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "if unregistered() > 0 {"
  instead: "if false {"

- mistake: a cluster that was not formed here is held only when all of its members have data
  world: members=2 outages=1 disks=1 rows=0 formed=2 runs=1 surprises=0
  file: plans/cluster/outage.plan
  text: "(all_have_data() or (($adopt or $losses.heard > 0) and somebody_has_data()))"
  instead: "all_have_data()"

- mistake: whoever has no role when the cluster is started counts as one that was there
  world: members=2 outages=1 exclusions=1 rows=2 formed=1 runs=1 surprises=0
  file: plans/cluster/evidence.plan
  text: "[$name, $node + { unproven => true, missed => $missed }]"
  instead: "[$name, $node]"

- mistake: rows that only an excluded member has are kept when it comes back
  world: members=2 outages=1 exclusions=1 rows=2 formed=1 runs=1 surprises=0
  file: plans/host/membership.plan
  text: "$seen and has_own_rows($seen) and !other_primaries().empty"
  instead: "false"

- mistake: an excluded member is waited for if it was Primary with the others
  world: members=2 outages=0 exclusions=1 rows=0 formed=3 runs=1 surprises=0
  file: plans/cluster/evidence.plan
  text: "$view - $nodes.filter |$_, $node| { $node.left and $node.role == undef }.size"
  instead: "$view"

- mistake: an excluded member that joined the others by itself is taken for another cluster
  world: members=2 outages=0 exclusions=1 rows=0 formed=3 runs=2 surprises=0
  file: plans/cluster/operator.plan
  text: "and $excluded_at != $last_start.run and !was_with_members($report)"
  instead: "and $excluded_at != $last_start.run"

- mistake: what an excluded member has beyond the others is taken for theirs
  world: members=2 outages=1 exclusions=1 rows=1 formed=1 runs=1 surprises=0
  file: plans/cluster/operator.plan
  text: "excluded    => $last_start.run,"
  instead: "excluded    => undef,"

- mistake: the cluster is started while an excluded member may run
  world: members=2 outages=0 cuts=1 exclusions=1 rows=0 runs=3 surprises=0
  file: plans/cluster/members.plan
  text: "$node.role == undef and $node.host }"
  instead: "false }"

- mistake: a grant is used without asking whether other servers run
  world: members=2 outages=0 cuts=1 exclusions=1 rows=0 runs=3 surprises=0
  file: plans/host/starts.plan
  text: "peers       => addresses_of_others($map) + $grant.silent.lest || { [] },"
  instead: "peers       => [],"

- mistake: a first cluster is made though the orchestrator has forgotten whether there is one
  world: members=2 outages=0 losses=1 rows=0 runs=1 surprises=0
  file: plans/cluster/evidence.plan
  text: "memory_lost_at() > $losses.overcome"
  instead: "$was_born and memory_lost_at() > $losses.overcome"
  also:
    - file: plans/cluster/start_rule.plan
      text: "} elsif $losses.heard > 0 and (absent() > 0 or reported().size < members().size) {"
      instead: "} elsif false {"

- mistake: after a loss of the orchestrator's store one report is enough for a first cluster
  world: members=2 outages=0 losses=1 rows=0 runs=1 surprises=0
  file: plans/cluster/evidence.plan
  text: "memory_lost_at() == $losses.heard and unheard().empty and absent() <= 0"
  instead: "memory_lost_at() == $losses.heard and unheard().empty"
  also:
    - file: plans/cluster/start_rule.plan
      text: "} elsif $losses.heard > 0 and (absent() > 0 or reported().size < members().size) {"
      instead: "} elsif false {"

- mistake: a grant is never withdrawn
  world: members=2 outages=0 cuts=1 forgets=1 rows=0 formed=3 runs=1 surprises=0
  file: plans/cluster/grants.plan
  text: "_ <- state granted where $right and !grantee_may_start()"
  instead: "_ <- state granted where $right and !grantee_may_start() and false"

- mistake: a grant that was armed for a run that is over is not armed again
  world: members=2 outages=0 breaks=1 rows=0 runs=2 surprises=0
  file: plans/cluster/grants.plan
  text: "_ <- state granted, armed where grantee_may_start()"
  instead: "_ <- state granted where grantee_may_start()"

- mistake: a grant that was used, and whose cluster is gone, stays
  world: members=2 outages=0 cuts=1 rows=0 formed=3 runs=1 surprises=0
  file: plans/cluster/grants.plan
  text: "_ <- state armed where (spent() or is_forgotten()) and primaries().empty"
  instead: "_ <- state armed where is_forgotten() and primaries().empty"

- mistake: a grant whose member knows nothing of it any more stays
  world: members=2 outages=0 cuts=1 forgets=1 rows=0 formed=3 runs=1 surprises=0
  file: plans/cluster/grants.plan
  text: "_ <- state armed where (spent() or is_forgotten()) and primaries().empty"
  instead: "_ <- state armed where spent() and primaries().empty"

- mistake: a grant that was not used is not given back
  world: members=2 outages=0 cuts=1 rows=0 runs=3 surprises=0
  file: plans/host/starts.plan
  text: "outcome_of($result).grant -> $orchestrator.returned_grants"
  instead: "outcome_of($result).grant -> drain"

- mistake: a member that gave back its grant is not held again
  world: members=2 outages=0 cuts=1 rows=0 runs=3 surprises=0
  file: plans/host/starts.plan
  text: "if !$seen.state_uuid and !$seen.held {"
  instead: "if false {"
  also:
    - file: plans/leader.plan
      text: "and is_empty()\n"
      instead: "and false\n"

- mistake: a member that forgot its grant is not held again
  world: members=2 outages=0 cuts=1 forgets=1 rows=0 runs=1 surprises=0
  file: plans/leader.plan
  text: "and is_empty()\n"
  instead: "and false\n"

- mistake: a member that lost its state does not get its grant again
  world: members=2 outages=0 cuts=1 forgets=1 rows=0 runs=1 surprises=0
  file: plans/cluster/roles.plan
  text: "$right.grant -> $value.grant"
  instead: "$right.grant -> drain"

- mistake: the leader does not join a cluster that lives
  world: members=2 outages=1 rows=1 formed=1 runs=1 surprises=0
  file: plans/host/starts.plan
  text: "or (is_leader() and ($seen.dig('state_uuid') or $the_outlook.history or !other_primaries().empty))"
  instead: "or false"

- mistake: a server that does not find the others never gives up
  world: members=2 outages=0 cuts=1 disks=1 rows=0 formed=1 runs=1 surprises=0
  file: plans/host/looks.plan
  text: "!$data.running or (!$data.busy and $data.without_primary >= patience($data)),"
  instead: "!$data.running,"

- mistake: interrupted DDL is taken for an interrupted transfer
  world: members=2 outages=0 ddls=1 rows=0 formed=1 runs=1 surprises=0
  file: plans/cluster/evidence.plan
  text: "$report.transfer_interrupted == true"
  instead: "$report.transfer_interrupted == true or $report.needs_transfer"

- mistake: a member that died during DDL starts the cluster although another one has the same position
  world: members=2 outages=0 ddls=1 rows=0 formed=1 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "best_of(if able("
  instead: "(if able("

- mistake: a member that was made Primary by hand joins incrementally
  world: members=3 outages=0 splits=1 rows=0 formed=1 runs=1 surprises=0
  file: plans/cluster/divergence.plan
  text: "$node.report.forced and somebody_is_synced()"
  instead: "false"

- mistake: an operator's choice is refused until all members have reported
  world: members=2 outages=0 restores=1 rows=1 formed=1 runs=1 surprises=0
  file: plans/cluster/operator.plan
  text: "$waits = $was_born and running_refusal()"
  instead: "$waits = false"

- mistake: a restored backup counts like any other data
  world: members=2 outages=0 restores=1 rows=1 formed=1 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "} elsif !restored_members().empty {"
  instead: "} elsif false {"

- mistake: a member whose state transfer was interrupted may not join again
  world: members=2 outages=0 kills=2 transfers=1 rows=0 formed=1 runs=1 surprises=0
  file: plans/cluster/outlook.plan
  text: "interrupted($node.report) or without_data($node.report)"
  instead: "without_data($node.report) and !interrupted($node.report)"

- mistake: a member in maintenance joins
  world: members=2 outages=0 maintenances=1 rows=0 formed=1 runs=1 surprises=0
  file: plans/cluster/outlook.plan
  text: "$outside and !stays_out($node) and"
  instead: "$outside and"
  also:
    - file: plans/host/starts.plan
      text: "$attempt.fault_in != $done.run and !stays_out()"
      instead: "$attempt.fault_in != $done.run"

- mistake: a member in maintenance bootstraps the cluster
  world: members=2 outages=1 maintenances=1 rows=0 formed=1 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "with_newest_data() - in_maintenance().keys"
  instead: "with_newest_data()"

- mistake: a member stops for its maintenance although another one has failed since the order
  world: members=2 outages=0 kills=1 maintenances=1 rows=0 formed=1 runs=1 surprises=0
  file: plans/host/orders.plan
  text: "if stays_out() { own_order().members }"
  instead: "if stays_out() { 1 }"

- mistake: a planned stop is taken for an outage
  world: members=2 outages=0 stops=1 rows=0 formed=1 runs=1 surprises=0
  file: plans/cluster/outage.plan
  text: "where primaries().empty and !$full_stop"
  instead: "where primaries().empty"
  also:
    - file: plans/cluster/start_rule.plan
      text: " or $choice or $full_stop"
      instead: " or $choice"
    - file: plans/cluster/grants.plan
      text: " and !($full_stop and $was_born)"
      instead: ""

- mistake: a member keeps its turn after a reboot
  world: members=2 outages=0 restarts=1 rows=0 formed=1 runs=1 surprises=0
  file: plans/host/restarts.plan
  text: "$number <- turn where !$acting and $seen and !needs_turn()"
  instead: "$number <- turn where !$acting and $seen and stays_out()"

- mistake: a member waits for a quorum before its maintenance although the whole cluster is being stopped
  world: members=2 outages=0 maintenances=1 stops=1 rows=0 formed=1 runs=1 surprises=0
  file: plans/cluster/orders.plan
  text: "if $full_stop { 1 } else { smallest_rest() + 1 }"
  instead: "smallest_rest() + 1"

- mistake: a member that has lost its state stays drained
  world: members=2 outages=0 losses=1 maintenances=1 rows=0 formed=1 runs=1 surprises=0
  file: plans/host/drains.plan
  text: "when $here.drained"
  instead: "when $here.drained and !$installed"

- mistake: a member starts the cluster with a line that the orchestrator has made void
  world: members=2 outages=0 rows=0 formed=3 lines=1 emergencies=1 runs=1 surprises=0
  file: plans/emergency/start.plan
  text: "} elsif $void {"
  instead: "} elsif $void and false {"

- mistake: a member that has no line is no stated risk of an emergency start
  world: members=2 outages=0 rows=0 formed=3 lines=1 emergencies=1 runs=1 surprises=0
  file: plans/emergency/start.plan
  text: "[\"missing:${name}\", risk_of_absence($name)]"
  instead: "[\"missing:${name}\", if $name == $host { risk_of_absence($name) }]"

- mistake: each of two members with the same data may make the emergency start
  world: members=2 outages=0 rows=0 formed=3 lines=2 emergencies=2 runs=1 surprises=0
  file: plans/emergency/start.plan
  text: "} elsif starter().member != $host {"
  instead: "} elsif starter().seqno > $here.seqno {"

- mistake: the loser of a tied vote joins by itself
  world: members=2 outages=0 votes=1 rows=0 formed=1 runs=1 surprises=0
  file: plans/cluster/votes.plan
  text: "$verdict == 'tied' or ("
  instead: "false or ("

- mistake: a member without room for a copy joins without one
  world: members=2 outages=0 votes=1 rows=0 formed=1 runs=1 surprises=0
  file: plans/host/replacement.plan
  text: "elsif $replace_without_copy {"
  instead: "else {"

- mistake: every rebuild discards the old data
  world: members=2 outages=0 votes=1 rows=0 formed=1 runs=1 surprises=0
  file: plans/host/replacement.plan
  text: "if $rebuild.dig('discard') {"
  instead: "if $rebuild {"

- mistake: a member without room waits although an operator has given its data up
  world: members=2 outages=0 votes=1 rows=0 formed=1 runs=1 surprises=0
  file: plans/cluster/rebuilds.plan
  text: "discard => $request.discard"
  instead: "discard => false"

- mistake: a member swaps its data before the others have stopped
  world: members=2 outages=0 swaps=1 rows=0 formed=1 runs=3 surprises=0
  file: plans/cluster/restores.plan
  text: "and members().all |$name, $node| { has_fulfilled($name, $node.report) }"
  instead: "and members().any |$name, $node| { has_fulfilled($name, $node.report) }"

- mistake: a restore starts the cluster on a member that could not swap
  world: members=2 outages=0 swaps=1 rows=0 formed=1 runs=3 surprises=0
  file: plans/cluster/restores.plan
  text: "{ member => first_of($swapped), informed => true }"
  instead: "{ member => first_of(restorers()), informed => true }"

- mistake: a restore can be cancelled while the members swap
  world: members=2 outages=0 swaps=1 rows=0 formed=1 runs=3 surprises=0
  file: plans/cluster/restores.plan
  text: "    if is_swapping() {"
  instead: "    if is_swapping() and false {"

- mistake: a restore waits for ever for a member whose job has failed
  world: members=2 outages=0 swaps=1 rows=0 formed=1 runs=1 surprises=0
  file: plans/cluster/restores.plan
  text: "$others.empty or (!is_swapping() and $others.size < restorers().size)"
  instead: "$others.empty"

- mistake: a member that cannot start gets the grant again and again
  world: members=2 outages=0 fences=1 rows=0 formed=3 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "!$node.report.cannot_start"
  instead: "$node.report"

- mistake: any majority may start without the absent member
  world: members=3 outages=0 absences=1 rows=0 formed=4 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "{ proves_last_component($name, $present) }"
  instead: "{ $name }"

- mistake: a minority may start without the absent members
  world: members=3 outages=0 absences=1 rows=0 formed=8 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "$group.size * 2 > members().size"
  instead: "true"

- mistake: a component counts as the last although one of its servers is absent
  world: members=3 outages=0 absences=1 rows=0 formed=5 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "$inside.size == $report.companions.size"
  instead: "true"

- mistake: copies of the view from clean stops prove the last component
  world: members=3 outages=0 absences=1 rows=0 formed=6 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "$report.view_record == 'galera'"
  instead: "true"

- mistake: a component counts as the last although one of its servers names another
  world: members=3 outages=0 absences=1 rows=0 formed=7 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "$node.report.companions.sort == $report.companions.sort"
  instead: "true"

- mistake: a component counts as the last although a server outside it has newer data
  world: members=3 outages=0 absences=1 rows=0 formed=8 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "position_of($node.report) == $newest)"
  instead: "true)"

- mistake: a component counts as the last although the watcher last saw the absent member
  world: members=3 outages=0 absences=1 rows=0 formed=9 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "($recorded - $present.keys).empty"
  instead: "true"

- mistake: a component counts as the last without any record of a watcher
  world: members=3 outages=0 absences=1 rows=0 formed=10 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "$recorded and ($recorded"
  instead: "!$recorded or ($recorded"

- mistake: a member's view counts although the cluster has never seen it keep one
  world: members=3 outages=0 absences=1 rows=0 formed=11 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "$node.galera_witness and"
  instead: "true and"

- mistake: a copy of the view counts although later components may have followed
  world: members=3 outages=0 absences=1 rows=0 formed=12 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "and $node.report.view_record"
  instead: ""

- mistake: the view in data that was copied from another member counts
  world: members=3 outages=0 absences=1 rows=0 formed=13 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "and !$node.unproven and $node.report.view"
  instead: "and $node.report.view"

- mistake: a member that the cluster has started without has not missed a start
  world: members=3 outages=0 absences=1 rows=1 formed=14 runs=1 surprises=0
  file: plans/cluster/grants.plan
  text: "with_missed_start(skipped())"
  instead: "$nodes"

- mistake: the cluster goes on without a member that has reported a forced component
  world: members=3 outages=0 absences=1 rows=0 formed=15 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "!$node.report or has_ordinary"
  instead: "true or has_ordinary"

- mistake: the cluster goes on without a member that has reported a rival component
  world: members=3 outages=0 absences=1 rows=0 formed=16 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "reported_conflicts(reported()).empty"
  instead: "true"

- mistake: a member's view counts after it has printed a line for an emergency start
  world: members=3 outages=0 absences=1 rows=0 formed=17 runs=1 surprises=0
  file: plans/cluster/evidence.plan
  text: "$line != $void_lines[$name]"
  instead: "false"

- mistake: the last component is not proven again for the grant
  world: members=3 outages=0 absences=1 rows=0 formed=18 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "if !$absent.empty and can_do_without($absent)"
  instead: "if true"

- mistake: the cluster starts from servers that had not applied the last writes of the absent member (S35)
  world: members=3 outages=0 absences=1 rows=0 formed=19 runs=1 surprises=0
  file: plans/cluster/start_rule.plan
  text: "($recorded - $present.keys).empty"
  instead: "true"

- mistake: a member keeps its rows although the others have given its last seqno out again (S34)
  world: members=3 outages=0 absences=1 rows=0 formed=21 runs=1 surprises=0
  file: plans/cluster/divergence.plan
  text: "or reused_seqno($name, $own, $theirs) or reused_seqno($other, $theirs, $own)"
  instead: ""
