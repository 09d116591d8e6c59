# An arbitrator inherits the plan of a member, but has no database server to prepare.
plan: galera::cluster
files: [../../plans/cluster.plan]
set: { cluster_size: 3 }
members:
  db1: { plan: galera::host, set: { host: db1, address: 10.0.0.1 } }
  db2: { plan: galera::host, set: { host: db2, address: 10.0.0.2 } }
  garb: { plan: galera::arbitrator, set: { host: garb, address: 10.0.0.3 } }

resources:
  File: changed
  Exec: unchanged
  Group: unchanged
  Service: unchanged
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
      state_uuid: 6f1c2a9e-0000-11ef-8000-000000000001
      seqno: 7
      sql: ok
      stunnel: true
      sst_ssl_mode: VERIFY_CA

tests:
  it needs no stunnel in a cluster that encrypts its transfers:
    - run: [db1, db2, garb]
      event: install_complete
      resources:
        garb:
          Galera_observe: { data: { <<: *running, user_data: false, state_uuid: ~, stunnel: false } }
    - run: garb
      expect:
        galera::arbitrator[garb]: encrypts_sst() and $resources_to_sync.empty

  its checks leave a database server on the same machine alone:
    - run: [db1, db2, garb]
      event: install_complete
      resources:
        Galera_observe: { data: { <<: *running, busy: $resource.arbitrator } } # shows the attribute
      expect:
        galera::arbitrator[garb]: $here.busy == true
        galera::host[db1]: $here.busy == undef

  it accepts both modes of replication for as long as a server does:
    - run: [db1, db2, garb]
      event: install_complete
      resources:
        Galera_observe: { data: { <<: *running, replication: both } }
        garb: { Galera_observe: { data: { <<: *running, cluster_status: ~, local_state: ~ } } }
      expect: &waits
        galera::host[db1]: $the_replication == 'tls'
        galera::arbitrator[garb]: $the_replication == 'both'
    - { run: db1, resources: { db1: { Galera_observe: { data: *running } } }, expect: *waits }
    - run: db2
      resources: { db2: { Galera_observe: { data: *running } } }
      expect:
        galera::arbitrator[garb]: $the_replication == 'tls'
