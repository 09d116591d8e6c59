# Planned work that must not cause an outage, in a cluster of three. `resources` stands in for the database servers.
plan: galera::cluster
files: [../../plans/cluster.plan]
members:
  db1: { plan: galera::host, set: { host: db1, address: 10.0.0.1 } }
  db2: { plan: galera::host, set: { host: db2, address: 10.0.0.2 } }
  db3: { plan: galera::host, set: { host: db3, address: 10.0.0.3 } }

resources:
  File: changed
  Galera_certificate: unchanged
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
      cluster_size: 3
      replication: tls
      state_uuid: 6f1c2a9e-0000-11ef-8000-000000000001
      seqno: 7
      sql: ok

tests:
  the others recover although a member in maintenance has got empty disks:
    - &formed
      run: [db1, db2, db3]
      event: install_complete
      expect: primaries().size == 3
    - &maintenance
      send: { maintenance_requests: { member: db3, reason: disks } }
      run: db3
    - &stopped
      resources:
        db3: &stops
          Galera_drain: &drained { result: changed, data: { drained: true } }
          Galera_stop: changed
          Galera_observe: &down
            data: &held { <<: *running, running: false, held: true, cluster_status: ~, local_state: ~, sql: none }
    - &emptied
      run: db3
      resources: { db3: { Galera_observe: { data: { <<: *held, state_uuid: ~, seqno: -1, user_data: false } } } }
    - &outage
      run: [db1, db2]
      resources:
        db1: { Galera_observe: *down, Galera_member: unchanged }
        db2: { Galera_observe: *down, Galera_member: unchanged }
    - &recovers
      run: db1
      expect: $right.dig('to') == 'db1' and in_maintenance().keys == ['db3']

  they also recover if it has got an older copy of its data:
    - *formed
    - *maintenance
    - *stopped
    - run: db3
      resources: { db3: { Galera_observe: { data: { <<: *held, seqno: 3 } } } }
    - *outage
    - *recovers

  they wait if the old disks had the newest data:
    - *formed
    - *maintenance
    - resources:
        db3: { Galera_drain: *drained, Galera_stop: changed, Galera_observe: { data: { <<: *held, seqno: 8 } } }
    - *emptied
    - *outage
    - &waits
      run: db1
      awaiting: the position of db3
      expect: $right == undef

  after a disk that failed before the maintenance, they wait if that member was in their last component:
    - *formed
    - *emptied
    - *maintenance
    - run: [db1, db2]
      resources:
        db1: { Galera_observe: { data: { <<: *held, companions: [a, b, c] } }, Galera_member: unchanged }
        db2: { Galera_observe: { data: { <<: *held, companions: [b, a, c] } }, Galera_member: unchanged }
        db3: &empty
          Galera_member: unchanged
          Galera_observe: { data: { <<: *held, state_uuid: ~, seqno: -1, user_data: false } }
    - run: db3
    - *waits

  and recover if it was not:
    - *formed
    - *emptied
    - *maintenance
    - run: [db1, db2]
      resources:
        db1: { Galera_observe: { data: { <<: *held, companions: [a, b] } }, Galera_member: unchanged }
        db2: { Galera_observe: { data: { <<: *held, companions: [b, a] } }, Galera_member: unchanged }
        db3: *empty
    - run: db3
    - *recovers

  an excluded member stays in maintenance:
    - *formed
    - *maintenance
    - *stopped
    - send: { exclusions: db3 }
    - run: db3
      expect: in_maintenance().keys == ['db3']
    - expect: { 'galera::host[db3]': $resources_to_sync.empty }

  the maintenance of an excluded member can be ended:
    - *formed
    - *maintenance
    - *stopped
    - send: { exclusions: db3 }
    - send: { maintenance_requests: { member: db3 } }
    - run: db3
      expect: { 'galera::host[db3]': '"${resources_to_sync}" =~ /Galera_member/' }

  the only writer is stopped only if the operator allows it:
    - *formed
    - &one_writer
      run: [db1, db2]
      resources:
        db1: &reads { Galera_observe: { data: { <<: *running, read_only: true } } }
        db2: *reads
    - send: { maintenance_requests: { member: db3, reason: disks } }
      refused: "no member would take writes: read_only on db1, db2"
    - send: { restart_requests: { task: restart } }
      refused: without db3 no member would take writes
    - send: { maintenance_requests: { member: db3, reason: disks, allow_read_only: true } }
      run: db3
      expect: &drains { 'galera::host[db3]': '"${resources_to_sync}" =~ /Galera_drain/' }

  a member of a cluster that takes no writes at all may stop:
    - *formed
    - *one_writer
    - { run: db3, resources: { db3: *reads } }
    - *maintenance
    - expect: *drains

  the member with all the weight is stopped only with the whole cluster:
    - *formed
    - run: [db1, db2]
      resources:
        db1: &light { Galera_observe: { data: { <<: *running, weight: 0 } } }
        db2: *light
    - send: { maintenance_requests: { member: db3, reason: disks, allow_read_only: true } }
      refused: "no quorum: pc.weight is 0 on db1, db2"
    - { send: { stop_requests: true }, run: db3, expect: *drains }

  a member that becomes the only writer during its drain takes clients again:
    - *formed
    - *maintenance
    - *one_writer
    - resources: { db3: { Galera_drain: *drained } }
      awaiting: "a safe moment to stop mariadb: without db3 no member would take writes"
      expect: { 'galera::host[db3]': $resources_to_sync.empty and !$draining.on }

  the restart of the only writer waits without the turn, until the site allows it:
    - *formed
    - *one_writer
    - run: db3
      event: service_refreshed
      awaiting: without db3 no member would take writes
      expect: $turn.of == undef and $announced['db3'].delayed
    - set: { allow_read_only: true }
    - { run: db3, expect: *drains }

  restarts end at a member that refuses clients:
    - *formed
    - run: db1
      resources: { db1: { Galera_observe: { data: { <<: *running, client_refusal: no connection } } } }
    - run: db3
      event: service_refreshed
      awaiting: db1 refuses clients
    - { run: db1, event: service_refreshed, expect: $turn.of == 'db1' }

  a preview names the events that no other member runs:
    - *formed
    - run: [db1, db3]
      resources:
        db1: { Galera_observe: { data: { <<: *running, events: [shop.both] } } }
        db3: { Galera_observe: { data: { <<: *running, events: [shop.both, shop.bill] } } }
      expect:
        - 'stop_warnings("db3")[0] =~ /run nowhere while db3 is stopped: shop.bill;/'
        - stop_warnings('db1').empty

  an agent runs when its watcher sees something else than the member has announced:
    - *formed
    - expect: >-
        [{}, { read_only => true }, { weight => 0 }, { events => { '`a`.`b`' => 'runs' } },
          { events => { '`a`.`b`' => 'replica' } }].map |$news| {
          $sighting = { server => 'running', cluster_status => 'Primary', local_state => 'Synced', client => 'served' }
          "${overview({ $nodes['db1'].host => { recent => true, seen => $sighting + $news } })}" =~ /offers has changed/
        } == [false, true, true, true, false]

  a pending reboot is in the status, and can be called off:
    - *formed
    - *maintenance
    - *stopped
    - run: db1
      event: reboot_required
      expect: &announced '"${overview({})}" =~ /will reboot in its turn/'
    - &cancel
      send: { restart_requests: { task: cancel } }
      expect: &silent '"${overview({})}" !~ /will reboot|waits with a restart/'
    - run: db1
      expect: &stays { 'galera::host[db1]': '!needs_reboot()' }
    - { run: db1, event: reboot_required, expect: *announced }

  a reboot that a file asks for stays called off until the file is written again:
    - *formed
    - *maintenance
    - *stopped
    - &asked
      run: db1
      event: &files { message: reboot_files, data: [/run/due] }
      resources: { db1: { Galera_observe: { data: { <<: *running, files: { /run/due: '1.0' } } } } }
      expect: *announced
    - *cancel
    - { run: db1, event: *files, expect: *stays }
    - run: db1
      event: *files
      resources: { db1: { Galera_observe: { data: { <<: *running, files: { /run/due: '2.0' } } } } }
      expect: *announced

  it ends with the class:
    - *formed
    - *maintenance
    - *stopped
    - *asked
    - { run: db1, expect: *silent }
    - expect: *stays

  it ends with the file:
    - *formed
    - *maintenance
    - *stopped
    - *asked
    - { run: db1, event: *files, resources: { db1: { Galera_observe: *synced } }, expect: *silent }
    - expect: *stays
