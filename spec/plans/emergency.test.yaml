# The orchestrator returns during or after an emergency start. `resources` stands in for the members' database servers.
plan: galera::cluster
files: [../../plans/cluster.plan]
members:
  db1: { plan: galera::host, set: { host: db1, address: 10.0.0.1 } }
  db2: { plan: galera::host, set: { host: db2, address: 10.0.0.2 } }
  db3: { plan: galera::host, set: { host: db3, address: 10.0.0.3 } }

resources:
  File: changed
  Galera_certificate: unchanged
  Galera_observe:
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
      state_uuid: U
      seqno: 7
      own_seqno: 7
      sql: ok

tests:
  it takes a start over in place of an armed grant, and a member that was left out gets a full transfer:
    - &formed
      run: [db1, db2, db3]
      event: install_complete
      expect: primaries().size == 3
    - &outage
      run: [db1, db2, db3]
      resources:
        db1: &down
          Galera_member: unchanged
          Galera_observe:
            data: &held { <<: *running, running: false, held: true, cluster_status: ~, local_state: ~, sql: none }
        db2: *down
        db3: { Galera_member: unchanged, Galera_observe: { data: &newer { <<: *held, seqno: 9, own_seqno: 9 } } }
    - run: [db1, db2]
      expect: $state == 'armed' and $right.to == 'db3' and $grants == 1
    - run: db1
      resources:
        db1:
          Galera_observe:
            data:
              <<: *running
              emergency: &started { start: { id: e, number: 1, seqno: 7, present: [db1, db2], absent: [db3] } }
      expect:
        - $state == 'born' and $right == undef and $grants == 1 and $last_start.run == 'e'
        - $nodes['db3'].missed.seqno == 7 and $nodes['db2'].missed == undef and $data.highest['U'] == 7
    - run: db3
      resources:
        db3: { Galera_bootstrap: { data: { grant: $resource.grant, started: false } }, Galera_observe: { data: *newer } }
      expect:
        galera::host[db3]: '"${resources_to_sync}" =~ /Galera_member/ and needs_full_transfer()'

  after a second outage it does not start from the member that was left out:
    - *formed
    - run: db1
      resources:
        db1: { Galera_member: unchanged, Galera_observe: { data: { <<: *held, seqno: 8, emergency: *started } } }
        db2: *down
        db3: { Galera_member: unchanged, Galera_observe: { data: *newer } }
    - run: [db2, db3, db1, db2]
      awaiting: db3 has it, but
      expect: $grants == 0

  it gives no grant until all members refuse a line:
    - *formed
    - *outage
    - run: db1
    - run: db3
      resources:
        db1: { Galera_observe: failed }
        db3: { Galera_observe: { data: { <<: *newer, emergency: { line: 5 } } } }
    - run: db2
      awaiting: db1 to stop and report
      expect: $right == undef
    - run: db1
      resources: { db1: *down }
      expect: $right.to == 'db3'

  a member that has printed a line is not welcome on the strength of old reports:
    - *formed
    - run: db3
      resources: { db3: { Galera_observe: { data: { <<: *held, emergency: { line: 5 } } } } }
      expect: welcome() == {}
    - run: db1
      expect: welcome().keys == ['db3']

  a planned stop ends, and the member does not stop again:
    - *formed
    - send: { stop_requests: true }
    - run: db1
      resources: { db1: { Galera_observe: { data: { <<: *running, emergency: { order: '0.1' } } } } }
      log: an operator has started it in an emergency
      expect: $full_stop == undef
    - expect:
        galera::host[db1]: $resources_to_sync.empty

  a restore ends, so that it does not replace what was written since:
    - *formed
    - send: { job_requests: { task: restore, id: j1, options: '{}', unavailable: [], silent: [] } }
      expect: $restore != undef
    - run: db1
      resources: { db1: { Galera_job: unchanged, Galera_observe: { data: { <<: *running, emergency: *started } } } }
      expect: $restore == undef and $full_stop == undef

  a watcher that sees an unknown start gets an agent run:
    - *formed
    - expect:
        - >-
          overview({ $nodes['db1'].host => { 'recent' => true, 'seen' => {
          'server' => 'running', 'cluster_status' => 'Primary', 'local_state' => 'Synced', 'work' => { 'emergency' => {
          'start' => { 'id' => 'e', 'number' => 1, 'seqno' => 7, 'present' => [], 'absent' => [] } } } } } })
          .members[0].run =~ /in an emergency/

  a start whose side was stopped beside the running cluster costs only that side a transfer:
    - *formed
    - send: { watcher_summaries: { primary: [db1, db2], minority: [] } }
    - &given_up
      run: db3
      resources:
        db3:
          Galera_member: unchanged
          Galera_observe:
            data: &alone
              <<: *newer
              emergency: { start: { id: e, number: 1, seqno: 7, present: [db3], absent: [db1, db2] } }
              components: [&own { state_uuid: U, from: 8, to: 8, since: 8, members: [db3] }]
    - expect:
        - $nodes['db3'].missed.seqno == -1 and $nodes['db1'].missed == undef and $nodes['db2'].missed == undef
        - $emergency_starts['e'] == 7 and $data.highest['U'] == 7 and primaries() == ['db1', 'db2']

  old reports of the others do not make it give up a start:
    - *formed
    - *given_up
    - expect: $nodes['db3'].missed == undef and $nodes['db1'].missed.seqno == 7

  nor does a member that has joined the start:
    - *formed
    - send: { watcher_summaries: { primary: [db1], minority: [db1] } }
    - run: db3
      resources:
        db3:
          Galera_member: unchanged
          Galera_observe: { data: { <<: *alone, components: [{ <<: *own, members: [db1, db3] }] } }
      expect: $nodes['db3'].missed == undef and $nodes['db1'].missed.seqno == 7
