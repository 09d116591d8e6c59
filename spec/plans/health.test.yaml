# The health, by what the watchers of db1, db2 and db3 report. `resources` stands in for their database servers.
plan: galera::cluster
files: [../../plans/cluster.plan]
set: { own_keys: false }
members:
  db1: { plan: galera::host, set: { host: db1, address: 10.0.0.1 } }
  db2: { plan: galera::host, set: { host: db2, address: 10.0.0.2 } }
  db3: { plan: galera::host, set: { host: db3, address: 10.0.0.3 } }
  garb: { plan: galera::arbitrator, set: { host: garb, address: 10.0.0.4 } }

resources:
  File: changed
  Galera_certificate: unchanged
  Galera_observe:
    data:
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
      seqno: 7
      own_seqno: 7
      sql: ok

tests:
  a refused client degrades the cluster:
    - &formed { run: [db1, db2, db3], event: install_complete }
    - expect: >-
        [
          [[{ client => 'refused', client_cause => 'init_connect', client_reason => 'typo' }, {}, {}], 'degraded',
            /does not serve clients: typo.*correct init_connect/],
        ].all |$case| {
          $up = { server => 'running', cluster_status => 'Primary', local_state => 'Synced', client => 'served' }
          $all = $case[0].map |$i, $news| { [$nodes["db${$i + 1}"].host, { recent => true, seen => $up + $news }] }
          overview(Hash($all)).then |$it| { $it.health == $case[1] and "${it.problems}${it.notices}" =~ $case[2] }
        }

  without a verdict of the probe the health is unknown:
    - *formed
    - expect: >-
        [
          [[{}, {}, {}], 'healthy', /\A(?!.*text)/],
          [[{ client => undef }, {}, {}], 'unknown', /no watcher reports/],
          [[{ client => 'unknown' }, {}, {}], 'unknown', /no result yet/],
        ].all |$case| {
          $up = { server => 'running', cluster_status => 'Primary', local_state => 'Synced', client => 'served' }
          $all = $case[0].map |$i, $news| { [$nodes["db${$i + 1}"].host, { recent => true, seen => $up + $news }] }
          overview(Hash($all)).then |$it| { $it.health == $case[1] and "${it.problems}${it.notices}" =~ $case[2] }
        }

  stalled writes degrade the cluster:
    - *formed
    - expect: >-
        [
          [[{ writes_stalled => true }, {}, {}], 'degraded', /commits nothing/],
        ].all |$case| {
          $up = { server => 'running', cluster_status => 'Primary', local_state => 'Synced', client => 'served' }
          $all = $case[0].map |$i, $news| { [$nodes["db${$i + 1}"].host, { recent => true, seen => $up + $news }] }
          overview(Hash($all)).then |$it| { $it.health == $case[1] and "${it.problems}${it.notices}" =~ $case[2] }
        }

  each 503 is in the status:
    - *formed
    - expect: >-
        [
          [[{ health_port => 'donor' }, { health_port => 'read_only' }, { health_port => 'available' }], 'healthy',
            /503 while it is read-only/],
          [[{ health_port => 'donor' }, { health_port => 'read_only' }, { health_port => 'draining' }], 'degraded',
            /all health ports answer 503/],
          [[{ health_port => 'a new cause' }, { health_port => 'available' }, {}], 'degraded',
            /fails the health checks/],
        ].all |$case| {
          $up = { server => 'running', cluster_status => 'Primary', local_state => 'Synced', client => 'served' }
          $all = $case[0].map |$i, $news| { [$nodes["db${$i + 1}"].host, { recent => true, seen => $up + $news }] }
          overview(Hash($all)).then |$it| { $it.health == $case[1] and "${it.problems}${it.notices}" =~ $case[2] }
        }

  the 503 of an arbitrator is no problem:
    - { run: [db1, db2, garb], event: install_complete }
    - expect: >-
        { server => 'running', cluster_status => 'Primary', local_state => 'Synced', client => 'served' }.then |$up| {
          $servers = ['db1', 'db2'].map |$name| { [$nodes[$name].host, { recent => true, seen => $up }] }
          $garb = { recent => true, seen => { server => 'running', health_port => 'fault' } }
          overview(Hash($servers) + { $nodes['garb'].host => $garb }).health
        } == 'healthy'

  a disabled agent is a notice, and is named when it is needed:
    - *formed
    - expect: >-
        [
          [[{ agent => 'disabled' }, {}, {}], 'healthy', /has a disabled agent/],
          [[{ agent => 'disabled', server => 'down' }, { server => 'held' }, { server => 'held' }], 'down',
            /its agent is disabled/],
        ].all |$case| {
          $up = { server => 'running', cluster_status => 'Primary', local_state => 'Synced', client => 'served' }
          $all = $case[0].map |$i, $news| { [$nodes["db${$i + 1}"].host, { recent => true, seen => $up + $news }] }
          overview(Hash($all)).then |$it| { $it.health == $case[1] and "${it.problems}${it.notices}" =~ $case[2] }
        }

  a rebuild is advised for a failed server, only while others serve:
    - *formed
    - expect: >-
        [
          [[{ server => 'failed' }, {}, {}], 'degraded', /galera rebuild \S+ db1/],
          [[{ server => 'failed' }, { server => 'failed' }, { server => 'failed' }], 'down', /\A(?!.*galera rebuild)/],
        ].all |$case| {
          $up = { server => 'running', cluster_status => 'Primary', local_state => 'Synced', client => 'served' }
          $all = $case[0].map |$i, $news| { [$nodes["db${$i + 1}"].host, { recent => true, seen => $up + $news }] }
          overview(Hash($all)).then |$it| { $it.health == $case[1] and "${it.problems}${it.notices}" =~ $case[2] }
        }

  a finding stays, unless its rivals have been rebuilt:
    - *formed
    - expect: >-
        [
          [[{ work => { findings => { tables => [{ key => 'k', text => 't differs' }] } } }, {}, {}], 'degraded',
            /t differs.*galera rebuild \S+ db1/],
          [[{ work => { findings => { tables => [{ key => 'k', text => 't differs', rivals => ['db2'] }] } } },
            { work => { findings => { tables => [{ key => 'k', text => 't differs', rivals => ['db1'] }] } } }, {}],
            'degraded', /--from MEMBER/],
          [[{ work => { findings => { tables => [{ key => 'k', text => 't differs', rivals => ['db2'] }] } } }, {}, {}],
            'healthy', /\A(?!.*t differs)/],
          [[{ work => { findings => { tables => [{ key => 'k', text => 't differs', replicated => false }] } } }, {},
            {}], 'healthy', /t differs/],
        ].all |$case| {
          $up = { server => 'running', cluster_status => 'Primary', local_state => 'Synced', client => 'served' }
          $all = $case[0].map |$i, $news| { [$nodes["db${$i + 1}"].host, { recent => true, seen => $up + $news }] }
          overview(Hash($all)).then |$it| { $it.health == $case[1] and "${it.problems}${it.notices}" =~ $case[2] }
        }

  an event that runs twice or nowhere is a notice:
    - *formed
    - expect: >-
        [
          [[{ events => { e => 'runs' } }, { events => { e => 'runs' } }, { events => { e => 'replica' } }], 'healthy',
            /e runs on each of db1, db2/],
          [[{ events => { e => 'replica' } }, { events => { e => 'replica' } }, { events => { e => 'replica' } }],
            'healthy', /on no member.*EVENT e ENABLE/],
          [[{ events => { e => 'enabled' } }, { events => { e => 'replica' } }, { events => { e => 'replica' } }],
            'healthy', /on db1, where it is enabled/],
          [[{ events => { e => 'runs' } }, { events => { e => 'replica' } }, { events => { e => 'replica' } }],
            'healthy', /\A(?!.*event)/],
          [[{ events => { e => 'disabled' } }, { events => { e => 'replica' } }, { events => { e => 'replica' } }],
            'healthy', /\A(?!.*event)/],
          [[{ events => { e => 'replica' } }, { events => { e => 'replica' } }, {}], 'healthy', /\A(?!.*event)/],
        ].all |$case| {
          $up = { server => 'running', cluster_status => 'Primary', local_state => 'Synced', client => 'served' }
          $all = $case[0].map |$i, $news| { [$nodes["db${$i + 1}"].host, { recent => true, seen => $up + $news }] }
          overview(Hash($all)).then |$it| { $it.health == $case[1] and "${it.problems}${it.notices}" =~ $case[2] }
        }
