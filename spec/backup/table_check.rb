# frozen_string_literal: true

# Run by tools/test-backup. The three members and the copy's server are real; systemd is a fake.
require 'puppet'
require 'puppet/face'
require_relative '../../lib/puppet/face/galera'
require_relative '../comparison/private_cluster'

RSpec.describe 'puppet galera restore_table' do
  galera = PuppetX::Galera
  plain = 'CREATE TABLE t (id INT PRIMARY KEY); INSERT INTO t VALUES (1), (2), (3)'
  family = 'CREATE TABLE p (id INT PRIMARY KEY); INSERT INTO p VALUES (1), (2); ' \
           'CREATE TABLE t (id INT PRIMARY KEY, p INT, boss INT, CONSTRAINT `a b` FOREIGN KEY (p) REFERENCES p (id), ' \
           'FOREIGN KEY (boss) REFERENCES t (id) ON DELETE SET NULL); INSERT INTO t VALUES (2, 2, NULL), (1, 1, 2)'

  before(:all) do
    @cluster = PrivateCluster.new
    @private = Rig::Member.new(4, [], release: Rig::ALONE)
    @directory = @private.datadir
    @private.settings = [*Rig::SMALL[:settings], "socket = #{@directory}/copy.sock"]
    @private.grant
    @private.launch(*galera::Snapshot::PrivateServer.beside(@directory))
    @copy = @private.server
    @members = PrivateCluster::NAMES.map { |name| @cluster.server(name) }
    Rig::Waiting.await("the copy's server") { @copy.status.sql == 'ok' }
    FileUtils.mkdir_p(File.dirname(galera::Backup::PrivateCopy::RECORD))
  end

  after(:all) do
    @private&.remove
    @cluster&.stop
  end

  before do
    File.write(galera::Backup::PrivateCopy::RECORD, @directory)
    allow(galera::Server).to receive(:new).and_return(@members.first)
    allow(galera::Snapshot::ServerUnit).to receive(:new).and_return(double('fake unit', active?: true, stop: nil))
    allow($stderr).to receive(:write)
    [@copy, @members.first].each { |server| server.execute('DROP DATABASE IF EXISTS shop; CREATE DATABASE shop') }
    live('SET GLOBAL max_allowed_packet = 4194304, wsrep_max_ws_rows = 0, wsrep_max_ws_size = DEFAULT, ' \
         'sql_mode = DEFAULT, time_zone = DEFAULT, autocommit = 1')
  end

  def on(server, sql)
    server.execute("SET wsrep_sync_wait = 15, time_zone = '+00:00', autocommit = 1; DO (SELECT 1); USE shop;\n#{sql}")
          .chomp
  end

  def live(sql)
    on(@members.first, sql)
  end

  def both(sql)
    on(@copy, sql)
    live(sql)
  end

  def restore(table = 't', schema: 'shop', **options)
    Puppet::Face[:galera, '0.1.0'].restore_table(schema, table, { yes: true, **options })
  end

  def everywhere(sql)
    @members.map { |server| on(server, sql) }
  end

  def expect_as_in_copy(table = 't', columns = '*')
    sql = "SHOW CREATE TABLE #{table}; SELECT #{columns} FROM #{table} ORDER BY 1"
    expect(everywhere(sql)).to all(eq(on(@copy, sql)))
  end

  def expect_refusal(pattern, table = 't', **options)
    state = -> { live('SHOW TABLES; SHOW TRIGGERS; CHECKSUM TABLE t, p') }
    before = state.call
    expect { restore(table, **options) }.to raise_error(Puppet::Error, pattern)
    expect(state.call).to eq(before)
  end

  it 'names a safe way to a table that is too wide for innodb_strict_mode' do
    columns = ->(form) { (1..60).map { |n| format(form, n) }.join(', ') }
    on(@copy, "SET innodb_strict_mode = 0; CREATE TABLE t (id INT PRIMARY KEY, #{columns['c%d VARCHAR(50)']}) " \
              'CHARSET utf8mb4; INSERT INTO t (id) VALUES (1)')
    expect { restore }.to raise_error(/innodb_strict_mode would refuse.*1118.*TEXT.*override_options/)
    on(@copy, "ALTER TABLE t #{columns['MODIFY c%d TEXT']}")
    restore
    expect(@members.map { |member| on(member, 'SELECT id FROM t') }).to eq(%w[1 1 1])
  end

  it 'shows a preview, then swaps and keeps the old table' do
    both(plain)
    live('DELETE FROM t; INSERT INTO t VALUES (9)')
    expect([restore(yes: false), restore(noop: true)]).to all(include('done' => false, 'rows' => 3))
    expect(live('SHOW TABLES; SELECT * FROM t')).to eq("t\n9")
    expect(everywhere("SELECT * FROM #{restore['kept']}")).to all(eq('9'))
    expect_as_in_copy
  end

  it 'loads a row of 26 MB, or leaves the live table alone' do
    both("CREATE TABLE t (id INT PRIMARY KEY, body LONGBLOB, c TEXT); INSERT INTO t VALUES (1, 'a', ''), (3, 'c', '')")
    on(@copy, "INSERT INTO t VALUES (2, REPEAT(X'00FF', 13000000), '')")
    expect_refusal(/unchanged: .* 26000000 bytes.*raise max_allowed_packet/)
    live('SET GLOBAL max_allowed_packet = 33554432, wsrep_max_ws_size = 2000000')
    expect_refusal(/unchanged: MariaDB: ERROR/)
    live('SET GLOBAL wsrep_max_ws_size = DEFAULT')
    restore
    expect_as_in_copy('t', 'id, MD5(body), c')
  end

  it "brings a dropped table back within Galera's limits" do
    on(@copy, "CREATE TABLE t (id INT, v TEXT) PARTITION BY HASH (id) PARTITIONS 2
               SELECT seq id, REPEAT('x', IF(seq > 2900, 9000, 1)) v FROM seq_1_to_3000")
    live('SET GLOBAL wsrep_max_ws_rows = 100, wsrep_max_ws_size = 200000')
    expect(restore).to include('rows' => 3000, 'kept' => nil)
    expect_as_in_copy('t', 'id, MD5(v)')
  end

  it "keeps all kinds of values and columns, whatever the server's settings" do
    on(@copy, <<~'SQL')
      SET sql_mode = 'ALLOW_INVALID_DATES';
      CREATE TABLE t (id INT PRIMARY KEY, f FLOAT, d DOUBLE, n DECIMAL(40, 20), b BIT(64), e ENUM('2', '1'),
        s SET('a', 'b'), l VARCHAR(9) CHARSET latin1, u TEXT CHARSET utf8mb4, w CHAR(3) CHARSET utf16, j JSON, y YEAR,
        day DATE, ts TIMESTAMP(6) NULL, tm TIME(2), g POINT, ip INET6, uu UUID, x BINARY(3), hidden INT INVISIBLE,
        v INT AS (id + 1) VIRTUAL, st INT AS (id + 2) STORED, UNIQUE (u)) COMMENT 'a\nb\\';
      INSERT INTO t VALUES (1, 1.2345678, 1e-300, 1.00000000000000000001, ~0, '1', 'a,b', 'é', '😀\r\n\0\'', 'ß', '{}', 0,
        '2026-02-30', '2026-10-25 00:30:00.5', '-800:00:00.25', POINT(1, 2), '::1', UUID(), 'a', NULL, NULL);
      INSERT INTO t (id, hidden, e, u, day) VALUES (2, 7, 'invalid', 'NULL', 0)
    SQL
    live("SET GLOBAL sql_mode = 'ANSI,TRADITIONAL,NO_BACKSLASH_ESCAPES', time_zone = '+05:00', autocommit = 0")
    restore
    expect_as_in_copy('t', '*, hidden, f + 0e0, HEX(b), HEX(g)')
  end

  it 'keeps the number 0, and gives no number out twice' do
    both('CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY); INSERT INTO t VALUES (1); UPDATE t SET id = 0')
    live('INSERT INTO t VALUES (500)')
    restore
    expect(live('INSERT INTO t VALUES (NULL); SELECT MIN(id), MAX(id) > 500 FROM t')).to eq("0\t1")
  end

  ["o`d\\ $$;\n'ß.%", '表' * 30, 'x' * 64].each do |name|
    it "takes the name #{name.inspect}" do
      odd = galera::Sql.identifier(name)
      both("CREATE DATABASE #{odd}; CREATE TABLE #{odd}.#{odd} (#{odd} INT PRIMARY KEY, up INT, " \
           "CONSTRAINT #{odd} FOREIGN KEY (up) REFERENCES #{odd}.#{odd} (#{odd}))")
      on(@copy, "CREATE DEFINER = root@localhost TRIGGER #{odd}.#{odd} AFTER DELETE ON #{odd}.#{odd} FOR EACH ROW DO 0")
      on(@copy, "INSERT INTO #{odd}.#{odd} VALUES (1, 1)")
      restore(name, schema: name)
      expect_as_in_copy("#{odd}.#{odd}")
    end
  end

  it 'keeps its foreign keys with their names, and takes them from the old table' do
    both(family)
    restore
    expect_as_in_copy
    expect { live('DELETE FROM p') }.to raise_error(/1451/)
    expect(live('DELETE FROM t; DELETE FROM p; SELECT ROW_COUNT()')).to eq('2')
  end

  it 'leaves all members equal and Synced while another one writes to the table and its parent' do
    both(family)
    done = false
    writer = Thread.new do
      (10..).each do |id|
        break id if done

        on(@members.last, "INSERT INTO p VALUES (#{id}); REPLACE INTO t VALUES (3, #{id}, 1)")
      rescue Puppet::Error => e
        raise unless e.message.match?(/ERROR (1213|1317) /)
      end
    end
    3.times { live("DROP TABLE #{restore['kept']}") }
    done = true
    expect(writer.value).to be > 10
    expect(everywhere('SHOW CREATE TABLE t; SELECT * FROM t, p ORDER BY t.id, p.id').uniq.size).to eq(1)
    expect(@members.map(&:status)).to all(be_synced)
  ensure
    done = true
  end

  it 'refuses rows whose parents are gone' do
    both(family)
    live('DELETE FROM t; DELETE FROM p WHERE id = 1')
    expect_refusal(/1 of the rows .* no parent in `shop`.`p`.*--as NAME/)
    live('DROP TABLE t, p')
    expect_refusal(/missing table `shop`.`p`; restore that one first/)
    %w[p t].each { |table| restore(table) }
    expect_as_in_copy
  end

  it 'refuses to replace a parent, and loads it under another name' do
    both(family)
    expect_refusal(/`shop`.`t` has a foreign key to `shop`.`p`.*--as NAME/, 'p')
    expect_refusal(/exists; choose another name/, 'p', as: 't')
    restore('p', as: 'P')
    expect(everywhere('SELECT * FROM P')).to all(eq("1\n2"))
  end

  it 'brings a dropped parent back if it has the rows that its children need' do
    both(family)
    live('SET foreign_key_checks = 0; DROP TABLE p; INSERT INTO t VALUES (3, 3, NULL)')
    expect_refusal(/1 of the rows of `shop`.`t`/, 'p')
    live('DELETE FROM t WHERE id = 3')
    restore('p')
    expect { live('DELETE FROM p') }.to raise_error(/1451/)
  end

  it "refuses the live table's triggers, and creates those of the copy without running them" do
    both(<<~SQL)
      #{plain}; SET sql_mode = 'ANSI_QUOTES';
      CREATE DEFINER = root@localhost TRIGGER a BEFORE INSERT ON shop."t" FOR EACH ROW SET NEW."id" = NEW.id * 10;
      DELIMITER //
      CREATE DEFINER = root@localhost TRIGGER b BEFORE INSERT on t for each row PRECEDES a
        BEGIN SET NEW.id = NEW.id + LENGTH('é''$$'); END//
    SQL
    expect_refusal(/has the triggers `b`, `a`; drop them first/)
    live('DROP TRIGGER a; DROP TRIGGER b')
    restore
    [@copy, @members.last].each { |server| on(server, 'INSERT INTO t VALUES (4)') }
    expect(everywhere('SELECT * FROM t')).to all(eq("1\n2\n3\n90"))
  end

  it 'refuses to lose a history, and loads the current rows under another name' do
    both('CREATE TABLE t (id INT PRIMARY KEY, s TIMESTAMP(6) AS ROW START, e TIMESTAMP(6) AS ROW END, PERIOD FOR ' \
         'SYSTEM_TIME (s, e)) WITH SYSTEM VERSIONING; INSERT INTO t (id) VALUES (1); UPDATE t SET id = 2')
    expect_refusal(/system-versioned.*--as NAME/)
    restore(as: 'u')
    expect(everywhere('SELECT id FROM u')).to all(eq('2'))
  end

  it 'does not swap rows that came out differently' do
    on(@copy, "SET time_zone = '+05:00'; CREATE TABLE t (ts TIMESTAMP PRIMARY KEY, h INT AS (HOUR(ts)) STORED); " \
              "INSERT INTO t (ts) VALUES ('2026-01-01')")
    expect_refusal(/unchanged: the 1 loaded rows differ/)
    on(@copy, 'ALTER TABLE t MODIFY h INT')
    restore
    expect(live('SELECT h FROM t')).to eq('0')
  end

  it 'refuses what it cannot restore' do
    both("#{plain}; CREATE TABLE m (id INT) ENGINE=MyISAM; CREATE VIEW v AS SELECT 1")
    expect_refusal(/copy has no table/, 'T')
    expect_refusal(/ENGINE=InnoDB/, 'm')
    expect_refusal(/is a view/, 'v')
    expect_refusal(/system table/, 'innodb_table_stats', schema: 'mysql')
    expect { restore(as: 'x' * 65) }.to raise_error(ArgumentError, /cannot be the name/)
    allow(galera::Disk).to receive(:room).and_return(100)
    expect_refusal(/make room/)
    live("CREATE TABLE galera_loading_#{Digest::SHA256.hexdigest('t')[0, 12]} (id INT)")
    expect_refusal(/another restore_table/)
    live('DROP DATABASE shop')
    expect { restore }.to raise_error(/lacks the schema/)
    File.unlink(galera::Backup::PrivateCopy::RECORD)
    expect { restore }.to raise_error(/has no copy/)
  end

  it "removes a copy with the rights of the database's account" do
    Dir.mktmpdir do |of_root|
      File.chmod(0o755, of_root)
      FileUtils.mkdir_p("#{of_root}/copy/data")
      File.symlink(of_root, "#{@directory}/link")
      File.write(galera::Backup::PrivateCopy::RECORD, "#{@directory}/link/copy")
      expect { galera::Backup::PrivateCopy.new.remove }.to raise_error(/Permission denied/)
      expect(File).to exist("#{of_root}/copy/data")
      FileUtils.chown_R('mysql', 'mysql', of_root)
      galera::Backup::PrivateCopy.new.remove
      expect(Dir).to be_empty(of_root)
    ensure
      File.unlink("#{@directory}/link")
    end
  end
end
