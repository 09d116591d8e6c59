node 'puppet.example.com', 'standby.example.com' {
  class { 'galera::orchestrator':
    postgresql          => { 'hosts' => ['pg.example.com'] },
    postgresql_password => Sensitive(lookup('secrets::postgresql_password')),
  }
  galera::cluster { galera::site('cluster'): }
}

node /^db\d+\./ {
  include galera::member
  galera::backup { 'nightly': fenced => true }
}

node /^proxy\d+\./ {
  galera::haproxy { galera::site('cluster'): }
}

node 'replica.example.com' {
  include galera::replica
}
