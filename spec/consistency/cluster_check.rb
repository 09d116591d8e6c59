# frozen_string_literal: true

# Run by tools/test-consistency.
require 'digest/sha2' # threads would race to load it
require 'net/http'
require 'puppet'
require_relative '../../lib/puppet_x/galera/comparison/comparison'
require_relative '../../lib/puppet_x/galera/comparison/migration_check'
require_relative '../../lib/puppet_x/galera/mariadb/server'
require_relative '../../lib/puppet_x/galera/tuning/local_writes'
require_relative '../rig/watched_cluster'
require_relative 'rewrites'
require_relative 'schema_changes'

RSpec.describe 'What keeps the members equal', order: :defined do
  galera = PuppetX::Galera
  comparison = galera::Comparison
  has_wsrep_mode = !`mariadbd --version`.include?('Ver 10.5.')

  before(:all) do
    @all = WatchedCluster.members(local_writes: true)
    WatchedCluster.form(*@all)
  end

  after(:all) { @all&.each(&:remove) }

  attr_reader :all

  before { sql('DROP DATABASE shop; CREATE DATABASE shop; GRANT ALL ON shop.* TO app') }

  def sql(statements, on: all.first)
    on.sql("USE shop; #{statements}")
  end

  def on_all(query)
    all.map { |one| sql("SET wsrep_sync_wait = 15; #{query}", on: one).chomp }
  end

  def error_of(statements, on: all.first)
    sql(statements, on: on)
    nil
  rescue RuntimeError => e
    e.message[/ERROR (\d+)/, 1].to_i
  end

  # A survey records the tables of a schema in the order of their names.
  def await_survey(members = all)
    last = "zz_#{SecureRandom.hex(4)}"
    sql("CREATE VIEW #{last} AS SELECT 1")
    members.each do |one|
      one.await { Dir.glob(one.path('cards/tables/shop')).any? { |file| File.binread(file).include?(last) } }
    end
  end

  def marked(member)
    Dir.glob(member.path('cards/unverified/*')).map { |file| table_of(File.read(file)) }
  end

  # What the watchers report once they have surveyed all DDL so far
  def definitions
    await_survey
    seqno = Integer(sql("SHOW STATUS LIKE 'wsrep_last_committed'").split.last)
    all.map { |one| one.await { |now| now['definitions_to'].to_i >= seqno }['gauges'] }
  end

  def sides(gauges)
    gauges.map { |one| one['schema_sum'] }.then { |sums| sums.map { |sum| sums.index(sum) } }
  end

  def table_of(key)
    [key.split('.').last].pack('H*').force_encoding(Encoding::UTF_8)
  end

  # By the name of each table that differs afterwards, its facts, with numbers for the members
  define_method(:check_migration) do |writer = all.first, scope: 'marked'|
    job = { id: SecureRandom.hex, members: all.map(&:name) }
    order = { 'writer' => writer.name, 'scope' => scope, 'circumstances' => '', 'spared' => [] }
    records = all.map do |one|
      Thread.new do
        comparison::MigrationCheck.new(comparison.new(one.server, proc {
        }, member: one.name, **job), one.path('disk/data'),
                                       directory: one.path('member/status'),
                                       marks: comparison::UnverifiedTables.new(one.path('cards'))).call(order)
        JSON.parse(File.read(one.path('member/status/differences.json')).gsub(/"db(\d)\.example\.com"(?!:)/, '\1'))
      end
    end.map(&:value)
    expect(records.map { |record| record['differences'] }.uniq.size).to eq(1)
    records.first['differences'].flat_map { |one| one['tables'].map { |name| [name[/`\.`(.*)`/, 1], one] } }.to_h
  end

  # The pairs [a, b] in which b has nothing that a lacks
  def covering(difference)
    difference['covers'].flat_map { |name, others| [name[/\d/].to_i].product(others) }
  end

  # As the cluster does it. Returns when each watcher has judged its samples.
  def confirm_samples
    Timeout.timeout(60) do
      until all.all? { |one| Dir.glob(one.path('cards/sampled/*')).empty? }
        taken = all.map { |one| one.report.dig('details', 'samples', 'recent') }.reduce(:&)
        all.each { |one| one.verdicts = taken.to_h { |sample| ["sample #{sample}", true] } }
        sleep 0.2
      end
    end
  end

  def contents(tables)
    queries = tables.map { |table| "SELECT * FROM `#{table.gsub('`', '``')}`" }
    on_all(queries.join('; ')).map { |rows| rows.b.lines(chomp: true).sort }
  end

  def forget_differences
    FileUtils.rm(all.flat_map { |one| Dir.glob(one.path('disk/data/GRA_*.log')) })
    sql('DROP DATABASE shop; CREATE DATABASE shop; SET GLOBAL binlog_row_image = FULL')
    await_survey
    expect(check_migration).to eq({})
  end

  def fail_alter_on(odd, through:)
    sql('CREATE TABLE orders (id INT PRIMARY KEY)')
    sql('SET wsrep_sync_wait = 15; SHOW TABLES; SET wsrep_on = OFF; ALTER TABLE orders ADD KEY taken (id)', on: odd)
    sql('ALTER TABLE orders ADD paid INT, ADD KEY taken (paid)', on: through)
  end

  it 'finds an ALTER TABLE that has failed on one member, and knows which has failed' do
    fail_alter_on(all.last, through: all.first)
    expect(sides(definitions)).to eq([0, 0, 2])
    all.last.await { |now| now['codes'].include?('failed_alter') }
    expect(check_migration).to match('orders' => include('sides' => [[1, 2], [3]], 'failed' => [3],
                                                         'after_ddl' => true))
    all.last.await { |now| now.dig('duties', 'writer') == { 'level' => 'last', 'code' => 'comparison_failed' } }
    forget_differences
    all.last.await { |now| now['health_port'] == 'available' && now['duties'].empty? && !now['changed_tables'] }
  end

  it 'blames no member for a statement on another table, or one that has failed on all' do
    sql('CREATE TABLE a (id INT PRIMARY KEY); CREATE TABLE a2 LIKE a; INSERT a VALUES (1)')
    sql('SET wsrep_sync_wait = 15; SHOW TABLES; SET wsrep_on = OFF; ALTER TABLE a2 ADD x INT', on: all.last)
    sql('ALTER TABLE a2 ADD x INT')
    expect(error_of('ALTER TABLE a ADD id INT')).to eq(1060)
    sql('SET wsrep_on = OFF; ALTER TABLE a ADD own INT', on: all.last)
    await_survey
    found = check_migration
    expect(found).to match('a' => include('failed' => []))
    expect(covering(found['a'])).to eq([[1, 2], [2, 1], [3, 1], [3, 2]])
    forget_differences
  end

  { 'a unique key' => 'ADD UNIQUE (n, note)', 'a character set' => 'MODIFY note CHAR(9) CHARACTER SET ascii',
    'a foreign key' => 'ADD FOREIGN KEY (n) REFERENCES t (id)', 'a check' => 'ADD CHECK (n > 0)',
    'partitions' => 'PARTITION BY HASH (id) PARTITIONS 2' }.each do |what, clause|
    it "finds #{what} that only one member has" do
      sql('CREATE TABLE t (id INT PRIMARY KEY, n INT, note CHAR(9), KEY (n))')
      await_survey
      sql("SET wsrep_on = OFF; ALTER TABLE t #{clause}", on: all.last)
      expect(sides(definitions)).to eq([0, 0, 2])
      expect(covering(check_migration.fetch('t'))).not_to include([1, 3])
      forget_differences
    end
  end

  it 'finds a view and a trigger that only the writer has refused, and names the statements that end that' do
    on_all('SET GLOBAL log_bin_trust_function_creators = ON')
    sql('CREATE TABLE t (id INT PRIMARY KEY, price INT); CREATE VIEW prices AS SELECT price FROM t')
    await_survey
    ['CREATE OR REPLACE DEFINER = root@localhost VIEW prices AS SELECT price * 2 AS price FROM t',
     'CREATE DEFINER = root@localhost TRIGGER half BEFORE INSERT ON t FOR EACH ROW SET NEW.price = 1'].each do |refused|
      expect { all.first.sql(refused, '--user=app', 'shop') }.to raise_error(/ERROR 1227/)
    end
    expect(sides(definitions)).to eq([0, 1, 1])
    found = check_migration
    expect(found.keys).to contain_exactly('prices', 't')
    found.each_value do |one|
      expect(covering(one)).not_to include([1, 2])
      sql("DROP #{one.dig('remedy', 'kind')} #{one.dig('remedy', 'name')}", on: all[one.dig('remedy', 'member') - 1])
    end
    expect(sides(definitions)).to eq([0, 0, 0])
    expect(check_migration).to eq({})
  end

  it 'follows tables and schemas with names that Windows reserves' do
    sql('CREATE DATABASE con; CREATE TABLE con.aux (id INT PRIMARY KEY); ' \
        'INSERT con.aux VALUES (1); CREATE TABLE aux LIKE con.aux')
    await_survey
    sql('ALTER TABLE con.aux ADD u CHAR(36) DEFAULT UUID()')
    expect(sides(definitions)).to eq([0, 0, 0])
    expect(marked(all.first)).to eq(['aux'])
    expect([check_migration, on_all('SELECT u FROM con.aux').uniq.size]).to eq([{}, 1])
    sql('DROP DATABASE con')
  end

  it 'finds that the others have more if the writer alone has refused a statement' do
    sql('CREATE TABLE a (id INT PRIMARY KEY); CREATE TABLE b LIKE a; INSERT a SELECT seq FROM seq_1_to_300000')
    await_survey
    errors = ['SET max_statement_time = 0.1; ALTER TABLE a ADD paid INT, ALGORITHM = COPY',
              'LOCK TABLES a WRITE; CREATE TABLE c LIKE b'].map { |statements| error_of(statements) }
    expect(errors).to eq([1969, 1100])
    expect(on_all("SELECT COUNT(*) FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = 'shop' AND TABLE_NAME < 'd'"))
      .to eq(%w[2 4 4])
    expect(sides(definitions)).to eq([0, 1, 1])
    expect(check_migration.transform_values { |one| covering(one) })
      .to eq(%w[a c].to_h { |table| [table, [[2, 1], [2, 3], [3, 1], [3, 2]]] })
    forget_differences
  end

  it 'finds a table that one member alone has dropped' do
    sql('CREATE TABLE a (id INT PRIMARY KEY); CREATE TABLE b LIKE a')
    await_survey
    expect(check_migration).to eq({})
    sql('SET wsrep_on = OFF; DROP TABLE b', on: all.last)
    expect(sides(definitions)).to eq([0, 0, 2])
    expect(covering(check_migration.fetch('b'))).to eq([[1, 2], [1, 3], [2, 1], [2, 3]])
    forget_differences
  end

  it 'notices a TRUNCATE that the writer alone has refused' do
    sql('CREATE TABLE a (id INT PRIMARY KEY); INSERT a VALUES (1)')
    before = definitions.first['definitions_to']
    expect(error_of('LOCK TABLES a READ; TRUNCATE a')).to eq(1099)
    others = all.drop(1).map { |one| one.await { |now| now['truncated_by'].to_i > before }['gauges'] }
    expect(others.map { |gauges| gauges['truncated_after'] }).to eq([before, before])
    expect(all.first.await { |now| now['definitions_to'].to_i > before }['gauges']['truncated_by']).to be <= before
    sql('INSERT a VALUES (2)')
    expect(covering(check_migration.fetch('a'))).to eq([[1, 2], [1, 3], [2, 3], [3, 2]])
    sql('SET wsrep_on = OFF; INSERT a VALUES (3)', on: all.last)
    expect(covering(check_migration.fetch('a'))).to eq([[1, 2], [3, 2]])
    forget_differences
  end

  it 'has equal checksums after DDL that fails on all members, also on one that was away' do
    sql('CREATE TABLE gone (id INT); CREATE TABLE t (id INT)')
    all.last.stop
    statements = ['DROP TABLE gone, missing', 'ALTER TABLE t ADD id INT', 'CREATE DATABASE shop']
    expect(statements.map { |ddl| error_of(ddl) }).to eq([1051, 1060, 1007])
    all.last.start
    expect(sides(definitions)).to eq([0, 0, 0])
    forget_differences
  end

  it 'lists the tables that do not replicate, and remembers that one has had rows' do
    sql(%w[MyISAM Aria MEMORY InnoDB].map do |engine|
          "CREATE TABLE `ß#{engine}` (id INT) ENGINE = #{engine}"
        end.join('; '))
    all.first.await { |now| now.dig('local_tables', 'unused', 'count') == 3 }
    sql('INSERT INTO ßMEMORY VALUES (1); INSERT INTO ßInnoDB VALUES (1)')
    all.first.await { |now| now.dig('local_tables', 'used', 'count') == 1 }
    sql('DELETE FROM ßMEMORY; DROP TABLE ßAria')
    all.first.watch
    listed = all.first.await { |now| now.dig('local_tables', 'unused', 'count') == 1 }.dig('details', 'local_tables')
    expect(listed).to eq('used' => { 'names' => ['`shop`.`ßMEMORY`'], 'count' => 1 }, 'remote' => false,
                         'unused' => { 'names' => ['`shop`.`ßMyISAM`'], 'count' => 1 })
  end

  it 'S41: compares the rows after each migration that makes them differ, and after no other' do
    sql(SchemaChanges.beginnings)
    await_survey
    confirm_samples
    sql(SchemaChanges.migrations)
    await_survey
    confirm_samples
    # MariaDB 11.8.10 replicates that one.
    unreplicated = on_all('CHECKSUM TABLE partitions_by_select').uniq.one? ? [] : ['partitions_by_select']
    expect(marked(all.first) - ['partitions_by_select'])
      .to match_array(SchemaChanges::RISKY.keys - ['partitions_by_select'])
    all.last.await { |now| now['codes'].include?('comparison_due') }

    expect(check_migration.keys).to match_array(['converted', *unreplicated])
    expect(all.flat_map { |one| marked(one) }).to be_empty
    expect(contents(SchemaChanges::ALL.keys - ['view', 'converted', *unreplicated]).uniq.size).to eq(1)
    forget_differences
  end

  it 'notices a migration from the time when the watcher did not run, also after a rename' do
    sql(SchemaChanges.sql("#{SchemaChanges::KEYED}; #{SchemaChanges::FILL}", 't'))
    await_survey
    all.last.unwatch
    sql('ALTER TABLE t ADD u CHAR(36) DEFAULT UUID()')
    all.last.watch
    await_survey
    sql('RENAME TABLE t TO renamed')
    await_survey
    confirm_samples
    expect(marked(all.last)).to contain_exactly('t', 'renamed')
    values = contents(['renamed']).last
    expect([check_migration(all.last), contents(['renamed'])]).to eq([{}, [values] * 3])
  end

  describe 'S40: a rewrite' do
    Rewrites::ALL.each do |what, (statements, migration, is_possible)|
      it "#{is_possible ? 'gives all members the values of the writer' : 'is left out'} with #{what}" do
        sql(statements)
        await_survey
        sql(migration)
        await_survey
        confirm_samples
        tables = sql("SHOW FULL TABLES WHERE Table_type <> 'VIEW'").lines.map { |line| line.split("\t").first }
        before = contents(tables)
        expect(before.uniq.size).to be > 1
        expect(check_migration.keys).to eq(is_possible ? [] : ['t'])
        expect(contents(tables)).to eq(is_possible ? [before.first] * 3 : before)
        expect(on_all("SHOW STATUS LIKE 'wsrep_local_state_comment'")).to all_of(/Synced/)
        expect(all.flat_map { |one| Dir.glob(one.path('disk/data/GRA_*')) }).to be_empty
        forget_differences
      end
    end

    def all_of(pattern)
      match([pattern] * all.size)
    end

    def migrate_users
      sql('CREATE TABLE t (id INT PRIMARY KEY, n INT); INSERT t SELECT seq, 0 FROM seq_1_to_5000')
      await_survey
      sql('ALTER TABLE t ADD u CHAR(36) DEFAULT UUID()')
      await_survey
    end

    # Yields when the rewrite has come as far as the last row.
    def while_last_row_is_locked
      client = all.first.session('BEGIN; SELECT n FROM shop.t WHERE id = 5000 FOR UPDATE').tap(&:gets)
      check = Thread.new { check_migration }
      Timeout.timeout(60) { sleep 0.1 until on_all('SELECT u FROM t WHERE id = 4990').uniq.one? }
      yield client
      client.close
      check.value
    end

    it "waits for a client's lock, and keeps its write" do
      migrate_users
      expect(while_last_row_is_locked do |client|
        client.puts('UPDATE shop.t SET n = 7 WHERE id = 5000; COMMIT;')
      end).to eq({})
      expect([on_all('SELECT SUM(n) FROM t'), contents(['t']).uniq.size]).to eq([%w[7 7 7], 1])
    end

    it 'leaves only rows in the binary log' do
      migrate_users
      check_migration
      log = `mariadb-binlog --no-defaults --skip-annotate-row-events #{all.first.path('logs/bin.*[0-9]')}`.b
      expect([log.include?('Delete_rows'), log.include?('galera_chunk')]).to eq([true, false])
    end

    it 'stops at DDL, and keeps the values of the new column' do
      migrate_users
      found = while_last_row_is_locked { sql('ALTER TABLE t ADD c INT DEFAULT 1; ALTER TABLE t ALTER c SET DEFAULT 2') }
      expect(on_all('SELECT SUM(c) FROM t')).to eq(%w[5000] * 3)
      expect(found.values).to(satisfy { |left| left.all? { |one| one['rewritable'] } })
      await_survey
      expect([check_migration, contents(['t']).uniq.size]).to eq([{}, 1])
    end

    it 'stops when the primary key is dropped, without which the others would get each row twice' do
      migrate_users
      while_last_row_is_locked { sql('ALTER TABLE t DROP PRIMARY KEY') }
      expect(on_all('SELECT COUNT(*) FROM t')).to eq(%w[5000] * 3)
      forget_differences
    end

    it 'stops when the writer moves, and the next one continues with its own values' do
      migrate_users
      found = while_last_row_is_locked do
        Timeout.timeout(60) do
          sleep 0.2 until Net::HTTP.get_response(all[1].address, '/writer', all[1].health_port).code == '200'
        end
        sleep 0.1 until File.read(all[1].path('member/status/differences.json')).include?('"rewritable":true')
      end
      expect(found).to match('t' => include('rewritable' => true))
      values = contents(['t'])[1]
      expect([check_migration(all[1]), contents(['t'])]).to eq([{}, [values] * 3])
    end
  end

  it 'refuses the writes that do not replicate, and no others', if: has_wsrep_mode do
    state = galera::MemberState.new(all.first.path('member'))
    local_writes = galera::Tuning::LocalWrites.new(all.first.server, state, answers: true)
    sql("SET GLOBAL wsrep_mode = 'BF_ABORT_MARIABACKUP'")
    local_writes.refuse
    refused = %w[MyISAM Aria MEMORY].map do |one|
      error_of("CREATE TABLE #{one}_ (a INT) ENGINE = #{one}; INSERT #{one}_ VALUES (1)")
    end
    expect(refused).to eq([4165] * 3)
    sql('CREATE TEMPORARY TABLE s (a INT) ENGINE = MEMORY; INSERT s VALUES (1); ' \
        'CREATE SEQUENCE q NOCACHE; DO NEXTVAL(q); ' \
        'CREATE TABLE p (a INT PRIMARY KEY) PARTITION BY HASH (a) PARTITIONS 2; INSERT p SELECT * FROM s')
    sql('CREATE TABLE copied ENGINE = Aria SELECT 1 a')
    all.first.await { |now| now.dig('local_tables', 'used', 'names') == ['`shop`.`copied`'] }

    sql("SET GLOBAL wsrep_mode = 'BF_ABORT_MARIABACKUP'")
    expect { local_writes.refuse }.to change(local_writes, :observe).from('lapsed').to('refused')
    local_writes.allow
    expect(sql('INSERT MyISAM_ VALUES (1); SELECT @@wsrep_mode').strip).to eq('BF_ABORT_MARIABACKUP')
  end
end
