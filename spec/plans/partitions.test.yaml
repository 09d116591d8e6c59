# The network splits a cluster of two. `resources` stands in for the members' database servers.
plan: galera::cluster
files: [../../plans/cluster.plan]
set: { cluster_size: 2 }
members:
  db1: { plan: galera::host, set: { host: db1, address: 10.0.0.1 } }
  db2: { plan: galera::host, set: { host: db2, address: 10.0.0.2 } }

resources:
  File: changed
  Galera_certificate: unchanged
  Galera_member: { data: { started: false } }
  Galera_observe:
    data: &synced
      run: $run
      boot_id: boot-1
      invocation: start-1
      running: true
      held: false
      user_data: true
      cluster_status: Primary
      local_state: Synced
      cluster_size: 2
      last_view: 2
      replication: tls
      state_uuid: 6f1c2a9e-0000-11ef-8000-000000000001
      seqno: 7
      sql: ok

tests:
  servers that are cut off keep running, and the cluster names the network:
    - &formed { run: [db1, db2], event: install_complete }
    - &split
      resources:
        db1:
          Galera_observe:
            data: &one
              <<: *synced
              held: true # so that a member that is asked to stop tries it only once
              cluster_status: non-Primary
              local_state: Initialized
              cluster_size: 1
              companions: [a, b]
              unreachable: [10.0.0.2]
        db2: { Galera_observe: { data: &two { <<: *one, companions: [b, a], unreachable: [10.0.0.1] } } }
      run: [db1, db2]
    - &waits
      at: 30s
      expect:
        - $round == 0
        - "missing()['for'] =~ /network .*: db1 cannot reach db2; db2 cannot reach db1/"

  servers that reach each other again get time to merge, and are stopped if they do not:
    - *formed
    - *split
    - *waits
    - resources: { db1: { Galera_observe: { data: { <<: *one, unreachable: [] } } } }
    - { at: 40s, expect: $round == 0 }
    - { at: 50s, expect: $round == 1 }

  the wait ends when a server of the component stops:
    - *formed
    - *split
    - *waits
    - resources: { db1: { Galera_observe: { data: { <<: *one, running: false, cluster_status: ~, sql: none } } } }
    - { at: 33s, expect: $round == 1 }

  a server that was spared for its state transfer is stopped in the same run when the other side is gone:
    - *formed
    - resources:
        db1: { Galera_observe: { data: { <<: *one, running: false, cluster_status: ~, sql: none } } }
        db2:
          Galera_observe:
            data: &spared
              <<: *two
              held: false
              connected: true
              spared: $resource.hold
              safe_to_bootstrap: $resource.hold # shows whether the last check was to stop the server
      run: [db1, db2]
    - { at: 20s, expect: { "galera::host[db2]": $the_round == 1 and !$here.safe_to_bootstrap } }
    - resources: { db2: { Galera_observe: { data: { <<: *spared, connected: false } } } }
    - { at: 21s, expect: { "galera::host[db2]": $here.safe_to_bootstrap == true } }

  the wait ends when an operator chooses a member:
    - *formed
    - *split
    - *waits
    - { send: { accepted_losses: db1 }, expect: $round == 1 }

  nobody waits for a component that has lost a server:
    - *formed
    - resources:
        db1: { Galera_observe: { data: { <<: *one, companions: [a, b, c] } } }
        db2: { Galera_observe: { data: { <<: *two, companions: [b, a, c] } } }
      run: [db1, db2]
    - { at: 30s, expect: $round == 1 }

  a server that is cut off from the Primary members is not restarted while it reconnects:
    - *formed
    - { resources: { db1: { Galera_observe: { data: *one } } }, run: db1 }
    - at: 28s
    - resources: { db1: { Galera_observe: { data: { <<: *one, unreachable: [] } } } }
    - { at: 40s, expect: { "galera::host[db1]": $here.apart == 0 } }
    - { at: 55s, expect: { "galera::host[db1]": $here.apart >= 10 } }

  a start that the network has prevented is repeated in the same run when that is back:
    - *formed
    - *split
    - *waits
    - resources:
        db1:
          Galera_observe: { data: &stopped { <<: *one, running: false, cluster_status: ~, sql: none } }
          Galera_bootstrap: { data: { started: false, grant: $resource.grant, reason: no route to host } }
        db2: { Galera_observe: { data: { <<: *two, running: false, cluster_status: ~, sql: none } } }
    - { at: 50s, expect: $grants == 2 and !is_armed() }
    - resources: { db1: { Galera_observe: { data: { <<: *stopped, unreachable: [] } } } }
    - { at: 53s, expect: is_armed() }

  a start that another server has prevented is repeated in the same run when that has stopped:
    - *formed
    - *split
    - *waits
    - &answered
      resources:
        db1:
          Galera_observe: { data: &alone { <<: *stopped, unreachable: [], not_listening: [] } }
          Galera_bootstrap: { data: { started: false, grant: $resource.grant, answering: [10.0.0.2] } }
        db2: { Galera_observe: { data: { <<: *two, running: false, cluster_status: ~, sql: none } } }
    - { at: 50s, expect: $grants == 2 and !is_armed() }
    - resources: { db1: { Galera_observe: { data: { <<: *alone, not_listening: [10.0.0.2] } } } }
    - { at: 53s, expect: is_armed() }

  a member whose start another server has prevented does not try again while that may still run:
    - *formed
    - *split
    - *waits
    - *answered
    - { at: 50s, expect: $grants == 2 and !is_armed() }
    - resources: { db1: { Galera_observe: { data: { <<: *alone, unreachable: [10.0.0.2] } } } }
    - { at: 90s, expect: $grants == 2 and !is_armed() }
