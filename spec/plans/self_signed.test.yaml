# The self-signed certificate for clients. The clock starts at midnight. `resources` stands in for the database servers;
# what it does not list stays in $resources_to_sync.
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
  a new member creates it before its first start:
    - resources:
        db1: &two { Galera_observe: { data: { <<: *running, cluster_size: 2 } } }
        db2: *two
        db3: { Galera_observe: { data: { run: $run, boot_id: boot-1, running: false, held: true, user_data: false, self_signed: missing } } }
    - { run: [db1, db2], event: install_complete }
    - run: db3
      event: install_complete
      expect:
        galera::host[db3]: '"${resources_to_sync}" =~ /(?m)Galera_self_signed_certificate.*Galera_member/'

  a running member restarts for it in its turn, within the window:
    - &formed
      run: [db1, db2, db3]
      event: install_complete
      expect: primaries().size == 3
    - run: db1
      resources: { db1: { Galera_observe: { data: &unused { <<: *running, self_signed: unused } } } }
      awaiting: the window
      expect:
        galera::host[db1]: $resources_to_sync.empty and why_restart() =~ /TLS/
    - at: 1h
      run: db1
      expect:
        galera::host[db1]: '"${resources_to_sync}" =~ /Galera_drain/'

  a member with the zero state UUID does not:
    - *formed
    - run: db1
      resources: { db1: { Galera_observe: { data: { <<: *unused, state_uuid: null } } } }
      expect:
        galera::host[db1]: $here.self_signed == 'unused' and !needs_restart()

  a member that cannot create it serves on, without a restart:
    - *formed
    - run: db1
      resources:
        db1: { Galera_observe: { data: { <<: *running, self_signed: missing } }, Galera_self_signed_certificate: failed }
      expect:
        galera::host[db1]: $self_signed_in == $seen.run and $resources_to_sync.empty and !needs_restart()

  a member whose client_tls has not passed the check does not restart for it:
    - *formed
    - run: db1
      set: { client_tls: { certificate: /a.pem, key: /a.key, names: [db] } }
      resources: { db1: { Galera_observe: { data: *unused }, Galera_client_certificate: failed } }
      expect:
        galera::host[db1]: $here.self_signed == 'unused' and !needs_restart()
