# Votes and rebuilds in a cluster of three. `resources` stands in for the members' database servers.
plan: galera::cluster
files: [../../plans/cluster.plan]
members:
  db1: { plan: galera::host, set: { host: db1, address: 10.0.0.1 } }
  db2: { plan: galera::host, set: { host: db2, address: 10.0.0.2 } }
  db3: { plan: galera::host, set: { host: db3, address: 10.0.0.3 } }

resources:
  File: changed
  Galera_certificate: unchanged
  Galera_drain: { result: changed, data: { drained: true } }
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
  a member that a majority has voted out joins by itself:
    - &formed { run: [db1, db2, db3], event: install_complete }
    - resources:
        db1:
          Galera_observe:
            data: &out
              <<: *running
              running: false
              cluster_status: ~
              local_state: ~
              sql: none
              seqno: 9
              transfer_interrupted: true
              verdict: outvoted
    - &joins
      run: db1
      expect:
        galera::host[db1]: '"${resources_to_sync}" =~ /Galera_member/'

  the loser of a tie waits for an operator, and a member that was away keeps its data:
    - *formed
    - resources:
        db1: { Galera_observe: { data: { <<: *out, verdict: tied } } }
        db3: &down { Galera_observe: { data: { <<: *out, seqno: 8, transfer_interrupted: false, verdict: ~ } } }
    - &waits
      run: db1
      expect:
        galera::host[db1]: is_disputed() and $resources_to_sync.empty
    - run: db3
      expect:
        galera::host[db3]: needs_full_transfer()
    - send: { rebuild_requests: { member: db3, cancel: true } }
      refused: was away during a tied vote
    - send: { rebuild_requests: { member: db2, from: db1 } }
      refused: to continue with the data of db1
    - send: { rebuild_requests: { member: db2 } }
      refused: db2 may have the last copy
    - &rebuild { send: { rebuild_requests: { member: db1 } } }
    - *joins

  without a known vote, a member waits until a majority is Synced:
    - *formed
    - resources:
        db1: { Galera_observe: { data: { <<: *out, verdict: unclear } } }
        db3: *down
    - run: db3
    - *waits
    - resources:
        db3: { Galera_member: { result: changed, data: { started: true } }, Galera_observe: { data: *running } }
    - *joins

  a rebuild takes its donor, and ends when the member is Synced with new data:
    - *formed
    - send: { rebuild_requests: { member: db1, from: db3 } }
    - *joins
    - expect:
        galera::host[db1]: donors($the_member_map) =~ /= db3\n/ and gate_attributes() == { rebuild => '0.1' }
    - resources:
        db1:
          Galera_member: { result: changed, data: { started: true } }
          Galera_observe: { data: { <<: *running, rebuilt: '0.1' } }
      expect:
        galera::host[db1]: donors($the_member_map) =~ /= db2,db3/ and !needs_turn()
    - expect: overview({})['members'][0]['rebuild'] == 'done'

  a member is no preferred donor while it lacks its accounts:
    - *formed
    - resources:
        db2: { Galera_observe: { data: { <<: *running, accounts_lost: true } } }
    - run: db2
    - run: db1
      expect:
        galera::host[db1]: donors($the_member_map) =~ /= db3,,db3/ and !needs_turn()
    - expect: $nodes['db1'].report.avoided_donors == ['db2']
    - resources:
        db2: { Galera_observe: { data: *running } }
    - run: db2
    - run: db1
      expect:
        galera::host[db1]: donors($the_member_map) =~ /= db2,db3/

  a member that denies root access is rebuilt, too:
    - *formed
    - resources:
        db1:
          Galera_observe: { result: failed, data: { <<: *running, sql: denied, cluster_status: ~, local_state: ~ } }
    - run: db1
      expect:
        galera::host[db1]: $resources_to_sync.empty
    - *rebuild
    - *joins

  without room a rebuild is blocked until the operator gives the data up:
    - *formed
    - *rebuild
    - resources:
        db1: { Galera_member: { result: failed, data: { failed: true, unkept: no room } } }
    - run: db1
      expect: overview({})['members'][0]['rebuild'] == 'blocked'
    - send: { rebuild_requests: { member: db1, discard: true } }
      expect: overview({})['members'][0]['rebuild'] == 'pending'
    - run: db1
      expect:
        galera::host[db1]: gate_attributes()['keep'] == 'never'

  a rebuild that could do harm is refused:
    - *formed
    - send: { rebuild_requests: { member: db9 } }
      refused: has no member db9
    - send: { rebuild_requests: { member: db1, from: db1 } }
      refused: "db1 cannot be the donor: choose one of db2, db3"
    - send: { rebuild_requests: { member: db1, unavailable: [db2] } }
      refused: db2 is not Synced
