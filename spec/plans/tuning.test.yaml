# Changed settings of a member. `resources` stands in for the database servers. What a step does not list there stays in
# $resources_to_sync, so a test that ends with an empty queue has requested nothing else.
plan: galera::cluster
files: [../../plans/cluster.plan]
set: { cluster_size: 2, own_keys: false }
members:
  db1:
    plan: galera::host
    set: { host: db1, address: 10.0.0.1, override_options: &good { mysqld: { max_connections: 200 } } }
  db2: { plan: galera::host, set: { host: db2, address: 10.0.0.2 } }

resources: &quiet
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
      cluster_size: 2
      replication: tls
      state_uuid: 6f1c2a9e-0000-11ef-8000-000000000001
      seqno: 7
      sql: ok

tests:
  a run without a change requests no check:
    - &formed
      run: [db1, db2]
      event: install_complete
      resources:
        File: changed
        Galera_certificate: unchanged
        Galera_observe: *synced
        Galera_settings: &checked { data: { applied: false, has_file: true } }
      expect: &has_good
        galera::host[db1]:
          - $resources_to_sync.empty
          - $proven == { mysqld => { max_connections => 200 } }
          - $server.written =~ /\[mysqld\]\nmax_connections = 200\n/ and $server.written !~ /300/
          - "!needs_restart() and !$acting"
    - run: db1
      resources: *quiet
      expect: *has_good

  stunnel and sst_tls may come in the same run:
    - *formed
    - run: db1
      resources: { File: changed, Galera_observe: { data: { <<: *running, stunnel: false } } }
    - run: db1
      set: { sst_tls: true }
      resources: { File: changed, Galera_observe: { data: { <<: *running, stunnel: true } } }
      expect:
        galera::host[db1]: $server.written =~ /ssl-mode = VERIFY_CA/

  a member installs stunnel once in a run, and sends clear text until the others have it, too:
    - *formed
    - run: db1
      set: { stunnel_package: stunnel4 }
      resources: { File: changed, Galera_observe: { data: { <<: *running, stunnel: false } } }
      expect:
        galera::host[db1]: '"${resources_to_sync}" =~ /Package\[.stunnel4/'
    - resources: { File: changed, Package: failed, Galera_observe: { data: { <<: *running, stunnel: false } } }
      expect:
        galera::host[db1]: $resources_to_sync.empty and $seen.sst_tls == 'lacking' and $server.written =~ /= DISABLED/
    - run: db1
      resources:
        File: changed
        Galera_observe: { data: { <<: *running, stunnel: true, sst_ssl_mode: DISABLED } }
      expect:
        galera::host[db1]: $seen.sst_tls == 'ready' and $server.written =~ /= DISABLED/

  a dynamic setting is applied and written without a turn:
    - *formed
    - run: db1
      set: { override_options: &dynamic { mysqld: { max_connections: 300 } } }
      resources: &applies
        File: changed
        Galera_observe: *synced
        Galera_settings: &applied { data: { applied: true, pending: [] } }
      expect: &has_dynamic
        galera::host[db1]:
          - $resources_to_sync.empty
          - $server.written =~ /max_connections = 300/
          - $proven == $override_options
          - "!needs_restart() and !$acting and !$tuning"
    - expect: $turn.number == 0

  a server that becomes a donor just before it is to apply a setting applies it later in the run, without a restart:
    - *formed
    - { run: db1, set: { override_options: *dynamic }, resources: { File: changed, Galera_settings: *checked } }
    - resources: *quiet
      expect: { 'galera::host[db1]': $tuning.applies }
    - resources: { Galera_settings: &postponed { data: { applied: false, postponed: true } } }
    - { resources: *applies, expect: *has_dynamic }
    - expect: $turn.number == 0

  the same holds if it becomes a donor while the file is written:
    - *formed
    - { run: db1, set: { override_options: *dynamic }, resources: { File: changed, Galera_settings: *checked } }
    - resources: *quiet
    - resources: { Galera_settings: *applied }
      expect: { 'galera::host[db1]': is_in('writing') }
    - resources: { File: changed, Galera_settings: *postponed }
    - { resources: *applies, expect: *has_dynamic }
    - expect: $turn.number == 0

  nothing is written before the check, and the change counts only when the file is written:
    - *formed
    - run: db1
      set: { override_options: *dynamic }
      resources: *quiet
      expect:
        galera::host[db1]: $server.written =~ /= 200/ and all_settings() =~ /= 200/ and $acting
    - resources: { Galera_settings: *applied }
      expect:
        galera::host[db1]: $server.written =~ /= 300/ and $server.started_with =~ /= 200/ and is_in('writing')
    - run: db1
      resources: *applies
      expect: *has_dynamic

  a run that is killed during the check is finished by the next, also if the catalog has gone back:
    - *formed
    - run: db1
      set: { override_options: *dynamic }
      resources: *quiet
    - run: db1
      set: { override_options: *good }
      resources: *applies
      expect: *has_good

  of a mixed change the dynamic part is written at once, and the rest in the turn:
    - *formed
    - &mixed
      run: db1
      set: { override_options: { mysqld: { init_file: /nowhere.sql, max_connections: 300 } } }
      resources:
        File: changed
        Galera_observe: *synced
        Galera_settings: &partly { data: { applied: true, pending: [mysqld/init_file] } }
      log: mariadb needs a restart for init_file
      expect:
        galera::host[db1]:
          - $server.written =~ /max_connections = 300/ and $server.written !~ /init_file/
          - '"${resources_to_sync}" =~ /Galera_drain/'
    - resources: &restarts
        File: changed
        Galera_observe: *synced
        Galera_settings: *partly
        Galera_refusal: failed
        Galera_drain: &drained { result: changed, data: { drained: true } }
        Galera_member: { result: changed, data: { started: true } }
      expect: &has_mixed
        galera::host[db1]:
          - $server.written =~ /init_file/ and $proven == $override_options
          - $resources_to_sync.empty and !needs_restart()
    - expect: $turn.number == 1 and !$turn.of

  a refused change is never written, and is checked in each run until it is corrected:
    - *formed
    - run: db1
      set: { override_options: { mysqld: { max_conections: 300 } } }
      resources: &refuses
        File: changed
        Galera_observe: *synced
        Galera_settings: &refused { result: failed, data: { has_file: true } }
      expect: *has_good
    - run: db1
      resources: *quiet
      expect:
        galera::host[db1]: '"${resources_to_sync}" =~ /Galera_settings/'
    - resources: *refuses
      expect: *has_good
    - run: db1
      set: { override_options: *dynamic }
      resources: *applies
      expect: *has_dynamic

  a stopped member with a refused change starts with its last good settings:
    - *formed
    - run: db1
      set: { override_options: { mysqld: { max_conections: 300 } } }
      resources:
        File: changed
        Galera_settings: *refused
        Galera_observe: &down
          data: { <<: *running, running: false, cluster_status: ~, local_state: ~, sql: none }
      expect:
        galera::host[db1]:
          - '"${resources_to_sync}" =~ /Galera_member/'
          - all_settings() =~ /\[mysqld\]\nmax_connections = 200\n\z/ and $server.written == all_but_the_map()

  a member that does not start with a change starts without it, and tries again only when it has a reason:
    - *formed
    - *mixed
    - resources: { Galera_drain: *drained }
    - resources:
        File: changed
        Galera_member:
          result: failed
          data: { started: true, failed: true, reason: "File '/nowhere.sql' not found" }
    - resources: { File: changed, Galera_observe: *down, Galera_refusal: failed }
      expect:
        galera::host[db1]:
          - '"${resources_to_sync}" =~ /Galera_member/'
          - $server.written =~ /max_connections = 300/ and $server.written !~ /init_file/
          - $tuning.reason =~ /did not start with the change of init_file, so db1 keeps/
    - resources: *restarts
    - run: db1
      resources: *quiet
      expect:
        galera::host[db1]:
          - '"${resources_to_sync}" =~ /\A\[Galera_refusal[^,]*\z/'
          - "!needs_restart()"
    - resources: { File: changed, Galera_observe: *synced, Galera_refusal: failed }
      expect: $turn.number == 1 and !$turn.of
    - run: db1
      event: service_refreshed
      resources: *restarts
      expect: *has_mixed

  a member that does not start without a folder names that, and no log in it:
    - *formed
    - *mixed
    - resources: { Galera_drain: *drained }
    - resources:
        File: changed
        Galera_member:
          result: failed
          data: { started: true, failed: true, reason: "mariadb.service is failed; missing folders: /var/log/db\n  [ERROR] no" }
    - resources:
        File: changed
        Galera_refusal: failed
        Galera_observe:
          data: { <<: *running, running: false, cluster_status: ~, local_state: ~, sql: none, error_log: /var/log/db/error.log }
      expect:
        galera::host[db1]: '$tuning.reason =~ /missing: \/var\/log\/db\. Create them, or check its journal/'

  a start that is not tried for another reason says nothing about the change:
    - *formed
    - run: db1
      set: { override_options: *dynamic }
      resources:
        File: changed
        Galera_settings: *checked
        Galera_observe: *down
        Galera_member: { result: failed, data: { started: false, failed: true, reason: stunnel is not installed } }
      expect:
        galera::host[db1]: $server.written =~ /= 300/ and $resources_to_sync.empty and !$tuning.reason
    - run: db1
      resources:
        File: changed
        Galera_observe: *down
        Galera_member:
          result: failed
          data: { started: false, failed: true, reason: any sentence, bad_settings: true }
      expect:
        galera::host[db1]: $server.written =~ /= 200/

  a start that fails with a new parameter wsrep_provider_options is repeated with the last good one:
    - *formed
    - run: db1
      set: { wsrep_provider_options: gcache.size=1G }
      resources: *quiet
      expect:
        galera::host[db1]: $server.written =~ /size=1G/ and $library.good == '' and !needs_restart()
    - run: db1
      resources: { File: changed, Galera_observe: { data: { <<: *running, invocation: start-2 } } }
    - run: db1
      set: { wsrep_provider_options: gcache.sice=2G }
      expect:
        galera::host[db1]: $server.written =~ /sice=2G/
    - run: db1
      resources: { File: changed, Galera_observe: *down }
    - resources: { File: changed, Galera_member: { result: failed, data: { started: true, failed: true } } }
    - resources: { File: changed, Galera_observe: *down }
      expect:
        galera::host[db1]:
          - $server.written =~ /size=1G/
          - '"${resources_to_sync}" =~ /Galera_member/ and "${resources_to_sync}" =~ /Galera_refusal/'

  a server that was not Synced at the check gets the change when it is:
    - *formed
    - run: db1
      resources: { File: changed, Galera_observe: &donor { data: { <<: *running, local_state: Donor/Desynced } } }
    - run: db1
      set: { override_options: *dynamic }
      resources: { File: changed, Galera_observe: *donor, Galera_settings: *checked }
      expect:
        galera::host[db1]: $server.written =~ /= 200/
    - resources: *applies
      within: 2s
      expect: *has_dynamic
    - expect: $turn.number == 0

  a new member with a refused setting writes no file and does not start:
    - run: [db1, db2]
      event: install_complete
      resources:
        File: changed
        Galera_certificate: unchanged
        Galera_settings: { result: failed, messages: [no such setting], data: { has_file: false } }
        Galera_observe: &new
          data: { run: $run, boot_id: boot-1, running: false, held: true, seqno: -1, user_data: false }
      awaiting: "could not start cluster '0': no such setting"
      expect:
        galera::host[db1]: $resources_to_sync.empty and keeps_file()
    - run: db1
      set: { override_options: *dynamic }
      resources: { File: changed, Galera_settings: *checked, Galera_observe: *new }
      expect:
        galera::host[db1]:
          - '"${resources_to_sync}" =~ /Galera_bootstrap/'
          - $server.written =~ /max_connections = 300/

  a first start that fails takes the setting that it names out of the file:
    - run: db1
      event: install_complete
      set: { override_options: { mysqld: { init_file: /nowhere.sql, max_connections: 300 } } }
      resources: { File: changed, Galera_certificate: unchanged, Galera_settings: *checked, Galera_observe: *new }
    - run: db2
      event: install_complete
    - resources:
        File: changed
        Galera_observe: *new
        Galera_bootstrap:
          result: failed
          data: { started: false, grant: $resource.grant, reason: "File '/nowhere.sql' not found" }
      expect:
        galera::host[db1]:
          - $server.written =~ /max_connections = 300/ and $server.written !~ /init_file/
          - $tuning.reason =~ /did not start with init_file\./

  differences of two versions:
    - run: db1
      expect:
        galera::host[db1]:
          - "changed_keys({ mysqld => { a => 'x', b => 1, c => 1 } }, { mysqld => { b => 1, a => 'X', c => undef } })
            == ['mysqld/a', 'mysqld/c']"
          - "changed_keys({ mysqld => { 'a-b' => 1 }, server => { a_b => 2 } },
            { server => { a_b => 2 }, mysqld => { 'a-b' => 1 } }).size == 2"
          - "changed_keys({}, { galera => { wsrep_sst_donor => 'db2', wsrep_on => 'OFF' } }).empty"
          - "changed_keys({ x => { a => Sensitive('1') } }, { x => { a => Sensitive('2') } }) == ['x/a']"
          - "secret_keys({ x => { a => [Sensitive('1')], b => 1 } }, { x => { a => 2 } }) == ['x/a']"
          - "provider_changes({ mysqld => { wsrep_provider_options => 'gcache.size=1G' } },
            { galera => { 'wsrep-provider-options' => 'gcs.fc_limit = 64; gcache.size=1G' } })
            == { 'gcs.fc_limit' => '64' }"
          - "['gcache.size=1G', 'pc.weight=2', 'gcs.fc_limit=9;evs.suspect_timeout=PT9S', Sensitive('gcs.fc_limit=9')]
            .all |$text| { !provider_changes({}, { mysqld => { wsrep_provider_options => $text } }) }"
          - "!provider_changes({ mysqld => { wsrep_provider_options => 'gcs.fc_limit=9' } }, {})"
          - "'innodb_data_file_write_through' =~ Regexp(needs_start_pattern())"
          - "['wsrep_provider', 'wsrep_cluster_address', 'wsrep_desync', 'server_id', 'wsrep_slave_threads']
            .filter |$name| { $name !~ Regexp(needs_start_pattern()) } == ['wsrep_slave_threads']"
