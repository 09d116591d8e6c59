#!/bin/sh
# Prints the result of a query on a new server that has only the packages' option files, and what Galera needs to load.
# It has the usual paths and ports, in namespaces that end with the query. For Debian.
#
#   plain_server.sh QUERY

exec timeout --signal=KILL 120 unshare --mount --net --pid --fork --kill-child sh -eus "$1" <<'SCRIPT'
ip link set lo up
for folder in /tmp /run /var/lib/mysql; do mount -t tmpfs tmpfs "$folder"; done
install -d -o mysql /run/mysqld

grep -v '^!include' /etc/mysql/mariadb.cnf > /tmp/my.cnf
dpkg-query --search '/etc/mysql/*conf.d/*.cnf' | sed 's/.*: /!include /' | sort >> /tmp/my.cnf
options='--defaults-file=/tmp/my.cnf --user=mysql --datadir=/var/lib/mysql'
mariadb-install-db $options --skip-test-db >&2

# Under another name, so that nothing takes it for the member's server
ln -s /usr/sbin/mariadbd /tmp/plain-server
/tmp/plain-server $options --wsrep-on --wsrep-provider=/usr/lib/galera/libgalera_smm.so \
  --wsrep-cluster-address=gcomm:// --wsrep-node-address=127.0.0.1 --binlog-format=ROW >&2 &
until mariadb --no-defaults --execute 'SELECT 1 FROM mysql.db LIMIT 0' >&2; do
  kill -0 $!
  sleep 0.1
done
mariadb --no-defaults --batch --skip-column-names --execute "$1"
SCRIPT
