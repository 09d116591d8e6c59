# db3 has left the cluster at position 20. `resources` stands in for the members' database servers.
plan: galera::cluster
files: [../../plans/cluster.plan]
set: { own_keys: false }
members:
  db1: { plan: galera::host, set: { host: db1, address: 10.0.0.1 } }
  db2: { plan: galera::host, set: { host: db2, address: 10.0.0.2 } }
  db3: { plan: galera::host, set: { host: db3, address: 10.0.0.3 } }

resources:
  File: changed
  Galera_certificate: unchanged
  Galera_member: unchanged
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
      seqno: 30
      own_seqno: 20
      sql: ok

tests:
  S34 a member that rejoins at a seqno that the others gave out again keeps its data aside, and takes theirs:
    - &formed { run: [db1, db2, db3], event: install_complete }
    - resources:
        db1: &survivor
          Galera_observe:
            data:
              <<: *running
              components:
                - &before { state_uuid: U, from: 1, to: 5, since: 1, members: [db1, db2, db3] }
                - &pair { state_uuid: U, from: 20, to: 24, since: 20, members: [db1, db2] }
                - &after { state_uuid: U, from: 25, to: 25, since: 20, members: [db1, db2, db3] }
        db2: *survivor
        db3:
          Galera_observe:
            data: &back { <<: *running, components: [*before, &late { <<: *after, since: 25 }], departures: [20] }
    - run: [db1, db2, db3]
      resources: { Galera_drain: { data: { drained: false, reason: not yet } } }
      expect:
        - $nodes['db3'].missed.seqno == -1 and $nodes['db1'].missed == undef and $nodes['db2'].missed == undef
        - &told '"${overview({}).notices}" =~ /up to position 20, and the cluster has lost/'
    - resources:
        db3:
          Galera_observe:
            data: &replaced { <<: *running, invocation: start-2, own_seqno: -1, components: [*late], kept_copies: [/kept] }
    - { run: db3, expect: ["$nodes['db3'].missed == undef", *told] }
    - resources: { db3: { Galera_observe: { data: { <<: *replaced, kept_copies: [] } } } }
    - { run: db3, expect: '"${overview({}).notices}" !~ /has lost/' }

  S34 the same before it has started:
    - *formed
    - resources:
        db1: *survivor
        db3:
          Galera_observe:
            data: { <<: *back, running: false, cluster_status: ~, local_state: ~, sql: none, seqno: 20, components: [*before] }
    - { run: [db1, db3], expect: "$nodes['db3'].missed.seqno == -1" }

  S34 an ordinary departure is below the next component:
    - *formed
    - resources: { db1: *survivor, db2: *survivor, db3: { Galera_observe: { data: { <<: *back, departures: [19] } } } }
    - &no_alarm { run: [db1, db2, db3], expect: "members().all |$_, $node| { !$node.missed }" }

  S34 a seqno beyond what the others have recorded proves nothing:
    - *formed
    - resources:
        db1: { Galera_observe: { data: { <<: *running, components: [*before, { <<: *pair, from: 18, to: 19 }, *after] } } }
        db3: { Galera_observe: { data: *back } }
    - *no_alarm

  S34 nor does a departure under another node name:
    - *formed
    - resources:
        db1: *survivor
        db3: { Galera_observe: { data: { <<: *back, components: [{ <<: *before, from: 6, to: 6, members: [db1, db2, old] }, *late] } } }
    - *no_alarm

  S34 the status is not healthy before any agent has run, and asks for the runs:
    - *formed
    - expect: >-
        [[20, 'degraded', /db3.*own_rows|own_rows.*db3/, 3], [19, 'healthy', /\A\[\]\z/, 0]].all |$case| {
          $up = { server => 'running', cluster_status => 'Primary', local_state => 'Synced', client => 'served', seqno => 30 }
          $before = { state_uuid => 'U', from => 1, to => 5, since => 1, members => ['db1', 'db2', 'db3'] }
          $pair = { state_uuid => 'U', from => 20, to => 24, since => 20, members => ['db1', 'db2'] }
          $after = $before + { from => 25, to => 25 }
          $all = members().map |$name, $node| {
            $own = if $name == 'db3' { { components => [$before, $after], departures => [$case[0]] } } else { { components => [$before, $pair, $after] } }
            [$node.host, { recent => true, seen => $up + $own }]
          }
          $it = overview(Hash($all))
          $it.health == $case[1] and "${it.problems}" =~ $case[2] and $it.members.filter |$one| { $one.run }.size == $case[3]
        }
