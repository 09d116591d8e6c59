# Changed settings go to one member at a time. `resources` stands in for the database servers; what it does not list
# stays in $resources_to_sync.
plan: galera::cluster
files: [../../plans/cluster.plan]
set: { cluster_size: 2, own_keys: false }
members:
  db1: { plan: galera::host, set: { host: db1, address: 10.0.0.1 } }
  db2: { plan: galera::host, set: { host: db2, address: 10.0.0.2 } }

resources:
  File: changed
  Galera_certificate: unchanged
  Galera_refusal: failed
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
      cluster_size: 2
      replication: tls
      state_uuid: 6f1c2a9e-0000-11ef-8000-000000000001
      seqno: 7
      sql: ok

tests:
  of members that run together, one applies a change, and then the next:
    - &formed
      run: [db1, db2]
      event: install_complete
    - &checked
      run: [db1, db2]
      set: { override_options: { mysqld: { init_connect: typo } } }
      resources: { File: changed, Galera_settings: &applies { data: { applied: $resource.apply, pending: [] } } }
    - &first_tries
      resources:
        File: changed
        Galera_refusal: failed
        Galera_observe: *synced
      awaiting: its turn to change init_connect
      expect:
        galera::host[db1]: '"${resources_to_sync}" =~ /Galera_settings/'
        galera::host[db2]: &untouched $resources_to_sync.empty and $server.written !~ /typo|127/ and !needs_restart()
    - resources: { File: changed, Galera_observe: *synced, Galera_settings: *applies }
      expect:
        galera::host[db1]: &changed $proven == $override_options and !$tuning
        galera::host[db2]: *changed
    - expect: $trial_of == undef and $turn.number == 0

  a change that locks clients out reaches no other member, until it is corrected:
    - *formed
    - *checked
    - *first_tries
    - resources: { db1: { Galera_settings: { result: failed, data: { lockout: it fails, restored: true } } } }
      expect: '"${overview({})}" =~ /taken back.*refused clients with the change of init_connect \(it fails\)/'
    - &both_untouched
      run: [db1, db2]
      expect: { 'galera::host[db1]': *untouched, 'galera::host[db2]': *untouched }
    - run: [db2, db1]
      set: { override_options: { mysqld: { init_connect: DO 1 } } }
      resources: { db1: { Galera_settings: *applies }, db2: { Galera_settings: *applies } }
      expect: { 'galera::host[db1]': *changed, 'galera::host[db2]': *changed }
    - expect: $announced.empty

  any other failure of a trial ends the rollout, until that member succeeds:
    - *formed
    - *checked
    - *first_tries
    - resources: { db1: { Galera_settings: failed }, db2: { Galera_settings: *applies } }
      expect: { 'galera::host[db2]': *untouched }
    - expect: '"${overview({})}" =~ /could not apply the change of init_connect/'
    - &next_run
      run: [db1, db2]
      resources: { db1: { Galera_settings: *applies }, db2: { Galera_settings: *applies } }
    - *next_run
    - expect: { 'galera::host[db1]': *changed, 'galera::host[db2]': *changed }

  a server that does not take its old values again is restarted:
    - *formed
    - *checked
    - *first_tries
    - resources: { db1: { Galera_settings: { result: failed, data: { lockout: it fails, restored: false } } } }
      expect: $turn.of == 'db1'

  a member that dies in its trial holds the others up until it is taken out:
    - *formed
    - *checked
    - *first_tries
    - { run: db2, expect: $trial_of == 'db1' }
    - { send: { exclusions: db1 }, expect: $trial_of == 'db2' }

  a member that refuses clients after its restart restarts again in the same turn, and no other does:
    - *formed
    - &needs_restart
      run: [db1, db2]
      set: { override_options: { mysqld: { bind-address: 127.0.0.1 } } }
      resources:
        db1: &waits
          Galera_settings: &pending { data: { applied: $resource.apply, pending: [mysqld/bind-address] } }
          Galera_drain: &drained { result: changed, data: { drained: true } }
        db2: *waits
      expect: $turn.of == 'db1'
    - resources: { File: changed, db1: { Galera_member: &started { result: changed, data: { started: true } } } }
    - resources:
        File: changed
        Galera_refusal: failed
        db1: { Galera_observe: &refusing { data: { <<: *running, client_refusal: no connection } } }
      expect:
        galera::host[db1]: '"${resources_to_sync}" =~ /Galera_member/ and $server.written !~ /127/ and $draining.on'
    - expect: $turn == { number => 1, of => 'db1' }
    - resources:
        File: changed
        Galera_refusal: failed
        Galera_observe: *synced
        db1: { Galera_member: *started, Galera_drain: *drained }
    - *both_untouched
    - expect: $turn.of == undef

  a change is not blamed if clients were refused before it:
    - *formed
    - run: db1
      set: { override_options: { mysqld: { bind-address: 127.0.0.1 } } }
      resources:
        db1: { Galera_observe: *refusing, Galera_settings: *pending, Galera_drain: *drained, Galera_member: *started }
      expect: { 'galera::host[db1]': *changed }

  while no member is known to serve clients, only an operator's order restarts one:
    - *formed
    - run: [db1, db2]
      resources: &unproven
        File: changed
        Galera_observe: { data: { <<: *running, client_refusal: timed out, client_unknown: true } }
    - run: db1
      event: service_refreshed
      resources: *unproven
      awaiting: neither db1 nor db2 is known to serve clients
      expect: $turn.number == 0
    - send: { restart_requests: { task: restart, member: db1 } }
    - { run: db1, resources: *unproven, expect: $turn.of == 'db1' }
