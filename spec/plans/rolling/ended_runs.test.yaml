# A search in which time passes at any moment: b's run gives up when it has waited long enough, and c's is killed.
plan: galera::rolling::judged_group
files: [judged_group.plan, fake_service.plan, ../../../plans/rolling/group.plan, ../../../plans/rolling/service.plan]
members:
  a: { plan: galera::rolling::patient_service, set: { host: a, service: web, release: 2 } }
  b: { plan: galera::rolling::fake_service, set: { host: b, service: web, release: 2, wait: 12 } }
  c: { plan: galera::rolling::killed_service, set: { host: c, service: web, release: 2 } }
resources: { Galera_rolling_step: changed }

worlds:
  runs that have ended block nobody:
    run_to_completion: true
    always: restarting().size <= $at_once and knows_who_is_away()
    ends: 'true'
    finally:
      galera::rolling::judged_group[0]: $away.empty and $line.empty and names_each_wish()
      galera::rolling::patient_service[a]: started_with() == 2
      galera::rolling::killed_service[c]: started_with() == 1
