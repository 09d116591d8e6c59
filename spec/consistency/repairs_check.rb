# frozen_string_literal: true

# Run by `tools/test-consistency repairs`. GALERA_RELEASE names the folder of an unpacked release to run it with.
require_relative 'repaired_cluster'

RSpec.describe 'The repairs of a cluster', order: :defined do
  before(:all) { @cluster = RepairedCluster.new(ENV.fetch('GALERA_RELEASE', 'current')) }
  after(:all) { @cluster&.remove }

  attr_reader :cluster

  let!(:writer) do
    cluster.begin_case('CREATE TABLE t (id INT PRIMARY KEY, n INT, note CHAR(32), ' \
                       'token CHAR(36) DEFAULT UUID(), KEY (n)); ' \
                       'INSERT t (id, n, note) SELECT seq, seq, MD5(seq) FROM seq_1_to_20000')
    cluster.writer
  end
  let(:others) { cluster.all - [writer] }

  def sql(text, **where)
    cluster.sql("USE shop; SET wsrep_sync_wait = 15; #{text}", **where).strip
  end

  def on_all(query)
    cluster.all.map { |one| sql(query, on: one) }
  end

  def problems
    cluster.overview.fetch('problems').select { |one| one['code'] == 'comparison_failed' }
  end

  def await_equal(query)
    cluster.await("equal answers to #{query}", 100) { cluster.idle? && on_all(query).uniq.one? }
    cluster.await('health', 100) { cluster.overview['health'] == 'healthy' && cluster.idle? }
  end

  def await_choice
    cluster.await('difference that waits for an operator', 60) { problems.any? && cluster.idle? }
  end

  it 'S37: overwrite nobody when a table vanishes on the writer, and name both ways out' do
    sql('SET wsrep_on = OFF; DROP TABLE t', on: writer)
    await_choice
    expect([cluster.transfers, *others.map do |one|
      sql('SELECT COUNT(*) FROM t', on: one)
    end]).to eq([0, '20000', '20000'])
    expect(problems.first['next']).to include("--from #{writer.name}'",
                                              "#{writer.name} --from #{problems.first['member']}")
    others.each { |one| one.await { |now| now['health_port'] == 'other_rows' } }
  end

  it 'S37: keep a column that the next writer has failed to add' do
    odd, sound = others
    cluster.failing_on(odd) do
      sql('ALTER TABLE t ADD paid INT NOT NULL DEFAULT 0; UPDATE t SET paid = 100 WHERE id = 1')
    end
    sound.unwatch
    cluster.crash(writer, 40)
    cluster.await('other writer') { cluster.writer == odd }
    sound.watch
    cluster.await('return of the old writer') { writer.alive? && cluster.synced.size == 3 }
    await_equal("SELECT COUNT(*) FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = 'shop'")
    expect(on_all('SELECT paid FROM t WHERE id = 1')).to eq(%w[100] * 3)
  end

  it 'keep the rows that a writer acknowledges after it alone has refused an ALTER TABLE' do
    expect { sql('SET max_statement_time = 0.001; ALTER TABLE t MODIFY n BIGINT') }.to raise_error(/ERROR 1969/)
    sql('INSERT t (id) VALUES (0)', on: writer)
    cluster.await('vote') { cluster.votes.positive? }
    await_equal('SELECT COUNT(*) FROM t')
    expect(on_all('SELECT COUNT(*) FROM t')).to eq(%w[20001] * 3)
  end

  { 'a time with milliseconds' => ['ALTER TABLE t ADD v DATETIME(3) NOT NULL DEFAULT CURRENT_TIMESTAMP(3)'],
    'a column that is added again' => ['ALTER TABLE t DROP token; ALTER TABLE t ADD token CHAR(36) DEFAULT UUID()',
                                       'token'],
    'a default that is dropped at once' =>
      ['ALTER TABLE t ADD v DATETIME(6) DEFAULT NOW(6); ALTER TABLE t ALTER v DROP DEFAULT'],
    'a time in another zone' => ["SET time_zone = '+05:00'; ALTER TABLE t ADD v DATETIME DEFAULT CURRENT_TIMESTAMP"],
    'a table named aux' =>
      ['CREATE TABLE aux (id INT PRIMARY KEY) SELECT 1 id; ALTER TABLE aux ADD v CHAR(36) DEFAULT UUID()',
       'v', 'aux'] }.each do |what, (migration, column, table)|
    it "rewrite the values of #{what}, without a transfer or an alert" do
      sql(migration)
      query = "SELECT SUM(CRC32(CONCAT(id, #{column || 'v'}))) FROM #{table || 't'}"
      expect(on_all(query).uniq.size).to be > 1
      wanted = sql(query)
      await_equal(query)
      expect([sql(query), cluster.transfers, cluster.timeline.grep(/degraded/)]).to eq([wanted, 0, []])
    end
  end

  it 'S38 S39: keep a writer when it fails beside members that differ, and end only when the old one is equal' do
    sql('CREATE TABLE log (n INT) SELECT 1 n')
    cluster.await('survey') { cluster.all.all? { |one| File.read(one.path('cards/tables/shop')).include?('log') } }
    cluster.without_rebuilds do
      sql('ALTER TABLE log ADD at DATETIME(6) DEFAULT NOW(6)')
      others.each { |one| one.await { |now| now['health_port'] == 'other_rows' } }
      cluster.crash(writer, 30)
      cluster.await('other writer', 25) { others.include?(cluster.writer) }
      sql('INSERT t (id) VALUES (0)')
    end
    cluster.await('health', 200) { cluster.overview['health'] == 'healthy' && cluster.idle? }
    expect(on_all('SELECT at FROM log').uniq.size).to eq(1)
  end

  it 'give a member the unique key that it has failed to add' do
    cluster.failing_on(others.last) { sql('ALTER TABLE t ADD UNIQUE one (n, note)') }
    await_equal("SELECT COUNT(*) FROM information_schema.STATISTICS WHERE INDEX_NAME = 'one'")
  end

  it 'find a view that only the writer has refused, and name the statement that ends that' do
    expect { writer.sql('CREATE DEFINER = root@localhost VIEW v AS SELECT 1', '--user=app', 'shop') }
      .to raise_error(/ERROR 1227/)
    await_choice
    statement, name = problems.first['next'].match(/run '(DROP .*?)' on (\S+);/).captures
    sql(statement, on: cluster.all.find { |one| one.name == name })
    await_equal('SHOW TABLES')
    expect(cluster.transfers).to eq(0)
  end

  it 'leave new tenants alone' do
    (1..8).each do |number|
      sql("CREATE TABLE s#{number} (id INT AUTO_INCREMENT PRIMARY KEY, name CHAR(9)); " \
          "INSERT s#{number} (name) VALUES ('theme'), ('size'); " \
          "ALTER TABLE s#{number} ADD active BOOL NOT NULL DEFAULT 1")
      cluster.await('survey') { File.read(writer.path('cards/tables/shop')).include?("s#{number}") }
    end
    cluster.await('end of the samples') { cluster.all.all? { |one| Dir.glob(one.path('cards/sampled/*')).empty? } }
    expect([cluster.jobs, cluster.codes.grep(/comparison/)]).to eq([0, []])
  end

  it 'go on without a member that leaves just after DDL' do
    cluster.skip_jobs_on(others.last)
    sql('ALTER TABLE t ADD v CHAR(36) DEFAULT UUID()')
    cluster.await('job') { cluster.jobs.positive? }
    cluster.crash(others.last, 70)
    cluster.await('rewrite', 60) { [writer, others.first].map { |one| sql('SELECT MAX(v) FROM t', on: one) }.uniq.one? }
  end
end
