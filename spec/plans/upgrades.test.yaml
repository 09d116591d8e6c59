# Upgrades in galera::cluster with real galera::host members. `resources` stands in for servers and packages.
plan: galera::cluster
files: [../../plans/cluster.plan]
members:
  db1: { plan: galera::host, set: { host: db1, address: 10.0.0.1, package_ensure: latest } }
  db2: { plan: galera::host, set: { host: db2, address: 10.0.0.2 } }
  db3: { plan: galera::host, set: { host: db3, address: 10.0.0.3 } }

resources:
  File: changed
  Package: unchanged
  Galera_certificate: unchanged
  Galera_drain: { result: changed, data: { drained: true } }
  Galera_observe:
    data: &old
      run: $run
      boot_id: boot-1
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
      release: 10.11.19
      needs_upgrade: false

tests:
  without an upgrade nothing is checked, and any member may be the donor:
    - &formed
      run: [db1, db2, db3]
      event: install_complete
      expect: primaries().size == 3
    - run: db1
      expect:
        - release_notices() == []
        - galera::host[db1]: $resources_to_sync.empty and !$upgrade_check and !$written_donors
        - galera::host[db1]: donors($the_member_map) =~ /= db2,db3,,db3$/

  a member that fails the check asks for no turn:
    - *formed
    - run: db1
      resources: { db1: { Package: noop, Galera_upgrade_check: failed } }
      expect:
        - $turn.number == 0
        - galera::host[db1]: $server.outdated and !$upgrade_check.passed and !$draining.on

  a member that has passed in an earlier run is checked again before it is upgraded:
    - *formed
    - send: { maintenance_requests: { member: db3, reason: no turns meanwhile } }
    - run: db1
      resources: { db1: &outdated { Package: noop, Galera_upgrade_check: { result: unchanged, data: { release: '11.8' } } } }
      awaiting: its turn to restart
    - after: 5m
      send: { maintenance_requests: { member: db3 } }
      expect: $turn.of == 'db1'
    - run: db1
      resources: { db1: { Package: noop, Galera_upgrade_check: failed } }
      expect:
        - "!$turn.of"
        - galera::host[db1]: $resources_to_sync.empty and !$draining.on

  a member keeps its turn and stays drained until mariadb-upgrade has succeeded:
    - *formed
    - run: db1
      resources: { db1: *outdated }
      expect:
        - galera::host[db1]: '"${resources_to_sync}" =~ /Galera_member/'
    - resources:
        db1:
          Galera_member: { result: changed, data: { started: true, failed: false } }
          Galera_observe: &unfinished { data: { <<: *old, release: 11.8.9, needs_upgrade: true } }
          Galera_upgrade: failed
      expect:
        - $turn.of == 'db1' and why_run_for_upgrade('db1')
        - release_notices()[1].text == 'has not finished mariadb-upgrade for MariaDB 11.8'
        - galera::host[db1]: $draining.on and $resources_to_sync.empty
    - after: 5m
      run: db1
      resources: { db1: { Galera_observe: *unfinished } }
      expect:
        - galera::host[db1]: '"${resources_to_sync}" =~ /Galera_upgrade/'
    - resources: { db1: { Galera_upgrade: changed, Galera_observe: &new { data: { <<: *old, release: 11.8.9 } } } }
      expect:
        - "!$turn.of and release_notices().size == 1"
        - galera::host[db1]: "!$draining.on and !$upgrade_check"

  a member that was upgraded outside of a turn runs mariadb-upgrade:
    - *formed
    - run: db2
      resources: { db2: { Galera_observe: *unfinished } }
      expect:
        - galera::host[db2]: '"${resources_to_sync}" =~ /Galera_upgrade/ and !$draining.on'

  donors have the same release or an older one, and the status names the way back:
    - *formed
    - run: [db1, db3, db2, db1, db3]
      resources: { db1: { Galera_observe: *new }, db3: { Galera_observe: *new } }
      expect:
        - "release_notices()[0].text =~ /: 10.11 on db2; 11.8 on db1, db3$/"
        - release_notices()[0].next =~ /^upgrade db2, .* go back to 10.11, with the data of db2$/
        - galera::host[db1]: donors($the_member_map) =~ /= db3,db2,,db2$/ and $written_donors == donor_rule()
        - galera::host[db2]: donors($the_member_map) =~ /= no-donor-for-MariaDB-10.11$/ and $written_donors

  a stopped member has no donor while only newer ones are Primary:
    - *formed
    - run: [db1, db2]
      resources: { db1: { Galera_observe: *new } }
      expect:
        - galera::host[db2]: donors($the_member_map) =~ /= db3,no-donor-for-MariaDB-10.11$/
    - run: [db3, db2]
      resources:
        db2: &down
          Galera_observe:
            data: &held { <<: *old, running: false, held: true, cluster_status: ~, local_state: ~, sql: none }
        db3: *down
      expect:
        - release_notices()[0].next =~ /no way back .* if db2, db3 cannot join, upgrade MariaDB there/
        - galera::host[db2]: donors($the_member_map) =~ /= no-donor-for-MariaDB-10.11$/

  a release with the new redo log does not copy from one with the old:
    - *formed
    - run: [db2, db1]
      resources: { db2: { Galera_observe: { data: { <<: *old, release: 10.5.23 } } } }
      expect:
        - galera::host[db1]: donors($the_member_map) =~ /= db3,no-donor-for-MariaDB-10.11$/

  after an outage the oldest release starts the cluster, if its data is as new:
    - *formed
    - run: [db1, db2, db3, db1, db2, db3]
      resources:
        Galera_observe: { data: *held }
        Galera_member: &nobody { result: unchanged, data: { started: false, failed: true } }
        File: changed
        Package: unchanged
        db1: { Galera_observe: { data: { <<: *held, release: 11.8.9 } } }
      expect: $right.to == 'db2'

  an older patch release starts it, too, since it may have an older protocol:
    - *formed
    - run: [db1, db2, db3, db1, db2, db3]
      resources:
        Galera_observe: { data: *held }
        Galera_member: *nobody
        File: changed
        Package: unchanged
        db3: { Galera_observe: { data: { <<: *held, release: 10.11.9 } } }
      expect: $right.to == 'db3'

  newer data counts for more than an older release:
    - *formed
    - run: [db1, db2, db3, db1, db2, db3]
      resources:
        Galera_observe: { data: *held }
        Galera_member: *nobody
        File: changed
        Package: unchanged
        db3: { Galera_observe: { data: { <<: *held, release: 11.8.9, seqno: 8 } } }
      expect: $right.to == 'db3'
