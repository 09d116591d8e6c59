# The method of state transfers for members that name none. `resources` stands in for the database servers.
plan: galera::cluster
files: [../../plans/cluster.plan]
set: { cluster_size: 2 }
members:
  db1:
    plan: galera::host
    set: { host: db1, address: 10.0.0.1, sst_packages: [mariadb-backup] }
    trusted: { certname: db1, certificate: of-db1 }
  db2:
    plan: galera::host
    set: { host: db2, address: 10.0.0.2, sst_packages: [mariadb-backup] }
    trusted: { certname: db2, certificate: of-db2 }
  own:
    plan: galera::host
    set: { host: own, address: 10.0.0.3, sst_packages: [] }
    trusted: { certname: own, certificate: of-own }

resources:
  File: changed
  Galera_observe:
    data: &stopped { run: $run, boot_id: boot-1, running: false, held: true, seqno: -1, user_data: false }

tests:
  a new cluster chooses mariabackup, and installs it:
    - run: [db1, db2]
      event: install_complete
      expect:
        galera::host[db1]: &installs sst_method() == 'mariabackup' and "${resources_to_sync}" =~ /mariadb-backup/
        galera::host[db2]: *installs

  it returns to rsync if one of its first members has its own packages:
    - { run: db1, event: install_complete, expect: { 'galera::host[db1]': *installs } }
    - { run: [db1, own], event: install_complete }
    - expect: { 'galera::host[db1]': sst_method() == 'rsync', 'galera::host[own]': sst_method() == 'rsync' }
    - expect: with_sst().empty

  an existing cluster keeps rsync, also for a machine that comes from another one:
    - run: [db1, db2]
      event: install_complete
      resources:
        db1:
          Galera_observe:
            data: &running
              <<: *stopped
              running: true
              held: false
              user_data: true
              cluster_status: Primary
              local_state: Synced
              cluster_size: 1
              replication: tls
              state_uuid: 6f1c2a9e-0000-11ef-8000-000000000001
              seqno: 7
              sst_method: rsync
        db2: { Galera_observe: { data: { <<: *stopped, sst_default: mariabackup } } }
      expect:
        galera::host[db1]: sst_method() == 'rsync' and "${resources_to_sync}" !~ /mariadb-backup/
        galera::host[db2]: sst_method() == 'rsync'

  the choice outlasts a loss of the store and of the agents' state:
    - run: [db1, own]
      event: install_complete
      resources:
        db1: { Galera_observe: { data: { <<: *running, sst_method: mariabackup, sst_default: mariabackup } } }
      expect:
        galera::host[db1]: sst_method() == 'mariabackup' and !needs_restart()
        galera::host[own]: sst_method() == 'mariabackup'
