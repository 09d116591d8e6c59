# The restart for gcs.vote_policy. The clock starts at midnight. `resources` stands in for the database servers.
plan: galera::cluster
files: [../../plans/cluster.plan]
set: { window: { hours: '01:00-02:00', time_zone: UTC } }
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
      state_uuid: 6f1c2a9e-0000-11ef-8000-000000000001
      seqno: 7
      sql: ok

tests:
  a server without it restarts once, in its turn and within the window:
    - run: [db1, db2, db3]
      event: install_complete
      expect: primaries().size == 3
    - run: db1
      resources: { db1: { Galera_observe: { data: &lacking { <<: *running, lacks_vote_policy: true } } } }
      awaiting: the window
      expect:
        galera::host[db1]: $resources_to_sync.empty and why_restart() =~ /vote/
    - run: db1
      resources: { db1: { Galera_observe: { data: { <<: *lacking, invocation: start-2 } } } }
      expect:
        galera::host[db1]: $here.lacks_vote_policy and !needs_restart()
