# galera::cluster with real galera::host members. `resources` stands in for their database servers.
set: { cluster_size: 2, own_keys: false }
members:
  db1: { plan: galera::host, set: { host: db1, address: 10.0.0.1 } }
  db2: { plan: galera::host, set: { host: db2, address: 10.0.0.2 } }

resources:
  File: changed
  Galera_observe:
    data: &stopped { run: $run, boot_id: boot-1, running: false, held: true, seqno: -1, user_data: false }

tests:
  the leader bootstraps a new cluster, and then the follower joins:
    - run: [db1, db2]
      event: install_complete
      awaiting: leader db1
      expect:
        - overview({})['members'].map |$one| { $one['role'] } == [0, 1]
        - "!overview({})['bootstrapped']"

    - resources:
        db1:
          Galera_bootstrap: { result: changed, data: { started: true, failed: false, grant: $resource.grant } }
          Galera_observe: &synced
            data:
              <<: *stopped
              running: true
              held: false
              cluster_status: Primary
              local_state: Synced
              replication: tls
              state_uuid: 6f1c2a9e-0000-11ef-8000-000000000001
              seqno: 1
      expect:
        - overview({})['bootstrapped']
        - overview({})['members'].map |$one| { $one['state'] } == ['was Primary/Synced', 'was stopped']

    - resources:
        db2:
          Galera_member: { result: changed, data: { started: true, failed: false } }
          Galera_observe: *synced
      expect: overview({})['members'].all |$one| { $one['state'] == 'was Primary/Synced' }
