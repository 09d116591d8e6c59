# frozen_string_literal: true

# Run by tools/test-backup: what costs a replica no seed.
require_relative '../support/followed_cluster'
require_relative 'differential/dump'

RSpec.describe 'a replica that cannot seed' do
  include_context 'with a replica that has one order'

  before { allow(ArchivedCluster::BACKUP::Preparation).to receive(:new).and_raise(Puppet::Error, 'no seed') }

  def accept
    replica.command('accept', yes: true)
  end

  def expect_equal_dumps
    cluster.archive
    expect(replica.follow).to eq([]), -> { replica.problems.inspect }
    members = cluster.members.values.map { |member| Differential::Dump.of(member.server.socket) }
    expect(Differential::Dump.differences(Differential::Dump.of(LoopbackReplica::SOCKET), members)).to eq([])
  end

  it 'follows after harmless statements on itself, and reports a new account' do
    replica.sql("EXECUTE IMMEDIATE '/* console */ FLUSH STATUS'; REPAIR TABLE shop.orders; " \
                'SET STATEMENT max_statement_time = 9 FOR ANALYZE TABLE shop.orders')
    write('INSERT INTO orders VALUES (2)')
    expect_orders '1,2'
    replica.sql('CREATE USER reports; CREATE INDEX again ON shop.orders (id)')
    write('INSERT INTO orders VALUES (3)')
    expect_orders '1,2,3', 'changed_locally'
    accept
    expect_orders '1,2,3'
  end

  it 'follows after a drop of no table, also past later DDL, and doubts after that of a real one' do
    directory = "#{replica.host.database.datadir}/shop"
    FileUtils.touch(directory, mtime: Time.now - 60)
    replica.sql('USE shop; DROP TABLE IF EXISTS monthly_totals')
    write('CREATE TABLE later (id INT PRIMARY KEY); INSERT INTO orders VALUES (2)')
    expect_orders '1,2'
    FileUtils.touch(directory, mtime: Time.now - 60)
    replica.sql('DROP TABLE IF EXISTS shop.later')
    expect_orders '1,2', 'data_in_doubt', 'round_failed'
  end

  it 'follows on after a local row, until an operator accepts it, and finds the next one' do
    replica.sql('INSERT INTO shop.orders VALUES (8)')
    write('INSERT INTO orders VALUES (2)')
    expect_orders '1,2,8', 'data_in_doubt', 'round_failed'
    accept
    expect_orders '1,2,8'
    replica.sql('INSERT INTO shop.orders VALUES (9)')
    expect_orders '1,2,8,9', 'data_in_doubt', 'round_failed'
  end

  it 'follows after ALTER PROCEDURE, which the member that uploads last has logged' do
    cluster.sql('CREATE PROCEDURE report() SELECT 1; ALTER PROCEDURE report SQL SECURITY INVOKER', on: 'db2')
    write('INSERT INTO orders VALUES (2)')
    replica.follow
    cluster.sql('INSERT INTO orders VALUES (3)')
    cluster.archive
    expect_orders '1,2,3', 'logs_incomplete'
    accept
    write('INSERT INTO orders VALUES (4)')
    expect_orders '1,2,3,4'
  end

  it 'reports an accepted fault when it happens again' do
    write('CREATE USER reader')
    %w[SELECT INSERT].each do |right|
      cluster.sql("GRANT #{right} ON shop.* TO reader, missing", force: true)
      cluster.archive
      expect_orders '1', 'logs_incomplete'
      accept
    end
  end

  it 'does not repeat an accepted doubt when it finds a backup that it has passed' do
    back_up
    stored = Dir['/srv/backups/*/backups/*'].max
    FileUtils.mv(stored, '/srv/uploading')
    write('ALTER TABLE orders ADD number INT AUTO_INCREMENT UNIQUE')
    expect_orders '1', 'logs_incomplete'
    accept
    FileUtils.mv('/srv/uploading', stored)
    write('INSERT INTO orders (id) VALUES (2)')
    expect_orders '1,2'
  end

  it 'passes a rolling schema change that an operator has repeated and accepted, and waits at the next' do
    cluster.everywhere('SET wsrep_osu_method = RSU; ALTER TABLE orders ADD total INT')
    write('INSERT INTO orders VALUES (2, 20)')
    expect_orders '1'
    replica.sql('ALTER TABLE shop.orders ADD total INT')
    accept
    cluster.everywhere('SET wsrep_osu_method = RSU; ALTER TABLE orders DROP total')
    write('INSERT INTO orders VALUES (3)')
    expect_orders '1,2', 'logs_incomplete'
    expect { replica.command('drill') }.to raise_error(/no backup has logs/)
  end

  it 'continues after a restart of its server between rows, before a statement' do
    write('INSERT INTO orders VALUES (2); CREATE TABLE later (id INT PRIMARY KEY)')
    reader = Thread.new { replica.sql('LOCK TABLES shop.orders READ; DO SLEEP(120)') }
    await = ->(text) { Timeout.timeout(60) { sleep 0.2 until replica.sql('SHOW PROCESSLIST').match?(text) } }
    await.call(/User sleep/)
    round = Thread.new { LoopbackReplica::REPLICA::Rounds.new(replica.host).call }
    await.call(/system user.*Waiting for table/)
    system('systemctl', 'restart', 'replica', exception: true)
    [round, reader].each(&:join)
    expect_orders '1,2'
  end

  it 'waits for an upgrade if the logs are of a newer release than its fake version' do
    allow(PuppetX::Galera::InstalledVersion).to receive(:ask).and_return('10.4.1')
    write('INSERT INTO orders VALUES (2)')
    expect_orders '1', 'round_failed'
    expect(replica.problems['round_failed']).to end_with('this replica has 10.4')
  end

  it 'changes to a repository with a new key when it has passed its first backup' do
    member = cluster.members['db2']
    member.use('/srv/second', 'name' => 'renewed', 'key' => 'sixteen new ones')
    cluster.back_up(on: 'db2')
    write('INSERT INTO orders VALUES (2)')
    expect_orders '1,2'
    replica.declare(key: 'sixteen new ones', storage: { repository: '/srv/second' })
    cluster.sql('INSERT INTO orders VALUES (3)')
    cluster.archive(['db2'])
    expect_orders '1,2,3'
  end

  it "follows Kea's migrations, which number the rows of an empty table" do
    cluster.sql(File.read('/usr/share/kea/scripts/mysql/dhcpdb_create.mysql'))
    expect_equal_dumps
    write('ALTER TABLE orders ADD number INT AUTO_INCREMENT UNIQUE')
    expect_orders '1', 'logs_incomplete'
  end

  it "follows ZoneMinder's installation and migrations" do
    cluster.sql(File.read('/usr/share/zoneminder/db/zm_create.sql'))
    updates = Dir['/usr/share/zoneminder/db/zm_update-1.3[4-9].*.sql'].sort_by { |path| path.scan(/\d+/).map(&:to_i) }
    updates.each { |path| cluster.sql(File.read(path), schema: 'zm', force: true) }
    expect_equal_dumps
  ensure
    cluster.sql('DROP DATABASE IF EXISTS zm')
  end

  it "follows Percona Toolkit's checksum and schema change" do
    cluster.sql('INSERT INTO orders SELECT seq FROM seq_2_to_3000')
    [['pt-table-checksum', '--databases=shop', '--replicate=shop.checksums', '--no-check-binlog-format'],
     ['pt-online-schema-change', '--execute', '--alter=ADD total INT', 'D=shop,t=orders']].each do |program, *words|
      output, status = Open3.capture2e(program, '--no-version-check', '--recursion-method=none', *words)
      expect(status).to be_success, output
    end
    expect_equal_dumps
  end
end
