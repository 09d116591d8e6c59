# frozen_string_literal: true

require 'digest/sha2'

# Dumps and backups as users have them, installed by `galera::member` as users declare it.

module Lab
  # What these have in common.
  class Scenario
    USERS_MANIFEST = 'manifests/users_dumps.pp'
    # Over the default node of site.pp.
    USERS_CATALOG = <<~'PUPPET'
      node /^db\d+\.lab\.test$/ {
        class { 'galera::member':
          cluster    => lookup('lab::cluster'),
          snapshot   => lookup('lab::users_snapshot', { 'default_value' => undef }),
          parameters => lookup('lab::member_parameters'),
        }
      }
    PUPPET
    USERS_DUMP = 'site-modules/shop/files/users.sql'
    # A mariadbd of its own on db1, from which two backups are made that differ in one row.
    TWO_BACKUPS = <<~'SHELL'
      set -e
      cp -a /var/lib/mysql /srv/source
      install -d -o mysql -g mysql /run/mysqld /srv/backup
      mariadbd --user=mysql --datadir=/srv/source --skip-networking --socket=/tmp/source --pid-file=/tmp/source.pid &
      until mariadb --socket=/tmp/source --execute 'DO 0' 2>/dev/null; do kill -0 $!; sleep 0.1; done
      mariadb --socket=/tmp/source
      for number in 1 2; do
        mariadb-backup --backup --user=root --socket=/tmp/source --datadir=/srv/source --target-dir=/srv/backup/$number
        mariadb --socket=/tmp/source --execute "INSERT INTO shop.orders (product, placed_at) VALUES (1, NOW())"
      done
      kill "$(cat /tmp/source.pid)"
      wait
      rm -r /srv/source
    SHELL
    TREE_SHA256 = 'find . -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum'

    private

    # New members whose catalog is a user's, while the block goes on.
    def as_users_declare_it(parameters = {})
      fresh_cluster('member_parameters' => parameters)
      server.machine.write(server.environment.path(USERS_MANIFEST), USERS_CATALOG)
      yield
    ensure
      FileUtils.rm_f(File.join(server.machine.disk, server.environment.path(USERS_MANIFEST)))
      self.class.spoilt = true # its members are another catalog's
    end

    # The usual snapshot with more in it; nil: none is declared.
    def declare_dump(more, parameters: {}, snapshot: {})
      values = { 'member_parameters' => parameters }
      if more
        dump = File.read(File.join(Environment.source_dir, Environment::SNAPSHOT)) + more
        values['users_snapshot'] = { 'source' => 'puppet:///modules/shop/users.sql',
                                     'sha256' => Digest::SHA256.hexdigest(dump) }.merge(snapshot)
      end
      change(values)
      server.machine.write(server.environment.path(USERS_DUMP), dump) if dump
    end

    def expect_on_all(statement, answer)
      answers = cluster.members.to_h { |machine| [machine.name, Status.query(machine, statement)] }
      expect answers.values.uniq == [answer], "#{statement} gives #{answers}, not #{answer.inspect} on all"
    end
  end
end

Lab::Scenario.define 'dump-with-hidden-times',
                     'a table with system versioning in a dump: members take all data, and a DELETE reaches them all' do
  manual_runs
  as_users_declare_it do
    declare_dump('CREATE DATABASE h; CREATE TABLE h.t (id INT) WITH SYSTEM VERSIONING; INSERT INTO h.t VALUES (1),(2);')
    expect_ok run_together
    expect_whole
    expect cluster.members.count { |machine| whole_transfer?(machine) } == 2, 'a member joined with its own load'
    keep_ledger do |ledger|
      member(1).run('mariadb', '--execute', 'DELETE FROM h.t WHERE id = 1')
      ledger.wait_for_rows(Lab::Scenario::ROWS)
      expect_whole
    end
    expect_on_all('SELECT id FROM h.t FOR SYSTEM_TIME ALL WHERE row_end > NOW()', "2\n")
  end
end

