# The plans of galera::rolling_group and galera::rolling_service. The clock starts on a Monday at midnight.
plan: galera::rolling::judged_group
files: [judged_group.plan, fake_service.plan, ../../../plans/rolling/group.plan, ../../../plans/rolling/service.plan]
members:
  a: { plan: galera::rolling::fake_service, set: { host: a, service: web } }
  b: { plan: galera::rolling::fake_service, set: { host: b, service: web } }
  c: { plan: galera::rolling::fake_service, set: { host: c, service: web } }
# A restart lasts until a step gives its result.
resources: &slow { 'Galera_rolling_step[check web]': unchanged }

tests:
  nothing restarts without a change:
    - &formed { run: [a, b, c] }
    - expect: ["status()['health'] == 'healthy'", entries().empty, restarting().empty]

  one node restarts at a time, in the order of asking:
    - *formed
    - &a_restarts { run: a, set: { release: 2 }, expect: "restarting() == ['a']" }
    - { run: [c, b], set: { release: 2 }, awaiting: the turn to restart web }
    - expect: ["restarting() == ['a']", "turns() == ['has', 'waits', 'waits']", "status()['health'] == 'maintenance'"]
    - &a_is_back { resources: { a: { Galera_rolling_step: changed } } }
    - expect: restarting() == ['c']
    - &all_work { resources: { Galera_rolling_step: changed } }
    - expect: &all_served
        galera::rolling::fake_service[a]: started_with() == 2
        galera::rolling::fake_service[b]: started_with() == 2
        galera::rolling::fake_service[c]: started_with() == 2
    - expect: entries().empty

  at_once nodes restart together:
    - { set: { at_once: 2 } }
    - *formed
    - { run: [a, b, c], set: { release: 2 }, expect: "restarting() == ['a', 'b']" }

  a service that does not come back keeps the turn, and is not restarted again:
    - *formed
    - &a_fails { run: a, set: { release: 2 }, resources: { a: { Galera_rolling_step: failed } } }
    - &b_is_refused { run: b, set: { release: 2 }, log: 'web restarts in a later run: it is not available on a' }
    - { run: a, resources: { a: { 'Galera_rolling_step[check web]': failed } } }
    - expect:
        - codes_of('a') == ['restart_failed'] and codes_of('b') == ['turn_wanted']
        - turns() == ['has', 'waits', 'none'] and status()['health'] == 'degraded'
    - expect: { 'galera::rolling::fake_service[a]': $resources_to_sync.empty }
    - { run: a, resources: { a: { 'Galera_rolling_step[check web]': unchanged } }, expect: restarting().empty }
    - { run: b, expect: "restarting() == ['b']" }

  all that wait are answered when a restart fails:
    - *formed
    - *a_restarts
    - { run: [b, c], set: { release: 2 } }
    - { resources: { a: { Galera_rolling_step: failed } }, expect: $line.empty }

  all that wait get a turn when there is room for them:
    - *formed
    - *a_restarts
    - { run: [b, c], set: { release: 2 } }
    - { set: { at_once: 3 }, expect: "restarting() == ['a', 'b', 'c']" }

  a correction needs no window:
    - { set: { window: { hours: '00:00-01:00' } } }
    - *formed
    - *a_fails
    - { at: 2h, run: a, set: { release: 3 } }
    - expect: { 'galera::rolling::fake_service[a]': started_with() == 3 }

  a service that is down counts as away, and needs no turn:
    - *formed
    - { run: a, set: { release: 2, running: false }, expect: ["codes_of('a') == ['service_down']", restarting().empty] }
    - *b_is_refused

  a service that fails its check before the restart counts as away:
    - *formed
    - { run: a, set: { release: 2 }, resources: { a: { 'Galera_rolling_step[restart web]': { result: failed, data: before } } } }
    - expect: codes_of('a') == ['service_unhealthy']
    - *b_is_refused
    - { run: a, resources: { a: { 'Galera_rolling_step[check web]': failed } }, expect: "codes_of('a') == ['service_unhealthy']" }
    - { run: a, resources: { a: { 'Galera_rolling_step[check web]': unchanged } }, expect: "restarting() == ['a']" }

  a node asks only once in a run:
    - *formed
    - { run: a, set: { release: 2 }, resources: { a: { 'Galera_rolling_step[restart web]': { result: failed, data: command } } } }
    - expect: { 'galera::rolling::fake_service[a]': '!$report.asks' }

  a half-applied catalog restarts nothing:
    - *formed
    - { run: a, set: { release: 2 }, catalog_done: { skipped: ['Service[web]'] }, log: waits for a run that applies }
    - { run: b, set: { release: 2 }, catalog_done: { failed: ['Service[web]'] } }
    - { run: c, set: { release: 2, noop: true } }
    - expect: [restarting().empty, "['a', 'b', 'c'].all |$name| { codes_of($name) == ['restart_held'] }"]
    - { run: a, catalog_done: { failed: ['File[/etc/motd]'] }, expect: "restarting() == ['a']" }

  a node that no longer needs a restart loses its place:
    - *formed
    - *a_restarts
    - { run: [b, c], set: { release: 2 } }
    - { run: b, set: { release: 1 } }
    - *a_is_back
    - expect: restarting() == ['c']

  a node that leaves while it waits loses its place:
    - *formed
    - *a_restarts
    - { run: [b, c], set: { release: 2 } }
    - leave: b
    - *a_is_back
    - expect: restarting() == ['c']

  a node that leaves with the turn gives it up:
    - *formed
    - *a_fails
    - leave: a
    - { run: b, set: { release: 2 }, expect: "restarting() == ['b']" }

  a reinstalled node is away until it has checked its service:
    - *formed
    - { reinstall: a, resources: { a: { 'Galera_rolling_step[check web]': skipped } } }
    - { run: b, set: { release: 2 }, expect: [restarting().empty, "codes_of('a') == ['node_unchecked']"] }
    - { run: a, resources: { a: { 'Galera_rolling_step[check web]': unchanged } }, expect: "restarting() == ['b']" }

  a run that has given up gets no turn, and its node keeps its place:
    - *formed
    - *a_restarts
    - { run: b, set: { release: 2 } }
    - { after: 118s, log: keeps its place in the line, expect: $line.empty }
    - { run: c, set: { release: 2 } }
    - { run: b }
    - { run: a, resources: { a: { Galera_rolling_step: changed } } }
    - expect: restarting() == ['b']

  a node whose run has ended blocks nobody:
    - *formed
    - *a_restarts
    - { run: b, set: { release: 2 } }
    - &a_is_back_late { after: 5m, run: a, resources: { a: { Galera_rolling_step: changed } } }
    - expect: ["turns() == ['none', 'waits', 'none']", "text_of('b') =~ /its next agent run asks/"]
    - { run: c, set: { release: 2 }, expect: "restarting() == ['c']" }

  # A run of a test ends after two minutes, so with a longer `wait` it has no chance to report that.
  the offer to a run that was killed expires:
    - *formed
    - *a_restarts
    - { run: b, set: { release: 2, wait: 3600 } }
    - *a_is_back_late
    - { run: c, set: { release: 2 }, expect: restarting().empty }
    - { after: 10s, expect: ["restarting() == ['c']", "turns() == ['none', 'waits', 'has']"] }
    - { resources: { c: { Galera_rolling_step: changed } } }
    - { run: b, expect: "restarting() == ['b']" }

  an offer is withdrawn when another node goes away:
    - *formed
    - *a_restarts
    - { run: b, set: { release: 2, wait: 3600 } }
    - *a_is_back_late
    - expect: $offer != undef
    - { reinstall: c, resources: { c: { 'Galera_rolling_step[check web]': skipped } }, expect: $offer == undef }

  a turn never expires, and the node that has not used it goes first:
    - *formed
    - &a_is_killed { run: a, set: { release: 2 }, resources: { a: { 'Galera_rolling_step[restart web]': skipped } } }
    - { after: 2d, run: b, set: { release: 2 }, expect: "turns() == ['has', 'waits', 'none']" }
    - { run: a, resources: { a: {} }, expect: "restarting() == ['a']" }

  a run that waits is refused when the window closes:
    - { set: { window: { hours: '00:00-01:00' } } }
    - *formed
    - at: 59m
    - *a_restarts
    - { run: b, set: { release: 2 } }
    - { at: 60m, log: the window of the group }
    - *a_is_back
    - expect: [restarting().empty, "text_of('b') =~ /daily 00:00-01:00/"]
    - { at: 24h, run: b, expect: "restarting() == ['b']" }

  the next turn waits for the pause between two nodes:
    - { set: { pause_between: 30 } }
    - *formed
    - *a_restarts
    - { run: b, set: { release: 2 } }
    - { after: 20s }
    - *a_is_back
    - { after: 29s, expect: [restarting().empty, "text_of('b') =~ /waits 30 s between two nodes/"] }
    - { after: 1s, expect: "restarting() == ['b']" }

  that pause also follows a repair, and takes up the room of one node:
    - { set: { pause_between: 30, at_once: 2 } }
    - *formed
    - { run: a, set: { running: false } }
    - { run: a, set: { running: true } }
    - { run: [b, c], set: { release: 2 }, expect: "restarting() == ['b']" }
    - { after: 30s, expect: "restarting() == ['b', 'c']" }

  no pause follows a turn that was not used:
    - { set: { pause_between: 30 } }
    - *formed
    - *a_is_killed
    - { run: a, resources: { a: {} } }
    - expect: ["turns() == ['has', 'none', 'none']"]

  a node whose command has failed before the restart keeps the turn, and needs the window for its next try:
    - &with_a_window { set: { window: { hours: '00:00-01:00' } } }
    - *formed
    - &a_cannot_drain { run: a, set: { release: 2 }, resources: { a: { 'Galera_rolling_step[restart web]': { result: failed, data: drain } } } }
    - *b_is_refused
    - expect: ["codes_of('a') == ['step_failed']", "text_of('a') =~ /command before the restart/"]
    - { at: 2h, run: a, resources: { a: {} }, log: the window of the group }
    - { at: 24h, run: a, expect: "restarting() == ['a']" }

  services that one setting has broken outside of a turn are corrected one at a time:
    - *formed
    - run: [a, b]
      set: { release: 2, crashed: true }
      resources: { 'Galera_rolling_step[check web]': failed }
      expect: codes_of('a') + codes_of('b') == ['restart_failed', 'restart_failed']
    - { run: c, set: { release: 3 }, log: 'it is not available on a, b' }
    - run: [a, b]
      set: { release: 3, crashed: false }
      expect: $nodes.values.map |$node| { $node.has_turn } == [true, undef, undef]
    - *a_is_back
    - expect: $nodes.values.map |$node| { $node.has_turn } == [undef, true, undef]

  a correction waits for a node whose command has failed:
    - *formed
    - *a_cannot_drain
    - { run: b, set: { release: 2, crashed: true }, resources: { b: { 'Galera_rolling_step[check web]': failed } } }
    - { run: b, set: { release: 3, crashed: false }, log: it is not available on a }

  a correction waits for a node that is down:
    - *formed
    - *a_fails
    - { run: b, set: { running: false } }
    - { run: a, set: { release: 3 }, log: it is not available on b }

  an operator's restart needs no change and no window, and happens once:
    - { set: { window: { hours: '05:00-06:00' } } }
    - *formed
    - &all_ordered { send: { restart_requests: { task: restart } } }
    - expect: ["turns() == ['waits', 'waits', 'waits']", "codes_of('a') == ['turn_wanted']"]
    - { run: [b, a] }
    - { run: c, set: { release: 2 }, expect: "restarting() == ['b']" }
    - *all_work
    - *formed
    - expect: entries().empty
    - expect:
        galera::rolling::fake_service[a]: restarts() == 1
        galera::rolling::fake_service[b]: restarts() == 1
        galera::rolling::fake_service[c]: restarts() == 1 and started_with() == 2

  an operator restarts one node, and the others keep to the window:
    - { set: { window: { hours: '05:00-06:00' } } }
    - *formed
    - { send: { restart_requests: { task: restart, member: x } }, refused: 'x is not a node of' }
    - { send: { restart_requests: { task: reboot } }, refused: takes no --reboot }
    - &a_ordered { send: { restart_requests: { task: restart, member: a } } }
    - { run: b, set: { release: 2 }, log: the window of the group }
    - { run: [c, a], expect: "restarting() == ['a']" }

  a restart that had begun before the operator's does not count for it:
    - *formed
    - *a_restarts
    - *a_ordered
    - *a_is_back
    - run: a
    - expect: { 'galera::rolling::fake_service[a]': restarts() == 2 }

  an operator's restart that fails is not repeated, and one that could not begin is:
    - *formed
    - *a_ordered
    - { run: a, resources: { a: { 'Galera_rolling_step[restart web]': skipped } } }
    - { run: a, catalog_done: { failed: ['Service[web]'] }, expect: "orders()[0] == 'due'" }
    - { run: a, resources: { a: { 'Galera_rolling_step[restart web]': { result: failed, data: before } } }, expect: "orders()[0] == 'due'" }
    - { run: a, resources: { a: { 'Galera_rolling_step[restart web]': { result: failed, data: drain } } }, expect: "orders()[0] == 'due'" }
    - { run: a, resources: { a: { 'Galera_rolling_step[restart web]': failed } }, expect: "orders()[0] == undef" }

  an operator's restart does not pass a refused change:
    - *formed
    - *a_ordered
    - { run: a, set: { release: 2, refused: ['Exec[nginx -t]'] }, expect: [restarting().empty, "codes_of('a') == ['restart_held']"] }

  a cancelled restart leaves only the pending changes:
    - *formed
    - { send: { restart_requests: { task: cancel } }, refused: is under way }
    - *all_ordered
    - { run: [a, b] }
    - { run: c, set: { release: 2 } }
    - { send: { restart_requests: { task: cancel } } }
    - { resources: { a: { Galera_rolling_step: changed } }, log: an operator has cancelled the restart }
    - expect: restarting() == ['c']

  a pause lets the present turn end, and gives no other one:
    - *formed
    - *a_restarts
    - { run: b, set: { release: 2 } }
    - &paused { send: { pause_requests: { reason: an audit } }, log: an operator has paused the group }
    - { send: { restart_requests: { task: restart } }, refused: 'paused by operator: an audit' }
    - *a_is_back
    - { after: 2d, run: b, expect: [restarting().empty, "status()['paused']", "entries()[0]['code'] == 'turns_paused'"] }
    - &resumed { send: { resume_requests: true } }
    - { run: b, expect: "restarting() == ['b']" }

  a pause ends at the last time that was given for it:
    - *formed
    - { send: { pause_requests: { seconds: 60, until: soon } } }
    - { send: { pause_requests: { seconds: 600, until: later } } }
    - { send: { pause_requests: { reason: an audit } } }
    - { after: 599s, expect: "entries()[0]['text'] == 'turns are paused by operator until later: an audit'" }
    - { after: 1s, expect: entries().empty }

  the end of a pause does not vouch for a store that has lost data:
    - *formed
    - { send: { pause_requests: {} } }
    - { set: { lost_at: 7 } }
    - *resumed
    - { send: { restart_requests: { task: restart } }, refused: has suspended its turns }

  a node beyond the limit is refused until there is room:
    - { set: { room: 2 } }
    - { run: [a, b] }
    - { run: c, set: { release: 2 }, log: 'warning: the group', expect: [restarting().empty, "entries()[0]['code'] == 'group_full'"] }
    - { send: { gone_machines: c }, expect: entries().empty }
    - { run: c }
    - { send: { gone_machines: b }, expect: entries().empty }
    - { run: c, expect: "restarting() == ['c']" }

  an operator takes the turn from a node that is gone, and it asks again if it returns:
    - *formed
    - *a_is_killed
    - { send: { exclusions: x }, refused: 'x is not a node of' }
    - { send: { exclusions: a } }
    - { run: c, set: { release: 2 }, expect: "restarting() == ['c']" }
    - { run: a, awaiting: the turn to restart web, expect: ["restarting() == ['c']", "status()['decisions'].empty"] }

  a node that the group forgets loses its turn, its place and its row:
    - *formed
    - *a_is_killed
    - { run: [b, c], set: { release: 2 } }
    - { send: [{ gone_machines: b }, { gone_machines: a }], expect: "turns() == ['has']" }
    - { run: b, expect: "turns() == ['waits', 'has']" }

  an excluded node loses its place in the line:
    - *formed
    - *a_restarts
    - { run: [b, c], set: { release: 2 } }
    - { send: { exclusions: b } }
    - *a_is_back
    - expect: restarting() == ['c']

  after a loss of the store, turns wait for an operator and for each known node:
    - *formed
    - *resumed
    - { set: { lost_at: 7 } }
    - { run: [a, c] }
    - { run: b, set: { release: 2 }, log: has suspended its turns, expect: "entries()[0]['code'] == 'turns_suspended'" }
    - { set: { lost_at: 9 } }
    - { send: { resume_requests: true } }
    - { run: [a, b], expect: restarting().empty }
    - { run: c, expect: "restarting() == ['b']" }
