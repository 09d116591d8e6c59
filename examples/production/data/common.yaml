galera::site:
  cluster: cluster_1
  orchestrators: [puppet.example.com, standby.example.com]
  proxies: [proxy1.example.com, proxy2.example.com]
  monitors: [prometheus.example.com]
  repository:
    url: /mnt/backup
    key: "%{alias('secrets::backup_key')}"
  client_tls:
    certificate: /etc/site/db.pem
    key: /etc/site/db.key
    names: [proxy1.example.com, proxy2.example.com, replica.example.com]
  override_options:
    mysqld:
      max_connections: 500
