# frozen_string_literal: true

# Run by tools/test-comparison.
require 'puppet'
require 'securerandom'
require_relative '../../lib/puppet_x/galera/comparison/comparison'
require_relative '../support/planted_differences'
require_relative 'private_cluster'

RSpec.describe PuppetX::Galera::Comparison do
  names = PrivateCluster::NAMES
  session = PuppetX::Galera::Session
  odd = "`o``d\\ $$;\n'ß`"

  before(:all) { @cluster = PrivateCluster.new }
  after(:all) { @cluster&.stop }

  attr_reader :cluster

  around { |example| Timeout.timeout(240) { example.run } }

  before do
    cluster.sql('DROP DATABASE IF EXISTS shop; CREATE DATABASE shop; USE shop; ' \
                'CREATE TABLE accounts (id INT PRIMARY KEY, amount INT); ' \
                'INSERT INTO accounts SELECT seq, 0 FROM seq_1_to_100')
  end

  let(:id) { SecureRandom.hex }

  # A member's part, in a process of its own. The block runs there first, and may change the class.
  define_method(:launch) do |name, run = id, &change|
    reader, writer = IO.pipe
    pid = fork do
      change&.call
      progress = ->(text) { writer.puts(JSON.generate('progress' => text)) }
      comparison = described_class.new(cluster.server(name), progress, id: run, member: name, members: names)
      writer.puts(JSON.generate(comparison.call))
    rescue StandardError => e
      writer.puts(JSON.generate('error' => e.is_a?(Puppet::Error) ? e.message : e.full_message))
    ensure
      exit!
    end
    writer.close
    Thread.new { reader.readlines.map { |line| JSON.parse(line) }.tap { Process.wait(pid) } }
  end

  # The result, which must be the same on all members
  define_method(:compare) do |changes = {}|
    run = SecureRandom.hex
    results = names.map { |name| launch(name, run, &changes[name]) }.map { |one| one.value.last }
    expect(results.uniq).to contain_exactly(include('seqno'))
    results.first
  end

  # Runs +hook+ in a member's process before the first call of a method.
  def before_first(klass, method, &hook)
    hooks = [hook]
    proc do
      klass.prepend(Module.new do
        define_method(method) do |*arguments, &block|
          hooks.shift&.call
          super(*arguments, &block)
        end
      end)
    end
  end

  # Repeats statements on members during the block. Returns how long each took.
  define_method(:repeating) do |statements, pause: 0.002, &block|
    done = false
    connected = Queue.new
    threads = statements.map do |name, sql|
      Thread.new do
        session.open(cluster.server(name)) do |client|
          connected << client.query('SELECT 1')
          [].tap { |times| times << seconds { client.query(sql) }.tap { sleep pause } until done }
        end
      end
    end
    begin
      threads.each { connected.pop } # a fork would hold up a client that is starting
      block.call
    ensure
      done = true
    end
    threads.flat_map(&:value)
  end

  def seconds
    began = PuppetX::Galera::Command.monotonic
    yield
    PuppetX::Galera::Command.monotonic - began
  end

  define_method(:writing) do |&block|
    repeating(names.map.with_index(1) do |name, row|
      [name, "UPDATE shop.accounts SET amount = amount + 1 WHERE id IN (#{row}, #{row * 10})"]
    end, &block)
  end

  it 'finds no difference while all members write, and then a row that one has changed for itself' do
    seqnos = []
    times = writing do
      5.times { seqnos << compare.tap { |one| expect(one).to include('tables' => 1, 'differences' => []) }['seqno'] }
      cluster.local('db2', 'UPDATE shop.accounts SET amount = 1 WHERE id = 77')
      expect(compare).to include('differences' => ['`shop`.`accounts` has other rows on db2 (count 100) than on ' \
                                                   'db1, db3 (count 100)'], 'unchecked' => [])
    end
    puts "      #{times.size} writes, the slowest took #{(times.max * 1000).round} ms"
    expect(seqnos.each_cons(2).map { |one, other| other - one }).to all(be > 50)
    expect(times.max).to be < 2
  end

  it 'would see differences under these writes without the barrier' do
    skip_barrier = proc do
      described_class::Barrier.prepend(Module.new do
        define_method(:snapshot) { |client, _| sleep(rand) && begin_transaction(client) }
      end)
    end
    writing do
      results = names.map { |name| launch(name, &skip_barrier) }.map { |one| one.value.last }
      expect(results.map { |one| one['differences'].size }).to eq([1, 1, 1])
    end
  end

  # Table => [columns, values on all members, the change on one]
  subtle = {
    'null_text' => ['a VARCHAR(9)', '(NULL)', "SET a = 'NULL'"],
    'null_empty' => ['a BLOB', '(NULL)', "SET a = ''"],
    'null_moved' => ['a INT, b INT', '(NULL, 1)', 'SET a = 1, b = NULL'],
    'boundary' => ['a VARCHAR(9), b VARCHAR(9)', "('x'',''y', 'z')", "SET a = 'x', b = 'y'',''z'"],
    'letter_case' => ['a VARCHAR(9) CHARSET latin1, b TINYTEXT CHARSET utf16', "('é', 'ß')", "SET a = 'É'"],
    'space' => ['a VARCHAR(9)', "('x')", "SET a = 'x '"],
    'float_digit' => ['a FLOAT', '(1.0000001)', 'SET a = 1.0000002'],
    'double_digit' => ['a DOUBLE', '(0.1)', 'SET a = 0.10000000000000002'],
    'wide' => ['a LONGBLOB, b LONGBLOB', "(REPEAT('x', 3e6), REPEAT(X'00', 3e6))", "SET b = CONCAT(b, X'ff')"],
    'pairs' => ['a INT', '(1), (1)', 'SET a = 2'],
    'hidden' => ['a INT, b INT INVISIBLE DEFAULT 1', '(1)', 'SET b = 2'],
    'moment' => ['a TIMESTAMP(6) NULL', "('2020-10-25 00:30:00')", 'SET a = a + INTERVAL 1 MICROSECOND'],
    'place' => ['a POINT, b GEOMETRY', '(POINT(1, 2), POINT(3, 4))', 'SET b = POINT(3, 5)'],
    'kinds' => ["a BIT(9), b ENUM('x', 'y'), c SET('x'), d JSON, e INET6, f DECIMAL(30, 20), g YEAR, h TIME(3)",
                "(1, 'x', 'x', '[]', '::1', 1, 2020, '1:00')", 'SET a = 257']
  }

  it 'finds the smallest difference in any type, and none before' do
    subtle.each do |table, (columns, values)|
      cluster.sql("CREATE TABLE shop.#{table} (#{columns}); INSERT INTO shop.#{table} VALUES #{values}")
    end
    cluster.sql('USE shop; CREATE SEQUENCE numbers NOCACHE; DO NEXTVAL(numbers); ' \
                'CREATE VIEW v AS SELECT UUID() AS a; ' \
                'CREATE TABLE computed (a INT PRIMARY KEY, b DOUBLE AS (RAND()) VIRTUAL); ' \
                'CREATE TABLE history (a INT PRIMARY KEY) WITH SYSTEM VERSIONING; ' \
                'CREATE TABLE parts (a INT PRIMARY KEY) PARTITION BY HASH (a) PARTITIONS 3; ' \
                'INSERT INTO computed (a) VALUES (1); INSERT INTO history VALUES (1); INSERT INTO parts VALUES (1)')
    cluster.local('db3', "ALTER TABLE shop.accounts FORCE, AUTO_INCREMENT = 900; SET GLOBAL time_zone = '+05:00'; " \
                         "SET GLOBAL sql_mode = 'ORACLE,PAD_CHAR_TO_FULL_LENGTH'")
    expect(compare).to include('tables' => subtle.size + 5, 'differences' => [], 'unchecked' => [])
    subtle.each { |table, (_, _, change)| cluster.local('db3', "UPDATE shop.#{table} #{change}") }
    expect(compare['differences'].map { |text| text[/\A`shop`.`(\w+)` has other rows on db3 /, 1] })
      .to match_array(subtle.keys)
  ensure
    cluster.local('db3', 'SET GLOBAL sql_mode = DEFAULT')
  end

  it 'names what is missing or defined otherwise, also with odd names and other engines' do
    execute = ->(sql) { "EXECUTE IMMEDIATE CONVERT(#{PuppetX::Galera::Sql.bytes(sql)} USING utf8mb4)" }
    cluster.sql("#{execute.call("CREATE TABLE shop.#{odd} (#{odd} INT)")}; USE shop; CREATE TABLE lost (a INT); " \
                'CREATE TABLE old (a INT) ENGINE = MyISAM; INSERT INTO old VALUES (1); ' \
                'CREATE TABLE same (a INT) ENGINE = Aria; CREATE TABLE gone (a INT); CREATE TABLE wider (a INT)')
    cluster.local('db2', "#{execute.call("INSERT INTO shop.#{odd} VALUES (1)")}; USE shop; DROP TABLE gone; " \
                         'ALTER TABLE accounts ADD KEY (amount); ALTER TABLE wider MODIFY a BIGINT')
    cluster.local('db3', 'CREATE DATABASE own; CREATE TABLE own.t (a INT); ALTER TABLE shop.lost DISCARD TABLESPACE')
    result = compare
    expect(result['differences']).to eq(
      ['the schema `own` is missing on db1, db2',
       '`shop`.`accounts` has other columns, indexes or another engine on db2 than on db1, db3',
       '`shop`.`gone` is missing on db2',
       "`shop`.#{odd.tr("\n", '?')} has other rows on db2 (count 1) than on db1, db3 (count 0)",
       '`shop`.`old` has other rows on db1 (count 1) than on db2, db3 (count 0); by default Galera does not ' \
       'replicate the rows of MyISAM',
       '`shop`.`wider` has other columns, indexes or another engine on db2 than on db1, db3']
    )
    expect(result['unchecked']).to match([/\A`shop`.`lost` cannot be read on db3 \(error \d+\)/])
  ensure
    cluster.sql('DROP DATABASE IF EXISTS own')
  end

  it 'names a table whose ALTER has failed on one member because of alter_algorithm' do
    cluster.sql("CREATE TABLE shop.kinds (id INT PRIMARY KEY, kind ENUM('a', 'b', 'c'))")
    reorder = "ALTER TABLE shop.kinds MODIFY kind ENUM('a', 'c', 'b')"
    expect { cluster.sql("#{reorder}, ALGORITHM = INSTANT") }.to raise_error(/1846/)
    expect(compare['differences']).to eq([])
    skip 'MariaDB ignores alter_algorithm since 11.5' unless `mariadbd --version`.include?('Ver 10.')

    expect { cluster.sql("SET alter_algorithm = INSTANT; #{reorder}") }.to raise_error(/1846/)
    cluster.sql('DO 0')
    expect(compare['differences']).to match([/\A`shop`.`kinds` has other columns.* on db1 than on db2, db3/])
  end

  context 'with objects of all kinds' do
    before { cluster.sql("USE shop; #{PlantedDifferences::SETUP}") }
    after { cluster.sql(PlantedDifferences::CLEANUP) }

    it 'names each that one member has changed, and none before' do
      expect(compare).to include('differences' => [], 'unchecked' => [], 'notes' => [])
      cluster.local('db2', "USE shop; #{PlantedDifferences::CHANGES}")
      expect(compare['differences'].map { |text| text[/\A(.*`) has .* on db2 /, 1] })
        .to match_array(PlantedDifferences::NAMES)
    end

    it 'goes on if a member cannot read a system table' do
      cluster.local('db2', 'RENAME TABLE mysql.event TO mysql.galera_aside')
      expect(compare['differences']).to match([/\A`mysql`.`event` .* on db2/, 'event `shop`.`e` is missing on db2'])
    ensure
      cluster.local('db2', 'RENAME TABLE mysql.galera_aside TO mysql.event')
    end
  end

  context 'with DDL' do
    before do
      cluster.sql("USE shop; #{%w[b c d e f].map do |name|
        "CREATE TABLE #{name} (a INT PRIMARY KEY); INSERT INTO #{name} VALUES (#{name.ord});"
      end.join} DO 0")
    end

    it 'raises no alarm for changes between the scans of two members' do
      ddl = before_first(described_class::Scan, :call) do
        sleep 0.05 until cluster.sql("SELECT COUNT(*) FROM mysql.galera_comparison WHERE step = '1 results' AND id = " \
                                     "(SELECT id FROM mysql.galera_comparison WHERE member = 'db3' LIMIT 1)").to_i == 2
        cluster.sql('USE shop; RENAME TABLE b TO x, c TO b, x TO c; TRUNCATE d; DROP TABLE e; ' \
                    'ALTER TABLE f ADD z INT DEFAULT 7; CREATE TABLE g (a INT)')
      end
      expect(compare('db3' => ddl)).to include('differences' => [], 'unchecked' => [], 'tables' => 6)
    end

    it 'does not hold up DDL on the table that it reads, and goes on afterwards' do
      slow = proc do
        delays = ['WHERE NOT SLEEP(60)']
        described_class::Table.prepend(Module.new do
          define_method(:checksum_query) { key.end_with?('.63') ? "#{super()} #{delays.shift}" : super() }
        end)
      end
      parts = names.map { |name| launch(name, &slow) }
      names.each do |name|
        sleep 0.1 until cluster.sql('SHOW PROCESSLIST', on: name).include?('User sleep')
      end
      expect(seconds { cluster.sql('ALTER TABLE shop.b ADD y INT') }).to be < 10
      expect(cluster.sql('SHOW PROCESSLIST')).to include('User sleep')
      sleep 0.1 until cluster.sql('SHOW PROCESSLIST')[/(\d+)\tUser sleep/, 1].to_i > 2
      expect(seconds { cluster.sql('ALTER TABLE shop.c ADD y INT') }).to be < 10
      expect(parts.map { |one| one.value.last }).to all(include('differences' => [], 'unchecked' => [], 'tables' => 6))
      expect(parts.first.value).to include('progress' => /\A\d+% done, table 3 of \d+: `shop`.`c`, for \d s\z/)
    end

    it 'raises no alarm while tables are created, swapped and dropped all the time' do
      churn = [['db2', 'BEGIN NOT ATOMIC CREATE TABLE shop.t (a INT PRIMARY KEY); DROP TABLE shop.t; END'],
               ['db3', 'RENAME TABLE shop.b TO shop.x, shop.c TO shop.b, shop.x TO shop.c']]
      writing do
        repeating(churn, pause: 0.2) do
          3.times do
            expect(compare)
              .to include('differences' => [], 'tables' => be >= 4, 'unchecked' => all(match(/`[bctx]` kept/)))
          end
        end
      end
    end
  end

  context 'when a member fails' do
    let(:limits) { described_class::Limits.new(start: 6, silence: 6, gate: 3) }

    before { stub_const("#{described_class}::LIMITS", limits) }

    def errors(*parts)
      parts.map { |one| one.value.last['error'] }
    end

    it 'names one that never begins, and tells it so when it comes' do
      parts = %w[db1 db2].map { |name| launch(name) }
      expect(errors(*parts)).to all(include('db3 did not begin in 6 s'))
      expect(parts.first.value).to include('progress' => 'waiting for db3')
      expect(errors(launch('db3'))).to match([/\Athe comparison failed on db\d: db3 did not begin/])
    end

    it 'refuses a member that does not replicate' do
      cluster.server('db3').execute("SET GLOBAL wsrep_on = OFF;\n")
      expect(errors(launch('db3'))).to match([/runs with wsrep_on = OFF/])
    ensure
      cluster.server('db3').execute("SET GLOBAL wsrep_on = ON;\n")
    end

    %w[db1 db3].each do |victim|
      it "lets the writes go on if the program on #{victim} is killed while it holds the gate" do
        kill = before_first(described_class::Barrier, :begin_transaction) { Process.kill('KILL', Process.pid) }
        times = writing do
          parts = names.to_h { |name| [name, launch(name, &(kill if name == victim))] }
          expect(errors(*parts.values_at(*(names - [victim])))).to all(include("#{victim} has not responded"))
        end
        expect(times.max).to be < 2
        expect(names.map { |name| cluster.server(name).status }).to all(be_synced.and(have_attributes(cluster_size: 3)))
      end
    end

    it 'pauses the writes for seconds only if a program freezes there, and takes new snapshots' do
      freeze = before_first(described_class::Barrier, :begin_transaction) { sleep 4.5 }
      limits.silence = 60
      times = writing { expect(compare('db1' => freeze)).to include('differences' => [], 'tables' => 1) }
      expect(times.max).to be_between(1, 4)
    end

    it 'ends its query when another member has failed' do
      slow = proc do
        described_class::Table.prepend(Module.new do
          define_method(:checksum_query) { "#{super()} WHERE NOT SLEEP(9)" }
        end)
      end
      failing = before_first(described_class::Scan, :call) { raise Puppet::Error, 'no luck' }
      expect(errors(launch('db1', &slow), launch('db2', &slow), launch('db3', &failing)))
        .to eq([*['the comparison failed on db3: no luck'] * 2, 'no luck'])
      Timeout.timeout(2) { sleep 0.1 while cluster.sql('SHOW PROCESSLIST').include?('User sleep') }
    end
  end

  it 'sends results that need several rows' do
    small = proc { stub_const("#{described_class}::Exchange::PART_BYTES", 7) }
    expect(compare(names.to_h { |name| [name, small] })).to include('differences' => [], 'tables' => 1)
  end
end
