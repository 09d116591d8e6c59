members:
  db1: { plan: formation::host, set: { host: db1 } }
  db2: { plan: formation::host, set: { host: db2 } }
  db3: { plan: formation::host, set: { host: db3 } }
resources: { File: changed, Service: changed }

tests:
  three members form a cluster:
    - run: [db1, db2, db3]
      event: install_complete
      expect:
        formation::host[db1]: $the_role == 0 and $started
        formation::host[db2]: $the_role == 1 and $started
        formation::host[db3]: $the_role == 2 and $started

  a follower waits until its leader has installed the server:
    - run: db1
    - run: db2
      event: install_complete
      awaiting: the leader
    - run: db1
      event: install_complete
      expect:
        formation::host[db2]: $started

  no follower starts if the leader fails to:
    - run: [db1, db2]
      event: install_complete
      resources: { File: changed, Service: failed }
      awaiting: the leader
      expect:
        formation::host[db2]: '!$started'
