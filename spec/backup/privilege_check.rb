# frozen_string_literal: true

# Run by tools/test-backup: what backups and restores do with the rights and limits of the system's accounts.
$LOAD_PATH.unshift(File.expand_path('../../lib', __dir__))
require 'puppet'
require 'puppet_x/galera/backup/requested_run'
require 'puppet_x/galera/backup/target'
require 'puppet_x/galera/restore/staging'
require_relative '../rig/rig'
require_relative '../support/unit_programs'

RSpec.describe 'the accounts of backups and restores' do
  galera = PuppetX::Galera
  backup = galera::Backup

  before(:context) do
    system(*%w[openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout /etc/mysql/test.key
               -out /etc/mysql/test.crt], err: File::NULL, exception: true)
    FileUtils.chown('mysql', nil, '/etc/mysql/test.key')
    @galera = Rig.server('ssl_key = /etc/mysql/test.key', 'ssl_cert = /etc/mysql/test.crt',
                         'ssl_ca = /etc/mysql/test.crt', 'ignore_db_dirs = .snapshots', 'server_id = 5',
                         local_writes: true)
    @galera.sql('DROP USER mysql@localhost; CREATE DATABASE shop; CREATE TABLE shop.orders (id INT PRIMARY KEY)')
  end

  after(:context) { @galera.stop }

  let(:folder) { Dir.mktmpdir }
  let(:staging) { '/var/lib/mysql.restore' }
  let(:progress) { proc {} }
  let(:repository) { backup::Repository.new(config) }
  let(:config) do
    backup::Config.new('name' => 'nightly', 'cluster' => 'c1', 'member' => 'db1', 'repository' => folder,
                       'key' => 'a key for this test only', 'verify' => false)
  end

  define_method(:back_up) { backup::Run.new(config, progress).call }

  define_method(:prepare) do
    galera::Restore::Staging.new(galera::Server.new, progress)
                            .prepare(repository, backup::Target.resolve(repository), owner: repository)
  end

  # With the login of an agent run
  define_method(:restored) do |sql|
    server = galera::Snapshot::PrivateServer
    options = server.beside(staging) - ['--skip-grant-tables']
    server.run(staging, user: 'mysql', stop_timeout: 60, options: options) do |socket|
      result = galera::Client.new(socket).run("--execute=#{sql}", timeout: 60)
      result.ok? ? result.out.chomp : result.complaint
    end
  end

  def change_root(definition, *options)
    @galera.sql("ALTER USER root@localhost #{definition}")
    File.write('/root/.my.cnf', ['[client]', *options, ''].join("\n"))
  end

  after do
    change_root('IDENTIFIED VIA unix_socket REQUIRE NONE')
    FileUtils.rm_rf([folder, staging, '/var/lib/galera-member'])
  end

  it "does not copy root's file through a link" do
    File.write('/etc/dummy', 'only for root', perm: 0o600)
    File.symlink('/etc/dummy', '/var/lib/mysql/shop/dummy.frm')
    expect { back_up }.to raise_error(backup::Error, /dummy\.frm.*MariaDB's account/)
  ensure
    File.unlink('/var/lib/mysql/shop/dummy.frm')
  end

  it "backs up a data directory with root's own files in it" do
    folders = FileUtils.mkdir(%w[/var/lib/mysql/lost+found /var/lib/mysql/.snapshots /var/lib/mysql/old], mode: 0o700)
    Dir['/var/lib/mysql/*_upgrade_info'].each { |file| File.chown(0, 0, file) && File.chmod(0o600, file) }
    back_up
    prepare
    expect(restored('SHOW TABLES FROM shop')).to eq('orders')
  ensure
    FileUtils.rmdir(folders)
  end

  it 'makes no backup without a schema that it cannot read' do
    FileUtils.chown('root', 'root', '/var/lib/mysql/shop')
    expect { back_up }.to raise_error(backup::Error, /shop.*MariaDB's account/)
  ensure
    FileUtils.chown('mysql', 'mysql', '/var/lib/mysql/shop')
  end

  %w[NONE X509].each do |need|
    it "backs up with a client certificate that only root can read, and REQUIRE #{need}" do
      FileUtils.install(%w[/etc/mysql/test.key /etc/mysql/test.crt], '/root', mode: 0o600)
      change_root("REQUIRE #{need}", 'ssl-key=/root/test.key', 'ssl-cert=/root/test.crt', 'ssl-ca=/root/test.crt')
      expect(back_up).to include('id')
      expect(Dir.glob('/run/galera-load/*')).to be_empty
    end
  end

  it 'restores more busy tables than the soft limit of open files' do
    limits = Process.getrlimit(:NOFILE)
    tables = Array.new(150) { |one| "CREATE TABLE t#{one} (id INT PRIMARY KEY); INSERT INTO t#{one} VALUE (1);" }
    @galera.sql("CREATE DATABASE many; USE many; #{tables.join}")
    Process.setrlimit(:NOFILE, 100, limits.last)
    back_up
    prepare
    expect(restored('SELECT id FROM many.t149')).to eq('1')
  ensure
    Process.setrlimit(:NOFILE, *limits)
    @galera.sql('DROP DATABASE many')
  end

  it 'installs a prepared backup as a snapshot, from a folder that only root can read' do
    back_up
    prepare
    FileUtils.mv(staging, "#{folder}/tree")
    File.write("#{folder}/tree/xtrabackup_checkpoints", "backup_type = log-applied\n")
    galera::Snapshot::Installation
      .new(datadir: galera::Datadir.new(staging), state: galera::MemberState.new, user: 'mysql', timeout: 60)
      .then { |one| Dir.chdir(folder) { one.install("#{folder}/tree", double(sql?: false, content: :tree), {}) } }
    expect(restored('SHOW TABLES FROM shop')).to eq('orders')
  end

  it "keeps root's login working in data from before its last change" do
    change_root("IDENTIFIED BY 'first'", 'password=first')
    back_up
    definition = @galera.sql('SHOW CREATE USER')
    unchanged = prepare
    expect([restored('SHOW CREATE USER'), unchanged['notes'].to_a]).to eq([definition, []])

    change_root(%(IDENTIFIED BY "it's new"), %(password="it's new"))
    changed = prepare
    expect(restored('SHOW CREATE USER')).to include(@galera.sql(%(SELECT PASSWORD("it's new"))))
    expect(changed).to include('notes' => [/root@localhost/], 'sha256' => satisfy { |sum| sum != unchanged['sha256'] })

    change_root('IDENTIFIED VIA unix_socket')
    prepare
    expect(restored('SHOW CREATE USER')).to end_with('IDENTIFIED VIA unix_socket')
  end

  it 'opens a locked root for a site whose own account is newer than the backup' do
    @galera.sql("GRANT ALL ON *.* TO admin@localhost IDENTIFIED BY 'first' WITH GRANT OPTION")
    change_root('ACCOUNT LOCK', 'user=admin', 'password=first')
    back_up
    @galera.sql("ALTER USER root@localhost ACCOUNT UNLOCK; SET PASSWORD = PASSWORD('second')")
    File.write('/root/.my.cnf', "[client]\nuser=admin\npassword=second\n")
    prepare
    expect(restored('SELECT CURRENT_USER')).to eq('root@localhost')
  end

  it "gives the events of other members than the backup's the status that this member knows" do
    events = "SELECT CONCAT_WS(' ', name, status, originator) FROM mysql.event ORDER BY name"
    %w[a b c d].each { |name| @galera.sql("CREATE EVENT shop.#{name} ON SCHEDULE EVERY 1 DAY DO DO 0") }
    @galera.sql("UPDATE mysql.event SET originator = 9, status = IF(name = 'a', status, 'SLAVESIDE_DISABLED')")
    back_up
    @galera.sql("UPDATE mysql.event SET status = IF(name = 'b', 'ENABLED', 'DISABLED') WHERE name IN ('b', 'c')")
    prepare
    expect(restored(events)).to eq("a ENABLED 5\nb ENABLED 5\nc DISABLED 5\nd SLAVESIDE_DISABLED 9")

    system(UnitPrograms.path('guard-events'), 'stopping', File.read('/run/mysqld/mysqld.pid').strip, exception: true)
    File.rename('/run/mysqld/mysqld.sock', '/run/mysqld/away')
    prepare
    expect(restored(events).scan(/(\w) ENABLED/).join).to eq('ab')
    expect { galera::Restore::Events.new('/var/lib/galera-member').swapped }
      .to change { File.readlines('/var/lib/galera-member/enabled-events').size }.from(2).to(1)
  ensure
    FileUtils.mv('/run/mysqld/away', '/run/mysqld/mysqld.sock', force: true)
  end

  it "refuses data in which root's login cannot work" do
    back_up
    File.write('/etc/mysql/conf.d/site.cnf', "[mysqld]\nunix_socket = OFF\n")
    expect { prepare }.to raise_error(Puppet::Error, %r{cannot log in to the restored data.*/root/\.my\.cnf})
    expect(File).not_to exist(staging)
    File.write('/root/.my.cnf', "[client]\npassword=any\n")
    prepare
    expect(restored('SELECT CURRENT_USER')).to eq('root@localhost')
  ensure
    FileUtils.rm_f('/etc/mysql/conf.d/site.cnf')
  end
end
