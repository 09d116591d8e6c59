# What members do with their duties and segments. `resources` stands in for the database servers.
plan: galera::cluster
files: [../../plans/cluster.plan]
members:
  db1: { plan: galera::host, set: { host: db1, address: 10.0.0.1, wsrep_provider_options: gmcast.segment=2 } }
  db2: { plan: galera::host, set: { host: db2, address: 10.0.0.2, wsrep_provider_options: gmcast.segment=0 } }
  db3: { plan: galera::host, set: { host: db3, address: 10.0.0.3, wsrep_provider_options: 'pc.weight=1; gmcast.segment = 2' } }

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
  a donor in the same segment comes first, unless it is unfit:
    - &formed
      run: [db1, db2, db3]
      event: install_complete
      expect: primaries().size == 3
    - run: db1
      expect: { 'galera::host[db1]': 'donors($the_member_map) =~ /= db3,db2,,/ and !needs_turn()' }
    - run: db3
      resources: { db3: { Galera_observe: { data: { <<: *running, duties: { donor: { level: last, code: disk_full } } } } } }
    - run: db1
      expect: { 'galera::host[db1]': 'donors($the_member_map) =~ /= db2,,db2/' }

  the writer says so only while it needs a restart:
    - *formed
    - run: db1
      resources: { db1: { Galera_observe: { data: { <<: *running, writer: true } } } }
      expect: "!$announced['db1'].writer"
    - { run: db1, event: service_refreshed, expect: "$announced['db1'].writer" }

  a server that does not replicate is restarted only on request, even with a second fault:
    - *formed
    - run: db1
      resources:
        db1:
          Galera_observe:
            data:
              <<: *running
              local_state: ~
              duties: { writer: { level: 'no', code: member_disabled } }
              codes: [member_disabled, replication_off]
      expect: &stays { 'galera::host[db1]': '"${resources_to_sync}" !~ /Galera_member/' }
    - &restart
      send: { restart_requests: { task: restart, member: db1 } }
      run: db1
    - expect: { 'galera::host[db1]': '"${resources_to_sync}" =~ /Galera_member/' }

  a donor finishes first, even if it has a fault:
    - *formed
    - run: db1
      resources:
        db1:
          Galera_observe:
            data: { <<: *running, local_state: Donor/Desynced, duties: { writer: { level: 'no', code: read_only } } }
    - *restart
    - expect: *stays