Lab::Scenario.define 'backup-behind-a-link',
                     'a link to a tree made by mariabackup: other content is refused, the right one is on all' do
  manual_runs
  as_users_declare_it do
    member(1).run('bash', '-c', Lab::Scenario::TWO_BACKUPS,
                  input: File.read(File.join(Lab::Environment.source_dir, Lab::Environment::SNAPSHOT)))
    cluster.members.drop(1).each do |machine|
      Lab::Shell.run('cp', '-a', File.join(member(1).disk, 'srv/backup'), File.join(machine.disk, 'srv'))
    end
    cluster.members.each { |machine| machine.run('ln', '-s', machine.name == 'db2' ? '2' : '1', '/srv/backup/latest') }
    sha256 = member(1).run('bash', '-c', "cd /srv/backup/latest && #{Lab::Scenario::TREE_SHA256}")[0, 64]
    change('users_snapshot' => { 'source' => '/srv/backup/latest', 'sha256' => sha256 },
           'member_parameters' => { 'wait' => Lab::Scenario::SHORT_WAIT })
    run = run_agent(member(2))
    expect !run.ok? && run.output.match?(/latest has the SHA-256 \h{64}, not #{sha256}/),
           "db2 took another backup than the catalog names: #{run.meaning}"
    expect !run.output.include?(Digest::SHA256.hexdigest('')), 'the checksum of nothing is recommended'
    member(2).run('ln', '-sfn', '1', '/srv/backup/latest')
    expect_ok run_together
    expect_ok run_together
    expect_whole
    expect_on_all('SELECT COUNT(*) FROM shop.orders', "2\n")
  end
end

Lab::Scenario.define 'settings-before-data',
                     'settings that shape the data are in force before there is any, with a snapshot and without' do
  manual_runs
  shaped = { 'override_options' => { 'mysqld' => { 'lower_case_table_names' => 1, 'innodb_page_size' => '8k',
                                                   'innodb_data_file_path' => 'ibdata1:64M:autoextend' } } }
  asked = 'SELECT @@lower_case_table_names, @@innodb_page_size'
  as_users_declare_it do
    note 'the dump has a row of 20 MB, and names no schema for it'
    declare_dump('CREATE DATABASE Other; CREATE TABLE Other.Orders (id INT PRIMARY KEY); ' \
                 "INSERT INTO Other.Orders VALUES (7);\nUSE more;\n" \
                 "CREATE TABLE large (id INT PRIMARY KEY, text LONGTEXT);\n" \
                 "INSERT INTO large VALUES (1, '#{'x' * 20_000_000}');\n",
                 parameters: shaped, snapshot: { 'schema' => 'more' })
    expect_ok run_together
    expect_whole
    expect_on_all("#{asked}, id FROM Other.Orders", "1\t8192\t7\n")
    expect_on_all('SELECT LENGTH(text) FROM more.large', "20000000\n")
    expect cluster.members.none? { |machine| whole_transfer?(machine) }, 'a member took all data'
  end
  as_users_declare_it do
    note 'without a snapshot'
    declare_dump(nil, parameters: shaped)
    expect_ok run_together
    expect Lab::Status.whole?(cluster.members), 'the members are no cluster'
    expect_on_all(asked, "1\t8192\n")
  end
end

Lab::Scenario.define 'snapshot-taken-out',
                     'a snapshot that fails and is taken out of the manifest: an empty cluster forms; no row is told' do
  manual_runs
  as_users_declare_it do
    declare_dump("INSERT INTO shop.products VALUES (6, 'Jane Doe', 1), (6, 'John Doe', 1);\n",
                 parameters: { 'wait' => Lab::Scenario::SHORT_WAIT })
    runs = run_together
    expect runs.none?(&:ok?), 'a dump that fails was installed'
    expect runs.all? { |run| run.output.match?(/ERROR 1062 .* at line \d+: Duplicate entry/) }, 'the cause is not told'
    expect runs.none? { |run| run.output.match?(/Jane|John/) }, 'rows of the dump are in the log'
    reports = cluster.members.map { |machine| server.last_report(machine.certname).to_s }
    expect reports.none? { |report| report.match?(/Jane|John/) }, 'rows of the dump are in a report'
    declare_dump(nil)
    expect_ok run_together
    expect Lab::Status.whole?(cluster.members), 'the members are no cluster'
    expect_on_all("SELECT COUNT(*) FROM information_schema.schemata WHERE schema_name = 'shop'", "0\n")
  end
end
