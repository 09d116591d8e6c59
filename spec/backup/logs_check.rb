# frozen_string_literal: true

# Run by tools/test-backup: the archiver and restores, with a real Galera server of one member. What needs several
# members is in the lab's scenarios restore-positions and restore-given-up.
$LOAD_PATH.unshift(File.expand_path('../../lib', __dir__))
require 'puppet'
require 'timeout'
require 'puppet_x/galera/backup/archiver'
require 'puppet_x/galera/backup/logs/statements'
require 'puppet_x/galera/backup/preparation'
require 'puppet_x/galera/backup/run'
require 'puppet_x/galera/backup/target'
require_relative '../rig/rig'

RSpec.describe 'the binary logs of a real server', order: :defined do
  backup = PuppetX::Galera::Backup
  config = backup::Config.new('name' => 'nightly', 'cluster' => 'c1', 'member' => 'db1', 'repository' => '/srv/backups',
                              'key' => 'sixteen letters!', 'verify' => false)
  quiet = ->(_) {}
  contents = 'SELECT GROUP_CONCAT(id, note ORDER BY id) FROM shop.orders; SHOW TABLES FROM shop; ' \
             'SELECT user, role FROM mysql.roles_mapping ORDER BY 1, 2; ' \
             "SELECT user FROM mysql.user WHERE user LIKE 'u%'"

  before(:context) do
    backup::Archiver.send(:remove_const, :ROUND_SECONDS)
    backup::Archiver.const_set(:ROUND_SECONDS, 1)
    @settings = backup::Logs::Settings.new([], '', [], 'db1').content.lines(chomp: true)
    @galera = Rig.server(*@settings, 'innodb_log_file_size = 8M', local_writes: true)
    @galera.sql("CREATE DATABASE shop; CREATE TABLE shop.orders (id INT PRIMARY KEY, note TEXT NOT NULL DEFAULT '')")
    @states = {}
  end

  after(:context) { @galera.stop }

  define_method(:repository) { @repository ||= backup::Repository.new(config) }
  define_method(:resolve) { |request| backup::Target.resolve(repository, request) }
  define_method(:statements) { |**filters| backup::Logs::Statements.new(repository, **filters).call }

  define_method(:archiving) do |&block|
    archiver = backup::Archiver.new(config)
    thread = Thread.new { archiver.run }.tap { |one| one.abort_on_exception = true }
    block&.call
    wait_for_archive
  ensure
    archiver.stop
    thread.join
  end

  define_method(:restored) do |request|
    target = backup::Target.from_h(repository, JSON.parse(JSON.generate(resolve(request).to_h)))
    found = nil
    backup::Preparation.new(repository, target, quiet).into('/var/lib/restored') { |sql| found = sql.query(contents) }
    expect(Dir.children('/var/lib/restored').grep(/relay|\Amaster|login|segments|galera-bin/)).to eq([])
    found.map { |row| row.join("\t") }.join("\n")
  ensure
    FileUtils.rm_rf('/var/lib/restored')
  end

  define_method(:remember) { |name| @states[name] = [seqno, @galera.sql(contents), Time.now] }

  def seqno
    @galera.sql("SHOW STATUS LIKE 'wsrep_last_committed'").split.last.to_i
  end

  def status
    PuppetX::Galera::Background::StatusFile.new('archive-nightly').read
  end

  def wait_for_archive
    wanted = seqno
    Timeout.timeout(60) { sleep(0.1) until status.dig('archived', 'seqno').to_i >= wanted }
  rescue Timeout::Error
    raise "seqno #{wanted} is not archived: #{status}"
  end

  it 'archives all kinds of writes, across rotations and a restart of the archiver' do
    archiving do
      wait_for_archive
      backup::Run.new(config, quiet).call
      @galera.sql(<<~SQL)
        USE shop; INSERT INTO orders VALUES (1, 'secret one'); FLUSH BINARY LOGS;
        CREATE TABLE copied (PRIMARY KEY (id)) SELECT * FROM orders; FLUSH BINARY LOGS;
        CREATE USER u1 IDENTIFIED BY 'secret two'; GRANT ALL ON *.* TO u1 WITH GRANT OPTION;
        BEGIN; INSERT INTO orders (id) VALUES (2); SAVEPOINT a; DELETE FROM orders; ROLLBACK TO a; COMMIT;
        SET wsrep_on = OFF; UPDATE copied SET note = 'local'; SET wsrep_on = ON; FLUSH BINARY LOGS;
      SQL
      expect { @galera.sql('CREATE USER u2, u1') }.to raise_error(/1396/)
      system('mariadb', '-uu1', '-psecret two', '-e', 'CREATE ROLE r; GRANT r TO u2', exception: true)
      @galera.sql('INSERT INTO shop.orders (id) VALUES (3)')
      remember(:accounts)
    end
    @galera.sql('SET GLOBAL log_bin_compress = ON, log_bin_compress_min_len = 10')
    archiving do
      @galera.sql('CREATE TABLE shop.first (id INT PRIMARY KEY)')
      remember(:before_drop)
      @galera.sql('DROP TABLE shop.copied; DELETE FROM shop.orders WHERE id = 2')
    end
    expect(status['error']).to be_nil
    expect(@galera.sql('SHOW BINARY LOGS').lines.size).to eq(2)
  end

  it 'restores to a seqno, with a statement that half failed, and one that only its sender may run' do
    seqno, state = @states[:accounts]
    expect(restored('until_seqno' => seqno)).to eq(state)
    expect(resolve('until_seqno' => seqno).to_h['notes']).to match([/up to 1 writes that db1 did not replicate/])
  end

  it 'lists the DROP with the option that stops before it, and shows no value' do
    found = statements(match: 'drop table')['statements']
    expect(found.map { |one| one['statement'] }).to eq(['DROP TABLE `shop`.`copied`'])
    expect(restored('until_seqno' => found.first['stop_before'].split.last)).to eq(@states[:before_drop][1])
    text = backup::Logs::Statements.text(statements(transactions: true, around: Time.now))
    expect(text).to include('DELETE shop.orders', 'CREATE USER u1 IDENTIFIED BY …')
    expect(text).not_to match(/secret|galera_/)
  end

  it 'continues after a bootstrap with the same state UUID' do
    position = "#{@galera.sql("SHOW STATUS LIKE 'wsrep_cluster_state_uuid'").split.last}:#{seqno}"
    @galera.stop
    @galera.bootstrap("--wsrep_start_position=#{position}")
    archiving { @galera.sql('INSERT INTO shop.orders (id) VALUES (4)') }
    expect(restored('latest' => true)).to eq(@galera.sql(contents))
  end

  it "replays a table with DATA DIRECTORY without touching the running server's file" do
    FileUtils.mkdir_p('/srv/elsewhere')
    FileUtils.chown('mysql', 'mysql', '/srv/elsewhere')
    archiving do
      @galera.sql("CREATE TABLE shop.outside (id INT PRIMARY KEY) DATA DIRECTORY = '/srv/elsewhere'; " \
                  'INSERT INTO shop.outside VALUES (1)')
    end
    expect(restored('latest' => true)).to eq(@galera.sql(contents))
    archiving { @galera.sql('DROP TABLE shop.outside') }
  end

  it 'names an index that is damaged, and restores once that is deleted' do
    index = Dir.glob('/srv/backups/c1/binlogs/index/*').first
    cut = index.sub('_db1.', '_db2.')
    File.binwrite(cut, File.binread(index, 50))
    expect { resolve('latest' => true) }.to raise_error(/is damaged; delete .*#{File.basename(cut)}/)
    File.unlink(cut)
    expect(resolve('latest' => true).transactions).to be_positive
  end

  it 'refuses to go beyond a write that the only member has not logged' do
    last = seqno
    archiving { @galera.sql('SET sql_log_bin = 0; INSERT INTO shop.orders (id) VALUES (5)') }
    expect { resolve('latest' => true) }.to raise_error(/gap: .*sql_log_bin.*last provable position is #{last} /)
    expect(backup::Archive.new(repository).spans.map { |span| span['until_seqno'] }).to eq([last])
  end

  it 'names a segment that is missing, and leaves nothing behind' do
    FileUtils.rm(Dir.glob('/srv/backups/c1/binlogs/data/*/*'))
    expect do
      restored('until_seqno' => @states[:accounts].first)
    end.to raise_error(/\.zst is missing from the repository/)
  end

  it 'archives a rolling schema change that no write follows' do
    archiving do
      backup::Run.new(config, quiet).call
      wait_for_archive
      last = seqno
      @galera.sql('SET wsrep_osu_method = RSU; ALTER TABLE shop.orders ADD tax INT')
      Timeout.timeout(30) { sleep(0.1) while seqno == last }
    end
    expect { resolve('latest' => true) }.to raise_error(/db1 did not replicate 'ALTER TABLE shop.orders/)
  end
end
