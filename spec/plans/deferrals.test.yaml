# Restarts of a cluster of three that wait for its window. The clock starts at midnight. `resources` stands in for the
# database servers; what it does not list stays in $resources_to_sync.
plan: galera::cluster
files: [../../plans/cluster.plan]
set: { window: { hours: '01:00-02:00', time_zone: UTC } }
members:
  db1: { plan: galera::host, set: { host: db1, address: 10.0.0.1 } }
  db2: { plan: galera::host, set: { host: db2, address: 10.0.0.2 } }
  db3: { plan: galera::host, set: { host: db3, address: 10.0.0.3 } }
  garb: { plan: galera::arbitrator, set: { host: garb, address: 10.0.0.4 } }

resources:
  File: changed
  Galera_certificate: unchanged
  Galera_refusal: failed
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
  a notified service waits for the window, and then restarts:
    - &formed
      run: [db1, db2, db3]
      event: install_complete
      expect: primaries().size == 3
    - &notified
      run: db1
      event: service_refreshed
      awaiting: 'permission to restart mariadb: the window for restarts is daily 01:00-02:00 (UTC)'
      expect: &untouched
        galera::host[db1]: $resources_to_sync.empty and !$draining.on and wait_for_turn()['later']
    - &no_turn { expect: $turn.number == 0 }
    - &in_window
      at: 1h
      run: db1
      expect: &drains { 'galera::host[db1]': '"${resources_to_sync}" =~ /Galera_drain/' }

  so does a setting that needs a restart, while the others are applied at once:
    - *formed
    - run: db1
      set: { override_options: { mysqld: { bind-address: 127.0.0.1, max_connections: 500 } } }
      resources: { db1: { Galera_settings: &pending { data: { applied: $resource.apply, pending: [mysqld/bind-address] } } } }
      expect:
        galera::host[db1]: $server.written =~ /max_connections/ and $server.written !~ /127/ and needs_restart()
    - expect: $turn.number == 0 and $trial_of == undef
    - *in_window

  a parameter that waits for the window holds up no setting, and does not reach the file with it:
    - *formed
    - run: db1
      set: { client_tls: { certificate: /a.pem, key: /a.key, names: [db] } }
      resources: { db1: { Galera_client_certificate: &certificate { data: { expires: 4000000000 } } } }
      expect:
        galera::host[db1]: needs_restart() and settings() =~ /ssl_cert/
    - run: db1
      set: { override_options: { mysqld: { max_connections: 500 } } }
      resources:
        Galera_certificate: unchanged
        Galera_observe: *synced
        db1:
          Galera_client_certificate: *certificate
          Galera_settings: { data: { applied: $resource.apply, pending: [] } }
      expect:
        galera::host[db1]:
          - '"${resources_to_sync}" =~ /80-galera.cnf/'
          - settings_in_file() =~ /bind-address/ and settings_in_file() !~ /ssl_cert/
    - resources: { File: changed, Galera_certificate: unchanged, Galera_observe: *synced }
      expect:
        galera::host[db1]:
          - $proven == $override_options and needs_restart()
          - $server.started_with =~ /max_connections = 500/ and $server.started_with !~ /ssl_cert/
    - *no_turn
    - run: db1
      set: { client_tls: ~ }
      expect:
        galera::host[db1]: '!needs_restart() and $server.written =~ /max_connections = 500/'

  so does an upgrade:
    - *formed
    - { run: db1, set: { package_ensure: latest }, resources: { db1: { Package: noop } }, awaiting: the window }
    - *no_turn
    - *in_window

  so does a restart for needrestart:
    - *formed
    - run: db1
      resources: { db1: { Galera_observe: { data: { <<: *running, restart_requested: true } } } }
      awaiting: the window
    - *no_turn
    - *in_window

  so does a reboot:
    - *formed
    - { run: db1, event: reboot_required, awaiting: permission to reboot db1, expect: *untouched }
    - *no_turn
    - *in_window

  without the parameter a waiting restart begins:
    - *formed
    - *notified
    - set: { window: ~ }
    - { run: db1, expect: *drains }

  a wish gets no turn if the window closes at the moment at which it could:
    - *formed
    - at: 25h
    - &catches_up
      run: db3
      resources: { db3: { Galera_observe: { data: { <<: *running, local_state: Joined, read_only: true } } } }
    - &asks { run: db1, event: service_refreshed, expect: "$nodes['db1'].wants_turn" }
    - { run: [db2, db3], resources: { db2: &reads { Galera_observe: { data: { <<: *running, read_only: true } } }, db3: *reads } }
    - set: { allow_read_only: true, window: { hours: '05:00-06:00' } }
    - *no_turn

  a member that has heard of the closed window asks again in the next one:
    - *formed
    - at: 1h
    - *catches_up
    - *asks
    - { at: 2h, run: db1, expect: "!$nodes['db1'].wants_turn and $announced['db1'].delayed" }

  an operator's restart does not wait, and does not let other members go first:
    - *formed
    - { run: db2, event: service_refreshed }
    - send: { restart_requests: { task: restart } }
    - { run: db2, awaiting: the window, expect: $turn.number == 0 }
    - { run: db1, expect: *drains }

  a maintenance does not wait:
    - *formed
    - *notified
    - { send: { maintenance_requests: { member: db1, reason: disks } }, run: db1, expect: *drains }

  a stop of the cluster does not wait:
    - *formed
    - *notified
    - { send: { stop_requests: true }, run: db1, expect: *drains }

  a rebuild does not wait:
    - *formed
    - { send: { rebuild_requests: { member: db1 } }, run: db1, expect: *drains }

  a member with rows that the others lack does not wait:
    - *formed
    - run: [db1, db2, db3]
      resources: { db1: { Galera_observe: { data: { <<: *running, forced: true, own_seqno: 9 } } } }
      expect: $nodes['db1'].missed != undef
    - expect: *drains

  a recovery does not wait:
    - *formed
    - *notified
    - &outage
      run: [db1, db2, db3]
      resources:
        File: changed
        Galera_member: unchanged
        Galera_observe: { data: { <<: *running, running: false, held: true, cluster_status: ~, local_state: ~, sql: none } }
    - &recovers { run: [db1, db2, db3], expect: $right != undef }

  nor does it with an unknown time zone:
    - { set: { window: { hours: '00:00-24:00', time_zone: Europe/Berln } }, dead_letters: no time zone }
    - *formed
    - expect: overview({}).notices.any |$one| { $one.text =~ /never opens.*Europe.Berln/ }
    - *outage
    - *recovers

  a member that refuses clients does not wait:
    - *formed
    - run: db1
      event: service_refreshed
      resources: { db1: { Galera_observe: &refusing { data: { <<: *running, client_refusal: no connection } } } }
      expect: *drains

  one whose probe has no result does:
    - *formed
    - run: db1
      event: service_refreshed
      resources: { db1: { Galera_observe: &unproven { data: { <<: *running, client_refusal: timed out, client_unknown: true } } } }
      expect: *untouched
    - *no_turn

  a server that does not take its old values again does not wait:
    - *formed
    - run: db1
      set: { override_options: { mysqld: { init_connect: typo } } }
      resources: { db1: { Galera_settings: { result: failed, data: { lockout: it fails, restored: false } } } }
      expect: *drains

  a bad setting is taken back in the same turn, although the window has closed:
    - *formed
    - &bad_setting
      at: 119m
      run: db1
      set: { override_options: { mysqld: { bind-address: 127.0.0.1 } } }
      resources: { db1: { Galera_settings: *pending, Galera_drain: &drained { result: changed, data: { drained: true } } } }
      expect: &restarts { 'galera::host[db1]': '"${resources_to_sync}" =~ /Galera_member/ and $draining.on' }
    - &back_late
      at: 120m
      resources: { File: changed, db1: { Galera_member: &started { result: changed, data: { started: true } } } }
    - resources: { File: changed, Galera_refusal: failed, db1: { Galera_observe: *refusing } }
      expect: *restarts
    - expect: $turn == { number => 1, of => 'db1' }

  also if the probe has no result since the change:
    - *formed
    - *bad_setting
    - *back_late
    - { resources: { File: changed, Galera_refusal: failed, db1: { Galera_observe: *unproven } }, expect: *restarts }

  a turn that was given in the window is returned after it:
    - *formed
    - { at: 110m, run: db2, event: service_refreshed }
    - { run: db1, event: service_refreshed, awaiting: its turn to restart }
    - at: 115m
      resources: { db2: { Galera_drain: *drained, Galera_member: *started } }
    - { run: db2, expect: $turn.of == 'db1' }
    - { at: 3h, run: db1, expect: *untouched }
    - expect: $turn == { number => 2, of => undef }

  a member that is being drained when the window closes takes clients again:
    - *formed
    - { at: 119m, run: db1, event: service_refreshed, expect: *drains }
    - at: 120m
    - { resources: { db1: { Galera_drain: *drained } }, expect: *untouched }
    - expect: $turn.of == undef

  a reboot that has begun keeps its turn when the window closes:
    - *formed
    - at: 119m
      run: db1
      event: reboot_required
      resources: { db1: { Galera_drain: *drained } }
    - at: 120m
    - resources: { db1: { Galera_reboot: changed } }
      expect: { 'galera::host[db1]': $resources_to_sync.empty and $draining.on }
    - expect: $turn.of == 'db1'

  an arbitrator gives back a late turn, too:
    - set: { cluster_size: 4 }
    - run: [db1, db2, db3, garb]
      event: install_complete
      resources:
        File: changed
        Exec: unchanged
        Group: unchanged
        Service: unchanged
        Galera_certificate: unchanged
        Galera_observe: { data: { <<: *running, cluster_size: 4 } }
    - { at: 110m, run: db2, event: service_refreshed }
    - { run: garb, event: service_refreshed, awaiting: its turn to restart }
    - { at: 115m, resources: { db2: { Galera_drain: *drained, Galera_member: *started } } }
    - { run: db2, expect: $turn.of == 'garb' }
    - { at: 3h, run: garb, expect: { 'galera::arbitrator[garb]': $server.changed } }
    - expect: $turn.of == undef
