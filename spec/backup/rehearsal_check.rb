# frozen_string_literal: true

# Run by tools/test-backup: rehearsals with real servers, and what they put into the status.
require_relative '../support/archived_cluster'
require_relative '../support/planted_differences'
require 'puppet_x/galera/backup/estimate'
require 'puppet_x/galera/backup/rehearsal_run'

RSpec.describe PuppetX::Galera::Backup::RehearsalRun do
  logs = ArchivedCluster::LOGS

  before(:context) { @cluster = ArchivedCluster.new }
  after(:context) { @cluster.stop }

  attr_reader :cluster

  let(:status) { PuppetX::Galera::Background::StatusFile.new('rehearsal-nightly') }

  before do
    cluster.reset
    cluster.sql('CREATE TABLE orders (id INT AUTO_INCREMENT PRIMARY KEY, total INT); INSERT INTO orders VALUES (1, 10)')
    cluster.back_up
  end

  after { status.remove }

  def next_backup
    cluster.back_up(on: 'db2').tap { cluster.archive }
  end

  def rehearse(progress = ArchivedCluster::QUIET)
    described_class.new(cluster.members['db1'].config, progress).call
  ensure
    expect(Dir.glob('/var/lib/galera-backup/*')).to eq([])
  end

  def reported_problem
    rehearse
    status.read.fetch('results').fetch('last').fetch('problem')
  end

  def under_load
    running = true
    writes = 'INSERT INTO orders (total) VALUES (1); ' * 20
    client = Thread.new { cluster.sql("#{writes} CREATE OR REPLACE VIEW v AS SELECT #{rand(10**9)}") while running }
    yield
  ensure
    running = false
    client.join
  end

  it "passes once for another member's backup, made during writes and DDL" do
    cluster.sql("CREATE TABLE `o``d$$;\n'ß` (id INT PRIMARY KEY) SELECT 1 AS id")
    cluster.sql('CREATE TABLE own (id INT) ENGINE = MyISAM; INSERT INTO own VALUES (1)', on: 'db2')
    id = under_load { cluster.back_up(on: 'db2') }
    cluster.archive
    expect(rehearse).to have_attributes(problem: nil, to_backup: id, tables: 2, transactions: be > 20, seconds: be > 0)
    status.remove
    expect(rehearse).to be_nil
    expect(status.read['results']['passed']).to include('to_backup' => id, 'replay_seconds' => be_positive)
    estimate = ArchivedCluster::BACKUP::Estimate.new(cluster.repository, cluster.target, '/var/lib')
    expect(estimate.to_h['said'].first).to include('of data, as fast as in the rehearsal')
  end

  it 'names what differs, withdraws that span, warns a restore, and passes again with the next backup' do
    cluster.everywhere('SET wsrep_on = OFF, sql_log_bin = 0; UPDATE orders SET total = 11; CREATE PROCEDURE p () DO 0')
    position = cluster.mark
    next_backup
    expect(reported_problem).to eq('after the replay `shop`.`orders` has other values, routine `shop`.`p` is missing')
    expect(ArchivedCluster::BACKUP::Archive.new(cluster.repository).spans.first['until_seqno']).to be < position
    expect(cluster.target('until_seqno' => position).to_h['notes']).to match([/rehearsal.*failed.*`orders`/])
    expect(cluster.target.to_h['notes']).to eq([])
    next_backup
    expect(reported_problem).to be_nil
  end

  it 'names each object that was changed behind the log, and none before' do
    cluster.sql(PlantedDifferences::SETUP)
    next_backup
    expect(reported_problem).to be_nil
    cluster.everywhere("SET wsrep_on = OFF, sql_log_bin = 0; #{PlantedDifferences::CHANGES}")
    next_backup
    stub_const("#{logs}::Omissions::SHOWN", 100)
    stub_const("#{ArchivedCluster::BACKUP}::Rehearsal::MAX_PROBLEM", 10_000)
    named = reported_problem.delete_prefix('after the replay ').split(', ').map { |text| text[/.*`/] }
    expect(named).to match_array(PlantedDifferences::NAMES)
  ensure
    cluster.sql(PlantedDifferences::CLEANUP)
  end

  it 'reports the sequences that are behind, in either direction' do
    cluster.sql('CREATE SEQUENCE up INCREMENT BY 0; CREATE SEQUENCE down INCREMENT BY -1 NOCACHE; ' \
                'CREATE SEQUENCE sound INCREMENT BY 0; DO NEXTVAL(sound)')
    cluster.everywhere('SET wsrep_on = OFF, sql_log_bin = 0; DO NEXTVAL(up), NEXTVAL(down)')
    next_backup
    expect(reported_problem).to eq('after the replay `shop`.`down` would give out used numbers again, ' \
                                   '`shop`.`up` would give out used numbers again')
  end

  it 'counts an AUTO_INCREMENT as behind only if the rows have reached it' do
    cluster.sql('CREATE TABLE ids (id BIGINT UNSIGNED AUTO_INCREMENT PRIMARY KEY); INSERT INTO ids VALUES (1); ' \
                'BEGIN; INSERT INTO ids VALUES (900); ROLLBACK')
    cluster.mark
    ahead = cluster.contents('db1')
    expect(cluster.contents('db2').differences(ahead)).to eq([])
    cluster.sql('INSERT INTO ids VALUES (~0)')
    expect(cluster.contents('db1').counters.behind(ahead.counters).size).to eq(1)
  end

  it 'passes, as does the verification, with objects that refer to what was dropped' do
    cluster.sql('CREATE SEQUENCE s NOCACHE; CREATE TABLE t (id INT AUTO_INCREMENT KEY, n INT DEFAULT NEXTVAL(s)); ' \
                'INSERT INTO t () VALUES (); DROP SEQUENCE s; CREATE VIEW v AS SELECT * FROM orders; ' \
                'DROP TABLE orders; CREATE TABLE merged (id INT) ENGINE = MERGE UNION = (orders)')
    manifest = cluster.repository.backup(next_backup)
    ArchivedCluster::BACKUP::Verification.new(cluster.repository, ArchivedCluster::QUIET).call(manifest)
    expect(reported_problem).to be_nil
  end

  it 'passes if a transaction that is open during the backup has drawn from a sequence' do
    cluster.sql('CREATE SEQUENCE numbers START WITH 5 NOCACHE')
    cluster.mark
    PuppetX::Galera::Session.open(cluster.members['db2'].server) do |client|
      client.query('BEGIN', 'INSERT INTO shop.orders VALUES (NEXTVAL(shop.numbers), 1)')
      cluster.back_up(on: 'db2')
      client.query('COMMIT')
    end
    cluster.archive
    expect(ArchivedCluster::BACKUP::BusySequences).to receive(:new).and_call_original
    expect(reported_problem).to be_nil
  end

  it 'claims nothing without room, or when a restore begins' do
    next_backup
    job = PuppetX::Galera::Background::StatusFile.new('job-restore')
    expect { rehearse(->(_) { job.write('state' => 'running') }) }.to raise_error(/db1 is preparing a restore/)
    job.remove
    allow(PuppetX::Galera::Disk).to receive(:room).and_return(1000)
    expect { rehearse }.to raise_error(/has room for/)
    expect(status.read).to include('results' => include('last' => nil), 'error' => include('text' => /has room for/))
  end

  it 'fails with the last words of a private server that dies' do
    next_backup
    stub_const("#{logs}::Applier::OPTIONS", [*logs::Applier::OPTIONS, '--default-storage-engine=absent'])
    expect(reported_problem).to match(/\Athe temporary mariadbd .*storage engine: absent/)
  end

  it 'passes with the backups and the archive of release 0.4.0' do
    skip 'they are of MariaDB 10.11' unless cluster.sql('SELECT VERSION()').start_with?('10.11.')
    FileUtils.cp_r('spec/fixtures/backups/0.4.0', '/srv/released')
    backup = ArchivedCluster::BACKUP
    config = backup::Config.new('name' => 'nightly', 'cluster' => 'cluster_1', 'member' => 'db1',
                                'repository' => '/srv/released', 'key' => 'a throwaway key for tests only')
    repository = backup::Repository.new(config)
    allow(repository).to receive(:write) # it is another cluster's
    result = backup::Rehearsal.new(repository, *repository.backups.last(2)).call(ArchivedCluster::QUIET)
    expect(result).to have_attributes(problem: nil, tables: be_positive, transactions: be_positive)
  end

  it 'does not rehearse across a known gap' do
    cluster.everywhere('SET wsrep_osu_method = RSU; ALTER TABLE orders ADD tax INT')
    next_backup
    expect(rehearse).to be_nil
    expect { described_class.new(cluster.members['db1'].config, nil).now }.to raise_error(/did not replicate 'ALTER/)
  end

  context 'with a safeguard taken out' do
    it 'reports the table of a rolling schema change' do
      stub_const("#{logs}::LocalWrites::HARMLESS", //)
      allow_any_instance_of(logs::TableCheck).to receive(:mismatch)
      cluster.everywhere('SET wsrep_osu_method = RSU; ALTER TABLE orders ADD discount INT AFTER id')
      cluster.sql('INSERT INTO orders VALUES (2, 5, 1000)')
      next_backup
      expect(reported_problem).to eq('after the replay `shop`.`orders` has another definition')
    end

    it 'reports a CREATE EVENT that the private server refuses' do
      stub_const("#{logs}::Applier::OPTIONS", [*logs::Applier::OPTIONS, '--event-scheduler=DISABLED'])
      cluster.sql('CREATE EVENT tidy ON SCHEDULE EVERY 1 DAY DO DELETE FROM orders')
      next_backup
      expect(reported_problem).to match(/the replay has failed at position .*EVENT tidy/)
    end

    it 'reports a DROP that the replay does not pass' do
      stub_const("#{logs}::Applier::NO_SUCH_OBJECT", [])
      cluster.sql('DROP TABLE orders, missing', force: true)
      next_backup
      expect(reported_problem).to match(/DROP TABLE `orders`,`missing`: ERROR 1051/)
    end

    it 'reports a sequence whose reserved numbers the replay has missed' do
      allow_any_instance_of(logs::Sequences).to receive(:advance)
      cluster.sql('CREATE SEQUENCE s INCREMENT BY 0')
      cluster.sql('INSERT INTO orders VALUES (1, NEXTVAL(s)); INSERT INTO orders VALUES (2, NEXTVAL(s))', force: true)
      cluster.back_up
      cluster.archive
      expect(reported_problem).to match(/`shop`.`s` would give out used numbers again/)
    end

    it 'reports the privileges that the replay has given to a definer' do
      stub_const("#{logs}::StatementSettings::ROUTINE", /(?!)/)
      cluster.sql('CREATE USER definer_only; CREATE DEFINER = definer_only PROCEDURE report () DO 1')
      next_backup
      expect(reported_problem).to include('definer_only')
    end

    it 'reports deleted logs' do
      allow_any_instance_of(logs::DataFiles).to receive(:include?).and_return(true)
      next_backup
      FileUtils.rm(Dir.glob('/srv/backups/c1/binlogs/data/*/*'))
      expect(reported_problem).to match(/\.zst is missing from the repository/)
    end
  end
end
