# Jobs and restores in a cluster of three. `resources` stands in for the members' database servers.
plan: galera::cluster
files: [../../plans/cluster.plan]
members:
  db1: { plan: galera::host, set: { host: db1, address: 10.0.0.1 } }
  db2: { plan: galera::host, set: { host: db2, address: 10.0.0.2 } }
  db3: { plan: galera::host, set: { host: db3, address: 10.0.0.3 } }

resources:
  File: changed
  Galera_certificate: unchanged
  Galera_observe: &synced
    data: &running
      run: $run
      boot_id: boot-1
      invocation: start-1
      running: true
      held: false
      user_data: true
      cluster_status: Primary
      local_state: Synced
      cluster_size: 3
      replication: tls
      state_uuid: 6f1c2a9e-0000-11ef-8000-000000000001
      seqno: 7
      sql: ok

tests:
  a backup runs on the members that serve, and is not begun after ten minutes:
    - &formed
      run: [db1, db2, db3]
      event: install_complete
      expect: primaries().size == 3
    - send: { job_requests: { <<: &job { id: j1, options: '{}', unavailable: [], silent: [] }, task: backup, unavailable: [db2] } }
      run: [db1, db2]
      expect:
        galera::host[db1]: '"${resources_to_sync}" =~ /Galera_job/'
        galera::host[db2]: '"${resources_to_sync}" !~ /Galera_job/'
    - at: 11m
      expect: $jobs == {}

  the doctor probes only members that serve, and a loop of it does not use up their agent runs:
    - *formed
    - send: &doctor { job_requests: { <<: *job, task: doctor, unavailable: [db2] } }
      run: [db1, db2]
      expect:
        galera::host[db1]: doctor_context(own_jobs()['doctor']).peers == ['10.0.0.3']
        galera::host[db2]: '"${resources_to_sync}" !~ /Galera_job/'
    - send: *doctor
    - send: *doctor
    - send: *doctor
    - send: *doctor
    - send: *doctor
    - send: *doctor
    - send: *doctor
    - send: *doctor
    - send: *doctor
    - { send: *doctor, refused: ten times in ten minutes }
    - at: 11m
    - send: *doctor
      expect: $doctor_jobs == 1

  a backup that has died before it recorded its process refuses a second one for ten minutes at most:
    - *formed
    - send: { job_requests: { <<: *job, task: backup } }
      expect: &second_is_refused >-
        veto_operator_input('job_requests', { task => 'backup', id => 'j2', options => '{}', unavailable => [], silent => [] },
          { $nodes['db1'].host => { recent => true, seen => { work => { 'job-backup' => { id => 'j1', state => 'running' } } } } })
          .then |$refusal| { $refusal =~ /about to start on db1/ }.lest || { false } == ($jobs != {})
    - at: 11m
      expect: [*second_is_refused, '$jobs == {}']

  a demotion needs all members, and can be repeated while the cluster stops:
    - *formed
    - send: { job_requests: { <<: *job, task: demote, silent: [db2] } }
      refused: db2 cannot take part
    - send: { stop_requests: true }
    - send: { job_requests: { <<: *job, task: demote, unavailable: [db1, db2, db3] } }
      expect: $jobs['demote'].members == ['db1', 'db2', 'db3']

  a comparison needs two members, and a restore needs all:
    - *formed
    - send: { job_requests: { <<: *job, task: compare, unavailable: [db1, db2] } }
      refused: a comparison needs two Synced members
    - send: { job_requests: { <<: *job, task: restore, silent: [db2] } }
      refused: db2 does not report

  a comparison runs on the members that serve:
    - *formed
    - send: { job_requests: { <<: *job, task: compare, unavailable: [db2] } }
      expect: $jobs['compare'].members == ['db1', 'db3']

  no member stops before all have prepared the data, and none swaps before all have stopped:
    - *formed
    - &restore
      send: { job_requests: { <<: *job, task: restore } }
    - &two_prepared
      run: [db1, db2]
      resources:
        db1: &prepares { Galera_job: unchanged, Galera_observe: { data: &prepared { <<: *running, restore: { id: j1, state: done } } } }
        db2: *prepares
      expect: $full_stop == undef
    - &all_prepared
      run: db3
      resources: { db3: *prepares }
      expect:
        galera::host[db3]: '"${resources_to_sync}" =~ /Galera_stop/ and "${resources_to_sync}" !~ /Galera_drain/'
    - &two_stopped
      run: [db1, db2]
      resources:
        db1: &stops
          Galera_job: unchanged
          Galera_stop: changed
          Galera_member: unchanged
          File: changed
          Galera_observe: &down
            data: &held { <<: *prepared, running: false, held: true, cluster_status: ~, local_state: ~, sql: none }
        db2: *stops
      expect:
        galera::host[db1]: '"${resources_to_sync}" !~ /Galera_swap/'
    - &all_stopped
      run: [db3, db1]
      resources: { db3: *stops }
      expect:
        galera::host[db1]: '"${resources_to_sync}" =~ /Galera_swap/'
    - send: { restore_cancellations: true }
      refused: the members are swapping their data
    - send: { starts: true }
      refused: a restore is under way
    - &two_swapped
      resources:
        db1: &swaps
          Galera_swap: changed
          Galera_observe:
            data: { <<: *held, state_uuid: ~, seqno: -1, snapshot: abc, restore: { id: j1, state: swapped } }
        db2: *swaps
      expect: $full_stop != undef and $right == undef
    - resources: { db3: *swaps }
      expect: $right.to == 'db1' and $right.grant.new_history and $restore == undef

  a restore ends the stop of the cluster:
    - *formed
    - send: { stop_requests: true }
    - *restore
    - resources: { db1: *stops, db2: *stops, db3: *stops }
      run: [db1, db2, db3, db1, db2]
      expect: is_swapping()
    - send: { accepted_losses: db3 }
      refused: a restore is replacing the data
    - *two_swapped
    - resources: { db3: *swaps }
      expect: $full_stop == undef and $right.to == 'db1'

  a turn does not hold up the restore of a cluster that is down:
    - *formed
    - run: db2
      event: service_refreshed
      resources: { db2: { Galera_drain: failed } }
      expect: $turn.of == 'db2'
    - run: [db1, db3, db2]
      resources: { db1: &dead { Galera_member: failed, Galera_observe: { data: { <<: *held, seqno: -1, restore: ~ } } }, db2: *dead, db3: *dead }
    - send: { job_requests: { <<: *job, task: restore } }
      expect: $restore and $turn.of == 'db2'

  a member that cannot swap gives up its data:
    - *formed
    - *restore
    - *two_prepared
    - *all_prepared
    - *two_stopped
    - *all_stopped
    - *two_swapped
    - resources:
        db3: { Galera_swap: failed, Galera_observe: { data: { <<: *held, restore: { id: j1, state: failed } } } }
      expect: $right.to == 'db1' and $acceptance.lost.keys == ['db3']

  one member's failure ends the restore, and the others discard their copies:
    - *formed
    - *restore
    - *two_prepared
    - run: db3
      resources: { db3: { Galera_job: unchanged, Galera_observe: { data: { <<: *running, restore: { id: j1, state: failed } } } } }
      expect: $restore == undef and $full_stop == undef
    - run: db1
      resources: { db1: { Galera_observe: { data: *prepared } } }
      expect:
        galera::host[db1]: $job_attempts.cancelled == $seen.run and "${resources_to_sync}" =~ /Galera_job/

  a restore that is cancelled while the members stop starts them with their own data:
    - *formed
    - *restore
    - *two_prepared
    - *all_prepared
    - *two_stopped
    - send: { restore_cancellations: true }
      expect: $restore == undef and $full_stop == undef
    - run: [db1, db2, db3]
      resources: { db1: *stops, db2: *stops, db3: *stops }
      expect: $right != undef and $right.grant.new_history != true
