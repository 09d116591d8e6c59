# frozen_string_literal: true

# Run by tools/test-backup: a restore gives the right rows, or is refused.
require_relative '../support/archived_cluster'
require 'puppet_x/galera/backup/logs/statements'

RSpec.describe 'a replay of real binary logs' do
  before(:context) { @cluster = ArchivedCluster.new }
  after(:context) { @cluster.stop }

  attr_reader :cluster

  before do
    cluster.reset
    cluster.sql('CREATE TABLE orders (id INT PRIMARY KEY, total INT); INSERT INTO orders VALUES (1, 10)')
  end

  def after_backup(*statements)
    cluster.back_up
    statements.each { |sql| cluster.sql(sql) }
    yield if block_given?
    cluster.archive
  end

  def restored(query = 'SELECT * FROM shop.orders', **request)
    cluster.restore(cluster.target({ 'latest' => true }.merge(request.transform_keys(&:to_s)))) do |session|
      session.query(query).map { |row| row.join(' ') }
    end
  end

  def skip_option(match)
    found = ArchivedCluster::LOGS::Statements.new(cluster.repository, match: match, transactions: true).call
    found['statements'].first.fetch('skip').delete_prefix('--skip ')
  end

  def with_setting(line)
    File.write('/etc/mysql/mariadb.conf.d/99-test.cnf', "[mysqld]\n#{line}\n")
    yield
  ensure
    File.unlink('/etc/mysql/mariadb.conf.d/99-test.cnf')
  end

  it "passes over statements about the probe's account, which is in no log" do
    after_backup do
      cluster.everywhere('SET wsrep_on = OFF, sql_log_bin = 0; CREATE USER galera_probe')
      cluster.sql('GRANT CONNECTION ADMIN ON *.* TO galera_probe; DROP USER galera_probe')
      cluster.sql('INSERT INTO orders VALUES (2, 20)')
    end
    expect(restored).to eq(['1 10', '2 20'])
  end

  context 'with a schema change on one member after the other' do
    def change(alteration, row, setting = 'sql_log_bin = 1')
      after_backup('INSERT INTO orders VALUES (2, 20)') do
        @before = cluster.mark
        cluster.everywhere("SET wsrep_osu_method = RSU, #{setting}; ALTER TABLE orders #{alteration}")
        cluster.sql("INSERT INTO orders VALUES #{row}")
      end
    end

    it 'ends before it, and continues from the next backup' do
      change('DROP total, ADD discount INT', '(3, 5)')
      expect { restored }.to raise_error(/did not replicate.*ALTER TABLE orders.*--until-seqno #{@before}\b/)
      expect(restored(latest: nil, until_seqno: @before)).to eq(['1 10', '2 20'])
      after_backup('INSERT INTO orders VALUES (4, 6)')
      expect(restored('SELECT SUM(discount) FROM shop.orders')).to eq(['11'])
    end

    it 'goes past it on request' do
      change('ADD INDEX (total); ALTER TABLE orders FORCE; SET STATEMENT wsrep_on = OFF FOR ANALYZE TABLE orders',
             '(3, 30)')
      expect { cluster.target }.to raise_error(/ADD INDEX \(total\)' and 1 more/)
      expect(restored(skip: 'local-ddl')).to eq(['1 10', '2 20', '3 30'])
    end

    it 'refuses rows with more columns, also if the change is in no log' do
      change('ADD discount INT AFTER id', '(3, 5, 1000)', 'sql_log_bin = 0')
      expect { restored }.to raise_error(/shop.orders has 2 columns.* 3/)
      expect(restored(skip: 'shop.orders')).to eq(['1 10'])
    end

    it 'refuses rows with other columns, if their names are logged' do
      cluster.everywhere('SET GLOBAL binlog_row_metadata = FULL')
      change('DROP total, ADD discount INT', '(3, 5)', 'sql_log_bin = 0')
      expect { restored }.to raise_error(/shop.orders has the column total.*discount/)
    ensure
      cluster.everywhere('SET GLOBAL binlog_row_metadata = DEFAULT')
    end
  end

  it 'applies an ALTER that was logged in two phases, and none that was rolled back' do
    after_backup('SET binlog_alter_two_phase = ON; ALTER TABLE orders ADD tax INT DEFAULT 7') do
      cluster.mark
      cluster.sql('SET binlog_alter_two_phase = ON; ALTER TABLE orders ADD CHECK (total < 0)', force: true)
      cluster.sql('INSERT INTO orders VALUES (2, 20, 500)')
    end
    expect(restored).to eq(['1 10 7', '2 20 500'])
  end

  it 'reads on after a transaction that another member has streamed' do
    cluster.back_up
    cluster.sql('SET wsrep_trx_fragment_size = 1; INSERT INTO orders VALUES (2, 20), (3, 30)', on: 'db2')
    cluster.archive(['db1'])
    expect(restored).to eq(['1 10', '2 20', '3 30'])
  end

  it "gives a role to the account that has created it, also from another member's log" do
    cluster.sql('CREATE USER dba@localhost; GRANT ALL ON *.* TO dba@localhost')
    after_backup do
      socket = cluster.members['db2'].server.socket
      system('mariadb', "--socket=#{socket}", '--skip-ssl', '-udba', '-eCREATE ROLE clerk', exception: true)
    end
    expect(restored('SELECT user, host, role FROM mysql.roles_mapping')).to eq(['dba localhost clerk'])
  end

  it 'warns of a GRANT that has failed halfway, but not of other failed DDL' do
    cluster.sql('CREATE USER reader')
    cluster.archive
    after_backup { cluster.sql('ALTER TABLE missing FORCE', force: true) }
    expect(cluster.target.to_h['notes']).to eq([])
    cluster.sql('GRANT SELECT ON shop.* TO reader, missing', force: true)
    cluster.archive
    expect(cluster.target.to_h['notes']).to match([/check the accounts/])
  end

  it "does not doubt the accounts because one member's archiver is new" do
    cluster.archive
    cluster.back_up
    cluster.archive
    cluster.members['db2'].restart_archiver
    cluster.sql('ALTER TABLE missing FORCE', force: true)
    cluster.archive
    expect(cluster.target.to_h['notes']).to eq([])
  end

  context 'with a relay log for each transaction' do
    before { %w[FIRST BATCH].each { |name| stub_const("#{ArchivedCluster::LOGS}::Replay::#{name}_BYTES", 1) } }

    it 'keeps the order, and checks rows against the DDL before them' do
      after_backup('UPDATE orders SET total = 11; CREATE TABLE wider (id INT PRIMARY KEY, a INT, b LONGBLOB)',
                   "UPDATE orders SET total = 12; INSERT INTO wider VALUES (1, 2, REPEAT('abc', 1e6))",
                   'RENAME TABLE orders TO old, wider TO orders; UPDATE orders SET a = 3; UPDATE old SET total = 13')
      expect(restored("SELECT a, b = REPEAT('abc', 1e6), total FROM shop.orders, shop.old")).to eq(['3 1 13'])
    end

    it 'names the transaction that has failed, not one that is waiting' do
      after_backup do
        cluster.everywhere('SET wsrep_on = OFF; INSERT INTO orders VALUES (9, 0)')
        cluster.sql('DELETE FROM orders WHERE id = 9; INSERT INTO orders VALUES (2, 20); UPDATE orders SET total = 0')
      end
      expect { restored }.to raise_error(/DELETE shop.orders.*--skip #{skip_option('delete shop.orders')}\b/)
    end
  end

  context 'with many small transactions' do
    def inserts(ids)
      ids.map { |id| "INSERT INTO orders VALUES (#{id}, 1);" }.join
    end

    let(:summary) { 'SELECT COUNT(*), MAX(id) FROM shop.orders' }

    it 'commits them together, and ends at the exact position' do
      after_backup(inserts(2..700)) { (@middle = cluster.mark) && cluster.sql(inserts(701..1200)) }
      commits, rows = restored("SHOW GLOBAL STATUS LIKE 'Com_commit'; #{summary}")
      expect([commits.split.last.to_i, rows]).to match([be_between(1, 20), '1200 1200'])
      expect(restored(summary, latest: nil, until_seqno: @middle - 101)).to eq(['600 600'])
    end

    it 'names the one that fails, and skips only that' do
      after_backup(inserts(2..40)) do
        cluster.everywhere('SET wsrep_on = OFF; INSERT INTO orders VALUES (0, 0)')
        cluster.sql("#{inserts(41..50)} DELETE FROM orders WHERE id = 0; #{inserts(51..90)}")
      end
      seqno = skip_option('delete shop.orders')
      expect { restored }.to raise_error(/at position #{seqno}: DELETE shop.orders.*--until-seqno #{seqno.to_i - 1} /)
      expect(restored(summary, skip: seqno)).to eq(['90 90'])
    end

    it 'checks them against the table as it is after DDL' do
      after_backup(inserts(2..9), 'ALTER TABLE orders DROP total') do
        cluster.everywhere('SET wsrep_on = OFF, sql_log_bin = 0; ALTER TABLE orders ADD total INT')
        cluster.sql(inserts(10..20))
      end
      expect { restored }.to raise_error(/shop.orders has 1 columns/)
    end

    it 'keeps each version of a row whose history is by transaction' do
      cluster.sql('CREATE TABLE prices (id INT PRIMARY KEY, price INT, since BIGINT UNSIGNED AS ROW START, ' \
                  'till BIGINT UNSIGNED AS ROW END, PERIOD FOR SYSTEM_TIME (since, till)) WITH SYSTEM VERSIONING')
      after_backup("INSERT INTO prices (id, price) VALUES (1, 0); #{'UPDATE prices SET price = price + 1;' * 5}")
      expect(restored('SELECT price FROM shop.prices FOR SYSTEM_TIME ALL')).to match_array(%w[0 1 2 3 4 5])
    end
  end

  it 'reports a replay that hangs' do
    after_backup('INSERT INTO orders VALUES (2, 20)')
    stub_const("#{ArchivedCluster::LOGS}::Applier::STALL_SECONDS", 2)
    allow_any_instance_of(ArchivedCluster::LOGS::Replay).to receive(:call).and_wrap_original do |call, session, pid|
      socket = session.query('SELECT @@socket').join
      login = PuppetX::Galera::Client.new(socket).admitted
      PuppetX::Galera::Session.new(nil, socket: socket, login: login).until_closed do |other|
        other.query('LOCK TABLES shop.orders READ')
        call.call(session, pid)
      end
    end
    expect { restored }.to raise_error(/the replay has made no progress for 2 s/)
  end

  it "leaves data on which a server starts with the member's own settings, after a replay with others" do
    after_backup('INSERT INTO orders VALUES (2, 20)')
    target = cluster.target
    allow(target).to receive(:log_bytes).and_return(1 << 30)
    allow(cluster.repository.config).to receive(:restore_memory).and_return(384 << 20)
    query = 'SELECT @@innodb_buffer_pool_size >> 20, @@innodb_log_file_size >> 20, SUM(total) FROM shop.orders'
    directory = ArchivedCluster::RESTORED
    preparation = ArchivedCluster::BACKUP::Preparation.new(cluster.repository, target, ArchivedCluster::QUIET)
    preparation.into(directory) { |session| expect(session.query(query)).to eq([%w[384 384 30]]) }
    snapshot = PuppetX::Galera::Snapshot
    snapshot::PrivateServer.run(directory, user: 'mysql', options: preparation.server_options(directory)) do |socket|
      expect(snapshot::PrivateClient.new(socket, timeout: 60).query(query).split).to eq(%w[256 8 30])
    end
  ensure
    FileUtils.rm_rf(ArchivedCluster::RESTORED)
  end

  it 'ignores replicate_rewrite_db' do
    cluster.sql('CREATE OR REPLACE DATABASE other; CREATE TABLE other.orders LIKE orders')
    after_backup('INSERT INTO orders VALUES (2, 20)')
    with_setting('replicate_rewrite_db = "shop->other"') { expect(restored).to eq(['1 10', '2 20']) }
  end

  it 'creates events' do
    after_backup('CREATE EVENT tidy ON SCHEDULE EVERY 1 DAY DO DELETE FROM orders')
    expect(restored('SELECT name FROM mysql.event')).to eq(['tidy'])
  end

  it 'drops two tables of which one is missing' do
    after_backup do
      cluster.sql('DROP TABLE orders, missing; CREATE TABLE later (id INT PRIMARY KEY)', force: true)
    end
    expect(restored('SHOW TABLES FROM shop')).to eq(['later'])
  end

  it 'keeps the rows that follow such a DROP in the same relay log' do
    after_backup('CREATE TABLE old (id INT PRIMARY KEY); INSERT INTO orders VALUES (2, 20)') do
      cluster.sql('DROP TABLE old, missing; INSERT INTO orders VALUES (3, 30)', force: true)
    end
    expect(restored).to eq(['1 10', '2 20', '3 30'])
  end

  it 'has the plugins that were installed after the backup' do
    after_backup("CREATE USER weak IDENTIFIED BY 'x'; INSTALL SONAME 'auth_ed25519'",
                 "CREATE USER signer IDENTIFIED VIA ed25519 USING PASSWORD('x')",
                 "INSTALL SONAME 'simple_password_check'")
    expect(restored("SELECT name FROM mysql.plugin; SELECT user FROM mysql.user WHERE user RLIKE 'signer|weak|galera'"))
      .to match_array(%w[ed25519 simple_password_check signer weak])
  ensure
    cluster.sql("DROP USER signer, weak; UNINSTALL SONAME 'auth_ed25519'; UNINSTALL SONAME 'simple_password_check'")
  end

  it 'creates user-defined functions' do
    after_backup("CREATE FUNCTION sphinx_snippets RETURNS STRING SONAME 'ha_sphinx.so'")
    expect(restored('SELECT name FROM mysql.func')).to eq(['sphinx_snippets'])
  end

  it 'leaves out the MEMORY table of a transaction' do
    cluster.sql('CREATE TABLE cache (id INT PRIMARY KEY, hits INT) ENGINE = MEMORY')
    cluster.everywhere('INSERT INTO cache VALUES (1, 0)')
    after_backup('BEGIN; INSERT INTO orders VALUES (2, 20); UPDATE cache SET hits = 1; COMMIT')
    expect(restored).to eq(['1 10', '2 20'])
  end

  it 'names the tables that do not replicate' do
    cluster.sql('CREATE TABLE visits (id INT) ENGINE = MyISAM; INSERT INTO visits VALUES (1)', on: 'db2')
    after_backup('CREATE TABLE clicks (id INT) ENGINE = Aria; INSERT INTO clicks VALUES (1)')
    expect(cluster.target({}).to_h['notes']).to match([/db1.*`shop`.`visits`/])
    expect(cluster.target.to_h['notes']).to include(/did not replicate.*shop.clicks/)
    expect(PuppetX::Galera::Background::StatusFile.new('backup-nightly').read.dig('repository', 'unreplicated'))
      .to eq('count' => 1, 'tables' => ['`shop`.`visits`'], 'member' => 'db1')
  end

  it 'undoes a DROP and a DELETE, and keeps what came later, also after another backup' do
    after_backup('INSERT INTO orders VALUES (2, 20)', 'DELETE FROM orders', 'CREATE TABLE later (id INT PRIMARY KEY)',
                 'DROP TABLE orders')
    after_backup('INSERT INTO later VALUES (7)')
    skip = "#{skip_option('delete shop.orders')}, #{skip_option('drop table')}"
    expect(cluster.target('latest' => true, 'skip' => skip).to_h['notes'])
      .to match([/skips \d+: DELETE shop.orders/, /skips \d+\+2: DROP TABLE `orders`/])
    expect(restored('SELECT * FROM shop.orders, shop.later', skip: skip)).to eq(['1 10 7', '2 20 7'])
  end

  it 'names a transaction that fails, without its values, and the option that skips it' do
    after_backup do
      cluster.everywhere('SET wsrep_on = OFF; INSERT INTO orders VALUES (987654, 0)')
      cluster.sql('DELETE FROM orders WHERE id > 1; INSERT INTO orders VALUES (2, 20)')
    end
    skip = skip_option('delete shop.orders')
    expect { restored }.to raise_error(/\A(?!.*987654).*DELETE shop.orders.*1032.*--skip #{skip}\b/)
    expect(restored(skip: skip)).to eq(['1 10', '2 20'])
  end

  it "uses another member's log for a deleted file, and shortens the span without one" do
    cluster.back_up
    cluster.sql('INSERT INTO orders VALUES (2, 20)')
    cluster.archive(['db1'])
    FileUtils.rm(Dir.glob('/srv/backups/c1/binlogs/data/*/*'))
    expect(ArchivedCluster::BACKUP::Archive.new(cluster.repository).spans.map { |span| span['until_seqno'] })
      .to eq([cluster.repository.backups.last.seqno])
    expect { cluster.target }.to raise_error(/gap: .*zst is missing/)
    cluster.archive
    expect(restored).to eq(['1 10', '2 20'])
  end

  it 'lets users create functions as without binary logs' do
    after_backup('CREATE FUNCTION twice (n INT) RETURNS INT RETURN 2 * n')
    expect(restored('SELECT shop.twice(2)')).to eq(['4'])
  end
end
