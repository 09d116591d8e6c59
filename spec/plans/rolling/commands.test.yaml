# Searches with two nodes: the commands around a restart, the pause between nodes, and what operators send.
plan: galera::rolling::judged_group
files: [judged_group.plan, fake_service.plan, ../../../plans/rolling/group.plan, ../../../plans/rolling/service.plan]
members:
  a: { plan: galera::rolling::patient_service, set: { host: a, service: web, release: 2 } }
  b: { plan: galera::rolling::patient_service, set: { host: b, service: web, release: 2 } }
resources: { Galera_rolling_step: changed }

worlds:
  the command before or after a restart fails, and a later run tries again:
    run_to_completion: true
    resources:
      a:
        Galera_rolling_step[check web]: [changed, failed]
        Galera_rolling_step[restart web]: &steps [changed, { result: failed, data: drain }, { result: failed, data: undrain }]
      b: { 'Galera_rolling_step[restart web]': *steps }
    runs: [{ run: a }]
    always: &safe restarting().size <= $at_once and knows_who_is_away()
    ends: 'true'
    finally:
      galera::rolling::judged_group[0]: &named names_each_wish() and has_no_idle_turn()
      galera::rolling::patient_service[a]: &stops '$sent and (!$found.failed or $report.away)'
      galera::rolling::patient_service[b]: *stops

  a check refuses the change until it is corrected:
    run_to_completion: true
    runs: [[{ run: a, set: { release: 3, refused: ['Exec[check]'] } }, { run: a, set: { release: 4, refused: [] } }]]
    always:
      galera::rolling::judged_group[0]: *safe
      galera::rolling::patient_service[a]: started_with() != 3
    ends: 'true'
    finally: { 'galera::rolling::patient_service[a]': &served started_with() == $release }

  the group pauses between the nodes:
    run_to_completion: true
    set: { pause_between: 30 }
    always: holders().size + $resting <= $at_once
    ends: 'true'
    finally: &both_served
      galera::rolling::judged_group[0]: entries().empty and $resting == 0
      galera::rolling::patient_service[a]: *served
      galera::rolling::patient_service[b]: *served

  an operator pauses and resumes:
    run_to_completion: true
    send: [[{ pause_requests: {} }, { resume_requests: true }]]
    always: keeps_pause() and restarting().size <= $at_once
    ends: 'true'
    finally: { 'galera::rolling::judged_group[0]': *named }

  an operator orders a restart, and may cancel it:
    run_to_completion: true
    resources: { a: { 'Galera_rolling_step[restart web]': [changed, failed] } }
    may_send: [[{ restart_requests: { task: restart } }, { restart_requests: { task: cancel } }]]
    runs: [{ run: a }]
    always:
      galera::rolling::judged_group[0]: restarting().size <= $at_once and knows_who_is_away()
      galera::rolling::patient_service[a]: restarts() <= 2
    ends: 'true'
    finally: { 'galera::rolling::judged_group[0]': *named }

  the group forgets a node at any moment:
    run_to_completion: true
    may_send: [{ gone_machines: a }]
    runs: [{ run: a }]
    always: holders().size <= $at_once and knows_who_is_away()
    ends: 'true'
    finally:
      galera::rolling::judged_group[0]: *named
      galera::rolling::patient_service[b]: *served
