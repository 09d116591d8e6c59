# frozen_string_literal: true

# Run by tools/test-backup, with a real Galera server, mariadb-backup, zstd and rclone.
$LOAD_PATH.unshift(File.expand_path('../../lib', __dir__))
require 'puppet'
require 'timeout'
require 'puppet_x/galera/backup/declaration'
require 'puppet_x/galera/cli/backup_listing'
require 'puppet_x/galera/backup/requested_run'
require 'puppet_x/galera/restore/staging'
require 'puppet_x/galera/backup/target'
require_relative '../rig/rig'

RSpec.describe 'backups of a real server' do
  backup = PuppetX::Galera::Backup
  key = 'a key that no process list shows'

  before(:context) do
    FileUtils.mkdir_p('/srv/elsewhere')
    FileUtils.chown('mysql', 'mysql', '/srv/elsewhere')
    @galera = Rig.server('log_bin = shop-bin', 'log_slave_updates', '[mariabackup]', 'databases-exclude = shop',
                         local_writes: true)
    @galera.sql(<<~'SQL')
      CREATE DATABASE shop; USE shop;
      CREATE TABLE orders (id INT PRIMARY KEY, note BLOB);
      INSERT INTO orders SELECT seq, UNHEX(SHA2(seq, 512)) FROM seq_1_to_40000;
      CREATE TABLE `größe ``1``; \ '` (id INT PRIMARY KEY);
      CREATE TABLE outside (id INT PRIMARY KEY) DATA DIRECTORY = '/srv/elsewhere';
      INSERT INTO outside VALUES (7);
    SQL
  end

  after(:context) { @galera.stop }

  let(:folder) { Dir.mktmpdir }
  # By default a backup would become due in an example that runs at midnight.
  let(:values) do
    { 'name' => 'nightly', 'cluster' => 'c1', 'member' => 'db1', 'repository' => folder, 'key' => key,
      'schedule' => (Time.now.utc + (12 * 3600)).strftime('%H:%M UTC') }
  end
  let(:server) { PuppetX::Galera::Server.new }
  let(:steps) { [] }
  let(:progress) { steps.method(:push) }
  let(:target) { '/var/lib/restored' }

  define_method(:config) { |more = {}| backup::Config.new(values.merge(more)) }
  define_method(:repository) { |more = {}| backup::Repository.new(config(more)) }
  define_method(:run) { |more = {}| backup::Run.new(config(more), progress).call }
  define_method(:quick) { |more = {}| run(more.merge('verify' => false)) }
  define_method(:scheduled) { |more = {}| backup::ScheduledRun.new(config(more), progress).call }
  define_method(:requested) { |id| backup::RequestedRun.new(config, progress, id).call }
  define_method(:unpack) { |manifest| backup::Unpacking.new(repository, manifest, progress).into(target) }
  define_method(:changed) { |fields| backup::Manifest.new(repository.backups.last.to_h.merge(fields)) }

  def status
    JSON.parse(File.read('/var/lib/galera-member/status/backup-nightly.json'))
  end

  def file(made, name = 'data.xb.zst')
    File.join(folder, 'c1/backups', made['id'], "#{name}.bin")
  end

  def small_disk(path, size)
    FileUtils.mkdir_p(path)
    system('mount', '-t', 'tmpfs', '-o', "size=#{size}", 'tmpfs', path, exception: true)
    yield
  ensure
    system('umount', path)
  end

  def expect_untouched
    Timeout.timeout(10) { sleep(0.1) until server.status.synced? }
    expect(@galera.sql('INSERT INTO shop.outside VALUES (8); DELETE FROM shop.outside WHERE id = 8; ' \
                       'SELECT @@wsrep_desync, COUNT(*) FROM mysql.galera_backup_claims')).to eq("0\t0")
    expect(Dir.glob("#{folder}/c1/backups/*").reject { |one| File.exist?("#{one}/manifest.json.bin") }).to be_empty
    expect(Dir.glob('/var/lib/galera-backup/*')).to be_empty
    expect(status['running']).to be_nil
  end

  after { FileUtils.rm_rf([folder, target, '/var/lib/galera-member', '/etc/galera-backup']) }

  it 'makes a verified backup, which plain tools can read' do
    made = run
    expect(made).to include('state_uuid' => server.status.state_uuid, 'verified' => String, 'member' => 'db1',
                            'binlog' => { 'file' => /\Ashop-bin\.\d+\z/, 'position' => Integer })
    expect(steps).to include(/\Acopying/, /\Afetching/, /\Achecked 0 of \d+ tables/)
    expect(status['repository']).to include('count' => 1, 'verified' => include('id' => made['id']))
    expect(status.dig('remark', 'text')).to match(/same file system as the data/)
    expect_untouched

    FileUtils.mkdir(target)
    system({ 'KEY' => key }, 'bash', '-o', 'pipefail', '-ec', <<~SHELL, exception: true)
      export RCLONE_CRYPT_PASSWORD=$(echo "$KEY" | rclone -q obscure -)
      export RCLONE_CRYPT_REMOTE=#{folder}/c1 RCLONE_CRYPT_FILENAME_ENCRYPTION=off
      rclone -q cat :crypt:backups/#{made['id']}/data.xb.zst | sha256sum | grep -q #{made['sha256']}
      rclone -q cat :crypt:backups/#{made['id']}/data.xb.zst | zstd -d | mbstream -x -C #{target}
    SHELL
    expect(File.read(Dir["#{target}/{xtrabackup,mariadb_backup}_galera_info"].first).split.first)
      .to eq("#{made['state_uuid']}:#{made['seqno']}")
  end

  it 'unpacks only data, with all rows, also those of a table outside the data directory' do
    quick
    unpack(repository.backups.last)
    expect(Dir.children(target).grep(/backup|galera|-bin/)).to be_empty
    snapshot = PuppetX::Galera::Snapshot
    query = 'CHECKSUM TABLE shop.orders, shop.outside'
    found = snapshot::PrivateServer.run(target, user: 'mysql', stop_timeout: 60,
                                                options: snapshot::PrivateServer.beside(target)) do |socket|
      snapshot::PrivateClient.new(socket, timeout: 60).query(query)
    end
    expect(found.chomp).to eq(@galera.sql(query))
  end

  it 'counts tables outside the data directory into the size that it expects' do
    @galera.sql("USE shop; CREATE TABLE far (id INT PRIMARY KEY, v LONGBLOB) DATA DIRECTORY = '/srv/elsewhere'; " \
                "INSERT INTO far SELECT seq, REPEAT('x', 1e6) FROM seq_1_to_70")
    quick
    expect(steps.join[/copying ([\d.]+) MB/, 1].to_f).to be > 70
  ensure
    @galera.sql('DROP TABLE shop.far')
  end

  it 'refuses a backup that is damaged, cut, or not for this server' do
    made = quick
    { { 'sha256' => '0' * 64 } => /damaged: its data has another checksum/,
      { 'version' => '10.3.1' } => /made by MariaDB 10\.3, and this member has 1\d\.\d+; restore it with 10\.3/,
      { 'settings' => { 'lower_case_table_names' => '1' } } => /needs lower_case_table_names = 1, and .* has 0/,
      { 'data_size' => 10**15 } => /needs 1000\.0 TB in #{target}, which has room for/ }.each do |fields, message|
      expect { unpack(changed(fields)) }.to raise_error(backup::Error, message)
      expect(Dir.empty?(target)).to be(true)
    end

    manifest = repository.backups.last
    whole = File.binread(file(made))
    File.truncate(file(made), 32 + (65_552 * 20)) # between two of rclone's blocks
    expect { unpack(manifest) }.to raise_error(backup::Damaged, /its data has 1310720 bytes, not #{made['size']}/)
    expect { repository.backup(made['id']) }.to raise_error(backup::Damaged, /has 1310720 bytes instead of/)

    File.binwrite(file(made), whole.dup.tap { |bytes| bytes.setbyte(900_000, bytes.getbyte(900_000) ^ 1) })
    expect { backup::Verification.new(repository, progress).call(manifest) }
      .to raise_error(backup::Damaged, /does not decrypt/)
    expect(repository.backups).to be_empty

    File.binwrite(file(made), whole)
    backup::Declaration.new('nightly', '/usr/local/bin/background').write(values.merge('schedule' => 'daily'))
    expect(backup::Listing.text(backup::Listing.of(nil))).to match(/#{made['id']} .* db1 +unusable: its data does not/)
    expect(backup::Listing.text(backup::Listing.verify(nil, made['id'], progress))).to match(/db1 +verified 2/)
    expect(repository.backups.map(&:verified?)).to eq([true])
  end

  it 'does not count a backup with a corrupt table, and does not repeat it on that member' do
    @galera.sql('CREATE TABLE shop.broken (id INT PRIMARY KEY) ENGINE=MyISAM; INSERT INTO shop.broken VALUE (1), (2);' \
                'FLUSH LOCAL TABLES shop.broken')
    File.truncate('/var/lib/mysql/shop/broken.MYD', 3)
    2.times { expect { scheduled }.to raise_error(backup::Damaged, /CHECK TABLE fails for shop\.broken/) }
    expect([repository.inventory.all.size, status['repository']['count']]).to eq([1, 0])
    @galera.sql('DROP TABLE shop.broken')
    scheduled('member' => 'db2')
    expect(repository.backups.map(&:member)).to eq(['db2'])
  ensure
    @galera.sql('DROP TABLE IF EXISTS shop.broken')
  end

  it 'makes no backup of a member that has lost its accounts, and does not verify one' do
    @galera.sql('USE mysql; RENAME TABLE global_priv TO saved_priv; CREATE TABLE global_priv LIKE saved_priv')
    expect { requested('first') }.to raise_error(backup::Ineligible, /not fit for a backup: accounts_lost/)
    allow_any_instance_of(backup::Eligibility).to receive(:check_duty) # they are lost after the check
    expect { requested('second') }.to raise_error(backup::Damaged, /the accounts are missing/)
  ensure
    @galera.sql('USE mysql; DROP TABLE global_priv; RENAME TABLE saved_priv TO global_priv')
  end

  it 'restores a backup with a corrupt table by its id, and makes another when an operator asks' do
    @galera.sql('CREATE TABLE shop.broken (id INT PRIMARY KEY) ENGINE=MyISAM; INSERT INTO shop.broken VALUE (1), (2);' \
                'FLUSH LOCAL TABLES shop.broken')
    File.truncate('/var/lib/mysql/shop/broken.MYD', 3)
    2.times { expect { requested('first') }.to raise_error(backup::Damaged, /CHECK TABLE fails/) }
    id, = repository.inventory.all.map(&:id).tap { |ids| expect(ids.size).to eq(1) }
    expect { backup::Target.resolve(repository) }.to raise_error(/no usable backup.*--backup #{id}/)
    named = backup::Target.resolve(repository, 'backup' => id)
    expect(named.to_h['notes']).to match(['CHECK TABLE fails for shop.broken in this backup', /do not replicate/])
    backup::Preparation.new(repository, named, progress).into(target) do |sql|
      expect(sql.query('SELECT COUNT(*) FROM shop.orders')).to eq([['40000']])
    end
    @galera.sql('DROP TABLE shop.broken')
    expect(requested('second')).to include('verified' => String)
  ensure
    @galera.sql('DROP TABLE IF EXISTS shop.broken')
  end

  it "verifies and restores with a site's plugins and limits" do
    @galera.sql("INSTALL SONAME 'ha_archive'; INSTALL SONAME 'server_audit'; INSTALL SONAME 'auth_ed25519';" \
                'CREATE TABLE shop.old (id INT) ENGINE=ARCHIVE; INSERT INTO shop.old VALUES (1); FLUSH TABLES')
    File.write('/etc/mysql/conf.d/site.cnf', <<~CNF)
      [mysqld]
      plugin_load_add = auth_ed25519
      server_audit_events = CONNECT
      max_statement_time = 0.001
      sql_safe_updates = ON
    CNF
    expect(run).to include('verified' => String)
    PuppetX::Galera::Restore::Staging.new(server, progress)
                                     .prepare(repository, backup::Target.resolve(repository), owner: repository)
    expect(File).to exist('/var/lib/mysql.restore/shop/old.ARZ')
  ensure
    FileUtils.rm_rf(['/etc/mysql/conf.d/site.cnf', '/var/lib/mysql.restore'])
    @galera.sql("DROP TABLE shop.old; UNINSTALL SONAME 'ha_archive'; UNINSTALL SONAME 'server_audit';" \
                "UNINSTALL SONAME 'auth_ed25519'")
  end

  it 'counts the redo log into the room that a private server needs' do
    File.write('/etc/mysql/mariadb.conf.d/99-site.cnf', "[mysqld]\ninnodb_log_file_size = 1G\n")
    small_disk('/var/lib/galera-backup', '1g') do
      expect { run }.to raise_error(backup::Error, /needs 1\.\d GB in .* which has room for/)
    end
  ensure
    FileUtils.rm_f('/etc/mysql/mariadb.conf.d/99-site.cnf')
  end

  it 'reports a full repository' do
    small_disk(folder, '1m') do
      expect { run }.to raise_error(backup::Error, /cannot write to the repository .*no space left.*make room/)
      expect(status['error']).to include('text' => /no space left/, 'next' => /make room/)
      expect_untouched
    end
  end

  it 'keeps a backup for which there is no room to verify, and verifies it later' do
    small_disk('/var/lib/galera-backup', '8m') do
      expect { scheduled }.to raise_error(backup::Error, /needs .* which has room for/)
    end
    expect(repository.backups.map(&:verified?)).to eq([false])
    2.times { scheduled }
    expect([repository.backups.map(&:verified?), status['error']]).to eq([[true], nil])
  end

  it 'gives up a backup that keeps the member desynced' do
    stub_const('PuppetX::Galera::Backup::CopyMonitor::LOCKED_STALL_SECONDS', 2)
    log = File.open(@galera.path('server.log')).tap(&:read)
    freezer = Thread.new do
      sleep(0.001) until log.read.include?('desyncs itself')
      copier = Integer(`pgrep -x mariadb-backup`)
      # run-backup stops and continues the copier at each stage, which would undo a single signal.
      sleep(0.001) while Process.kill('STOP', copier)
    rescue Errno::ESRCH
      nil # the backup has been given up
    end
    expect { run }.to raise_error(backup::Error, /mariadb-backup has made no progress for 2 s/)
    expect_untouched
  ensure
    freezer.kill
    log.close
  end

  it 'leaves the backup to others when the member is drained, also in the middle' do
    drain = ->(text) { FileUtils.touch('/var/lib/galera-member/drained') if text.start_with?('copying') }
    stub_const('PuppetX::Galera::Backup::CopyMonitor::CHECK_SECONDS', 0)
    stub_const('PuppetX::Galera::Backup::Stream::TICK', 0.01)
    expect { backup::Run.new(config, drain).call }.to raise_error(backup::Ineligible, /db1 is drained/)
    scheduled
    expect([repository.backups, status['error']]).to eq([[], nil])
    expect_untouched
  end

  it 'removes unfinished and expired backups, but not the newest verified one' do
    verified = run
    repository.write('backups/20200101T000000Z/data.xb.zst', 'half')
    newest = Array.new(2) { quick('keep' => 1) }.last
    expect(Dir.children("#{folder}/c1/backups").sort).to eq([verified['id'], newest['id']])
    expect(status['repository']['count']).to eq(2)
  end

  it 'keeps a monthly backup without its logs' do
    first = quick('keep' => 1)
    repository.write('binlogs/data/20200101/1577840000000-00.zst', 'old')
    newest = Array.new(2) { quick('keep' => 1, 'keep_monthly' => 2) }.last
    expect(repository.backups.to_h { |one| [one.id, one.long_term?] }).to eq(first['id'] => true, newest['id'] => false)
    expect([Dir.children("#{folder}/c1/binlogs/data"), status.dig('remark', 'text')]).to match([[], /same file system/])
  end

  it 'does not count a backup whose process was killed with all data written, and replaces it' do
    killer = ->(text) { Process.kill('KILL', Process.pid) if text == 'writing the manifest' }
    values # the same folder in both processes
    Process.wait(fork { backup::Run.new(config, killer).call })
    killed = repository.inventory.unfinished
    expect([killed.size, repository.backups, status['running']]).to match([1, [], Hash])
    scheduled('verify' => false)
    expect(repository.backups.map(&:id) - killed).to match([String])
    expect_untouched
  end

  it 'writes only to the repository that the data owns' do
    repository.open_for_writing(server)
    expect { run('key' => 'another key, just as long') }.to raise_error(backup::WrongKey, /the key does not open/)

    FileUtils.mv("#{folder}/c1", "#{folder}/away")
    expect { run }.to raise_error(backup::Missing, /that db1 has created .* is not there on db1; mount/)
    expect(Dir.children(folder)).to eq(['away'])
    FileUtils.mv("#{folder}/away", "#{folder}/c1")

    @galera.sql('DROP TABLE mysql.galera_backup_repositories')
    expect { run }.to raise_error(backup::Foreign, /belongs to another cluster/)
    @galera.sql(backup::Repository.new(config, cluster: 'other').adoption_sql)
    repository.open_for_writing(server)

    FileUtils.rm_r("#{folder}/c1")
    repository.adopt(server)
    expect(repository.open_for_writing(server).backups).to eq([])
  end

  it 'creates no repository in the data directory, or where a mount is missing' do
    expect { run('repository' => '/var/lib/mysql/b') }.to raise_error(backup::Error, /inside the data directory/)
    File.write('/etc/fstab', "nas:/backup #{folder} nfs noauto 0 0\n")
    expect { run }.to raise_error(backup::Missing, %r{#{folder} is in /etc/fstab, but is not mounted})
    small_disk(folder, '1m') { repository('member' => 'db2').open_for_writing(server) }
  ensure
    File.write('/etc/fstab', '')
  end

  it 'gives the claim to one member, and to the next when that is silent or has left' do
    first, second = %w[db1 db2].map { |name| backup::Claim.new(server, config('member' => name)) }
    first.try do
      expect([second.holder, second.try { true }]).to eq(['db1', nil])
      stub_const('PuppetX::Galera::Backup::Claim::STALE_SECONDS', -1)
      expect(second.try { [second.contested?, first.renew, second.renew] }).to eq([true, false, true])
    end
    stub_const('PuppetX::Galera::Backup::Claim::STALE_SECONDS', 60)
    first.try do
      @galera.sql('UPDATE mysql.galera_backup_claims SET node = UUID()')
      expect(second.try { [second.contested?] }).to eq([false])
    end
  end

  it 'works through the launcher for a root with a password, and cleans up when it is stopped' do
    @galera.sql("ALTER USER root@localhost IDENTIFIED BY 'pass word'")
    File.write('/root/.my.cnf', "[client]\npassword='pass word'\n")
    backup::Declaration.new('nightly', '/usr/local/bin/background').write(values.merge('schedule' => 'daily'))
    Open3.popen2e('background', 'backup', 'nightly') do |_, out, waiter|
      out.each_line.find { |line| line.include?('copied') }
      Process.kill('TERM', waiter.pid)
      out.read
    end
    expect([repository.backups, status['error']]).to match([[], include('text' => /interrupted by SIGTERM/)])
    expect_untouched
    out, result = Open3.capture2e('background', 'backup', 'nightly')
    expect([result.success?, out]).to match([true, /making a backup: there is no backup yet.*is verified/m])
  ensure
    @galera.sql('ALTER USER root@localhost IDENTIFIED VIA unix_socket')
    FileUtils.rm_f('/root/.my.cnf')
  end
end
