# Searches through every order of events, with three nodes. a and b begin with a pending restart. A message can take any
# time, as while the orchestrator is down, and a later run can begin while the one before it still waits for its turn.
plan: galera::rolling::judged_group
files: [judged_group.plan, fake_service.plan, ../../../plans/rolling/group.plan, ../../../plans/rolling/service.plan]
members:
  a: { plan: galera::rolling::patient_service, set: { host: a, service: web, release: 2 } }
  b: { plan: galera::rolling::patient_service, set: { host: b, service: web, release: 2 } }
  c: { plan: galera::rolling::patient_service, set: { host: c, service: web } }
resources: { Galera_rolling_step: changed }

worlds:
  a change reaches all three:
    run_to_completion: true
    runs: [{ run: c, set: { release: 2 } }]
    always: &safe restarting().size <= $at_once and knows_who_is_away()
    ends: 'true'
    finally:
      galera::rolling::judged_group[0]: entries().empty
      galera::rolling::patient_service[a]: &served started_with() == $release
      galera::rolling::patient_service[b]: *served
      galera::rolling::patient_service[c]: *served

  two at once:
    run_to_completion: true
    set: { at_once: 2 }
    runs: [{ run: c, set: { release: 2 } }]
    always: *safe
    ends: 'true'
    finally:
      galera::rolling::patient_service[a]: *served
      galera::rolling::patient_service[c]: *served

  a node leaves while it waits or has the turn:
    run_to_completion: true
    resources: &a_may_fail { a: { 'Galera_rolling_step[restart web]': [changed, failed] } }
    runs: [{ leave: a }]
    always: *safe
    ends: 'true'
    finally:
      galera::rolling::judged_group[0]: &named names_each_wish() and has_no_idle_turn()
      galera::rolling::patient_service[b]: &reported $sent and $report.pending == (started_with() != $release)

  a node is reinstalled while it waits or has the turn:
    run_to_completion: true
    resources: *a_may_fail
    runs: [{ reinstall: a, set: { release: 1 } }]
    always: *safe
    ends: 'true'
    finally: &accounted
      galera::rolling::judged_group[0]: *named
      galera::rolling::patient_service[a]: *reported
      galera::rolling::patient_service[b]: *reported

  a second change arrives during a turn:
    run_to_completion: true
    resources: { a: { Galera_rolling_step: [changed, failed] } }
    runs: [{ run: a, set: { release: 3 } }]
    always: *safe
    ends: 'true'
    finally: *accounted

  the restart or the health command fails or is skipped:
    run_to_completion: true
    resources:
      a: { 'Galera_rolling_step[restart web]': &any [changed, failed, skipped, { result: failed, data: before }, { result: failed, data: command }] }
      b: { 'Galera_rolling_step[restart web]': *any }
    always: *safe
    ends: 'true'
    finally:
      galera::rolling::judged_group[0]: *named

  the catalog fails, or the service is down:
    run_to_completion: true
    runs:
      - { run: c, set: { release: 2 }, catalog_done: { skipped: ['Service[web]'] } }
      - { run: a, set: { running: false } }
    always:
      galera::rolling::judged_group[0]: *safe
      galera::rolling::patient_service[c]: started_with() == 1
    ends: 'true'
    finally: *accounted

  a node keeps the turn until an operator excludes it, and may return:
    run_to_completion: true
    resources: { a: { 'Galera_rolling_step[restart web]': skipped } }
    may_send: [{ exclusions: a }]
    may_run: [{ run: a }]
    always: (restarting() - 'a').size <= $at_once and holders().size <= $at_once
    ends: 'true'
    finally:
      galera::rolling::judged_group[0]: *named
