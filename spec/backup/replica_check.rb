# frozen_string_literal: true

# Run by tools/test-backup: a replica has the cluster's rows, or says that it may not.
require 'net/http'
require_relative '../support/followed_cluster'
require 'puppet_x/galera/backup/logs/statements'
require 'puppet_x/galera/backup/sites/demotion'

RSpec.describe 'a replica of a real cluster' do
  sites = ArchivedCluster::BACKUP::Sites

  include_context 'with a replica that has one order'

  it 'follows, refuses writes, and takes them after a forced promotion' do
    write('INSERT INTO orders VALUES (2); CREATE EVENT tidy ON SCHEDULE EVERY 1 DAY DO DO 0')
    expect_orders '1,2'
    expect(insert_as_application).to include('ERROR 1290')
    write('INSERT INTO orders VALUES (3)')
    expect { replica.command('promote', yes: true) }.to raise_error(/may still take writes/)
    expect(replica.command('promote', force: true)['said']).to include(/after position #{cluster.mark - 1} .* be lost/)
    expect(replica.command('promote', force: true, yes: true)['said']).to include(/events are off.*shop.tidy/)
    insert_as_application
    write('INSERT INTO orders VALUES (4)')
    expect_orders '1,2,3,9'
    expect(replica.sql("USE mysql; SHOW TABLES LIKE 'galera%'; SELECT 1 FROM user WHERE user LIKE 'gal%'")).to eq('')
  end

  it 'is promoted after a demotion, unless that was withdrawn or the archive lacks its last statement' do
    member = cluster.members['db1']
    allow(member.config).to receive(:replicas?).and_return(true)
    fake_unit = double(look: double(active_state: 'inactive', pids: []))
    demotion = sites::Demotion.new(member.config, ArchivedCluster::QUIET, spool: member.spool, unit: fake_unit)
    demotion.call('d1', %w[db1]) { cluster.sql('CREATE TABLE last (id INT PRIMARY KEY)') }
    expect { replica.command('promote', yes: true) }.to raise_error(/last statements are not in the archive/)
    sites::Guard.new(member.config).fence.pass
    expect { replica.command('promote', yes: true) }.to raise_error(/may still take writes/)
    demotion.call('d2', %w[db1]) { write('DO 0') }
    write('INSERT INTO orders VALUES (2)')
    expect { replica.command('promote', yes: true) }.to raise_error(/has taken writes since its demotion/)
    replica.follow
    demotion.call('d3', %w[db1]) { write('DO 0') }
    guard = sites::Guard.new(member.config)
    replica.command('promote', yes: true)
    expect_orders '1,2'
    expect { guard.watch { nil } }.to raise_error(/db4 was promoted/)
    expect(guard.fields).to include('site' => 'promoted')
    expect { guard.fence.pass }.to raise_error(/the replica db4 was promoted/)
  end

  it 'gives out no number twice if a reservation is uploaded after its rows' do
    cluster.sql('CREATE SEQUENCE s INCREMENT BY 0 CACHE 100')
    cluster.sql('BEGIN; INSERT INTO orders VALUES (1 + 0 * NEXTVAL(s)); ROLLBACK', on: 'db2', force: true)
    used = cluster.sql('SELECT MAX(NEXTVAL(s)) FROM seq_1_to_20', on: 'db2').to_i
    cluster.archive(['db1'])
    replica.follow
    cluster.members['db2'].archive
    replica.command('promote', force: true, yes: true)
    expect(replica.sql('SELECT NEXTVAL(shop.s)').to_i).to be > used
  end

  it 'still has a dropped table with a delay, and advances to just before the DROP' do
    replica.declare(delay: 3600)
    write('INSERT INTO orders VALUES (2); CREATE TABLE other (id INT PRIMARY KEY); DROP TABLE orders')
    expect_orders '1'
    drop = ArchivedCluster::LOGS::Statements.new(replica.host.repository, match: 'drop table').call['statements'].last
    replica.command('advance', until_seqno: JSON.generate(drop)[/--until-seqno ([\d+]+)/, 1], yes: true)
    replica.declare(delay: 0)
    expect_orders '1,2', 'replica_paused'
    replica.command('resume', yes: true)
    expect([replica.follow, replica.sql('SHOW TABLES FROM shop')]).to eq([[], 'other'])
  end

  it 'previews the DDL that a delay has held back, what a pause gives up, and that the first site may run' do
    replica.declare(delay: 3600)
    write('CREATE TABLE other (id INT PRIMARY KEY); DROP TABLE orders')
    seqno = replica.host['position'].first
    aggregate_failures do
      expect(replica.command('advance', until_seqno: "#{seqno}+1")['said']).to include(/first: CREATE TABLE other/)
      expect(replica.command('promote', force: true)['said']).to include(/first: DROP TABLE/, /If it still runs/)
      expect { replica.command('advance', until_seqno: '999999') }.to raise_error(/\); 'puppet galera statements'/)
      replica.command('pause')
      expect(replica.command('promote', force: true)['said']).to include(/is paused/, /after position #{seqno} /)
    end
  end

  it 'does not blame the settings while it waits for the logs after the first backup' do
    cluster.reset
    cluster.back_up
    replica.command('seed', yes: true)
    replica.declare
    replica.follow
    expect(replica.problems['round_failed']).to include('have not uploaded the logs')
  end

  it 'seeds again after a local write, and keeps that data' do
    write('CREATE TABLE cache (id INT PRIMARY KEY) ENGINE = MEMORY')
    replica.follow
    replica.declare(options: { mysqld: { init_connect: %(SET @note = "a\\\\b # c") } })
    replica.follow
    expect(replica.sql('SELECT @note', user: 'till')).to eq('a\\\\b # c')
    replica.sql('USE shop; SELECT * FROM cache; FLUSH TABLES; ANALYZE TABLE orders; CREATE TEMPORARY TABLE t SELECT 1')
    expect_orders '1'
    replica.sql('INSERT INTO shop.orders VALUES (9)')
    expect_orders '1', 'data_kept'
  end

  it 'waits at a rolling schema change, and seeds from the next backup' do
    stub_const("#{LoopbackReplica::REPLICA}::Host::GAP_SECONDS", 0)
    cluster.everywhere('SET wsrep_osu_method = RSU; ALTER TABLE orders ADD total INT FIRST')
    write('INSERT INTO orders VALUES (20, 2)')
    expect_orders '1', 'cannot_follow', 'round_failed'
    back_up
    expect_orders '1,2'
  end

  it 'keeps its data if the archive has another transaction at its position' do
    write('INSERT INTO orders VALUES (2)')
    replica.follow
    replica.sql("SET GLOBAL gtid_slave_pos = REGEXP_REPLACE(@@gtid_slave_pos, '-[0-9]+-', '-7-')")
    write('INSERT INTO orders VALUES (3)')
    expect_orders '1,2,3', 'data_kept'
  end

  it 'names a wrong key, a missing repository and a full disk, and continues afterwards' do
    write('INSERT INTO orders VALUES (2)')
    error = -> { expect_orders('1', 'round_failed').then { replica.problems['round_failed'] } }
    replica.declare(key: 'sixteen others!!')
    expect(error.call).to include('the key does not open')
    replica.declare
    File.rename('/srv/backups', '/srv/away')
    expect(error.call).to include('there is no repository')
    File.rename('/srv/away', '/srv/backups')
    system('fallocate', '--length=9G', "#{LoopbackReplica::DISK}/filler", err: File::NULL)
    expect(error.call).to match(/nearly full|No space/)
    File.unlink("#{LoopbackReplica::DISK}/filler")
    expect_orders '1,2'
  end

  it 'is promoted by force without the repository, and records that later' do
    File.rename('/srv/backups', '/srv/away')
    expect(replica.command('promote', force: true, yes: true)['said']).to include(/old site is not fenced yet/)
    insert_as_application
    expect_orders '1,9', 'promotion_unannounced', 'round_failed'
    File.rename('/srv/away', '/srv/backups')
    expect_orders '1,9'
  end

  it 'follows although root gets a password and its own account is dropped' do
    replica.sql("SET sql_log_bin = 0; ALTER USER root@localhost IDENTIFIED BY 'new'")
    write('DROP USER IF EXISTS galera_replica@localhost; INSERT INTO orders VALUES (2)')
    expect_orders '1,2'
    expect(replica.command('promote', force: true, yes: true)['said']).to include(/root@localhost now logs in/)
  end

  it 'keeps its data if the logs after it have expired' do
    stub_const("#{LoopbackReplica::REPLICA}::Host::GAP_SECONDS", 0)
    cluster.sql('INSERT INTO orders VALUES (2)')
    back_up
    FileUtils.rm_r(Dir['/srv/backups/c1/backups/*'].min)
    expect_orders '1,2', 'data_kept'
  end

  it 'warns if it is promoted after a failed replay' do
    replica.sql('SET sql_log_bin = 0; DELETE FROM shop.orders')
    write('UPDATE orders SET id = 2')
    expect(replica.command('promote', force: true, yes: true)['said']).to include(/may be wrong.*UPDATE shop/)
  end

  it 'ends a reader that blocks DDL' do
    stub_const("#{LoopbackReplica::REPLICA}::Blockers::PATIENCE_SECONDS", 1)
    write('ALTER TABLE orders ADD total INT; INSERT INTO orders VALUES (2, 20)')
    replica.session do |reader|
      reader.query('BEGIN', 'SELECT * FROM shop.orders')
      expect_orders '1,2'
      expect { reader.query('DO 0') }.to raise_error(PuppetX::Galera::Session::Failed)
    end
  end

  it 'runs as a service that answers health checks, and gives way to a command' do
    replica.declare(max_lag: 0)
    write('INSERT INTO orders VALUES (2)')
    get = ->(path) { Net::HTTP.get_response('127.0.0.1', path, 9201) }
    replica.with_service do
      Timeout.timeout(120) { sleep(0.5) until replica.sql('SELECT MAX(id) FROM shop.orders') == '2' }
      Timeout.timeout(120) { sleep(0.5) until get.call('/').body == "following source_silent\n" }
      idle = Array.new(24) { TCPSocket.new('127.0.0.1', 9201) }
      expect(%w[/ /fresh /other].map { |path| get.call(path).code }).to eq(%w[200 503 404])
      expect(IO.select(idle, nil, nil, 0)).to be_nil # none had to time out first
      expect(get.call('/metrics').body).to include(%({cluster="c1",code="source_silent",severity="warning"} 1\n))
      expect(replica.command('pause')['said']).to eq(["the replica is paused at position #{cluster.mark - 1}"])
    end
  end
end
