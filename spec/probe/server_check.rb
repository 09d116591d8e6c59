# frozen_string_literal: true

# Run by tools/test-probe.
require 'puppet'
require 'socket'
require_relative '../../lib/puppet_x/galera/mariadb/client_probe'
require_relative '../../lib/puppet_x/galera/mariadb/user_data'
require_relative '../rig/rig'

RSpec.describe PuppetX::Galera::ClientProbe do
  files = '/var/lib/galera-watch'

  def self.with_server(*settings)
    before(:all) { @server = Rig.server('wsrep_node_address = 192.0.2.1', 'log_bin = bin', *settings) }
    after(:all) { @server&.stop }
  end

  def sql(text)
    @server.sql(text)
  end

  def probe
    found = described_class.run(File.read('/run/mysqld/mysqld.pid').to_i, program: 'build/release/bin/galera-watch')
    "#{found.verdict} #{found.reason}".strip
  end

  def traces
    [@server.log.lines.grep(/galera_probe|Aborted|denied/),
     sql("SHOW GLOBAL STATUS WHERE Variable_name IN ('wsrep_last_committed', 'Aborted_connects', 'Aborted_clients'); " \
         'SELECT @@gtid_binlog_pos')]
  end

  def quiet_probe
    before = traces
    probe.tap { expect(traces).to eq(before) }
  end

  before(:all) do
    %w[192.0.2.1 2001:db8::1].each { |one| system('ip', 'address', 'add', one, 'dev', 'lo', exception: true) }
    File.write('/etc/hosts', "192.0.2.1 db1.test\n", mode: 'a')
    system(*%w[openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=db1 -keyout /tmp/key.pem -out /tmp/cert.pem],
           err: File::NULL, exception: true)
    File.chmod(0o644, '/tmp/key.pem')
  end

  before do
    FileUtils.rm_rf(files)
    FileUtils.mkdir_p(files)
    FileUtils.touch("#{files}/probe-succeeded")
    sql("SET GLOBAL init_connect = ''; DROP USER IF EXISTS galera_probe; DROP DATABASE IF EXISTS audit")
  end

  context 'with a server that listens on all addresses' do
    with_server 'bind_address = 0.0.0.0'

    it 'creates an account without privileges once, which is neither replicated, logged nor user data' do
      expect(quiet_probe).to eq('served')
      expect(sql('SHOW GRANTS FOR galera_probe').lines).to match([/\AGRANT USAGE ON/])
      expect { probe }.not_to(change { sql("SHOW GLOBAL STATUS LIKE 'Com\\_%\\_user'") })
      expect(PuppetX::Galera::UserData.new('/var/lib/mysql').places).to eq([])
    end

    it "takes over another member's account, and keeps its grants" do
      sql("GRANT SELECT ON audit.* TO galera_probe IDENTIFIED BY 'of the donor'")
      expect(quiet_probe).to eq('served')
      expect(sql('SHOW GRANTS FOR galera_probe')).to include('`audit`')
    end

    it 'creates the account for polling, and repairs its grants' do
      probe
      sql('REVOKE ALL, GRANT OPTION FROM galera_watch@localhost')
      expect(quiet_probe).to eq('served')
      login = [{ 'MYSQL_PWD' => File.read("#{files}/watch-password") }, 'mariadb', '-ugalera_watch', '-BNe']
      expect(IO.popen([*login, 'SET wsrep_on = OFF, sql_log_bin = 0; SELECT 1 FROM mysql.wsrep_cluster'], &:read))
        .to eq("1\n")
    end

    it 'is not shadowed by an anonymous account' do
      sql("CREATE USER ''@'db1.test'")
      expect(quiet_probe).to eq('served')
      sql("DROP USER ''@'db1.test', galera_probe@'db1.test'")
    end

    { 'SET NAMES utf8mb4; SELECT 1; SET autocommit = 0;' => /\Aserved/,
      'SET NAMES utf8mb4 COLLATE nonsense' => /\Arefused init_connect fails: Unknown collation/,
      'SET NAMES utf8; SET nonsense = 1' => /\Arefused .*Unknown system variable/,
      'SETT NAMES utf8' => /\Arefused .*syntax/,
      'INSERT INTO mysql.missing VALUES (1)' => /\Arefused .*exist/ }.each do |statement, verdict|
      it "judges init_connect = #{statement}" do
        sql("SET GLOBAL init_connect = '#{statement}'")
        expect(quiet_probe).to match(verdict)
      end
    end

    it 'never lets init_connect write, and can be exempted from it' do
      sql("CREATE DATABASE audit; CREATE TABLE audit.t (id INT); SET GLOBAL init_connect = 'INSERT audit.t SET id = 1'")
      expect(quiet_probe).to start_with('unknown the probe may not run init_connect')
      sql('GRANT INSERT ON audit.* TO galera_probe')
      expect(quiet_probe).to start_with('unknown')
      FileUtils.touch("#{files}/skip-init-connect")
      expect(quiet_probe).to eq('served')
    end

    it 'does not blame the server for a locked account' do
      sql('CREATE USER galera_probe ACCOUNT LOCK')
      expect(probe).to match(/\Aunknown .*locked/)
    end

    it 'gives up on a port that does not answer, and is refused by a closed one' do
      File.write("#{files}/client-address", "::1\n")
      TCPServer.open('::1', 3306) { expect(probe).to eq('unknown the probe failed: no answer in time') }
      expect(probe).to eq('refused cannot connect to ::1, port 3306')
    end
  end

  context 'with a hardened server on an IPv6 address and a port of its own' do
    with_server 'bind_address = 2001:db8::1', 'port = 3307', 'skip_name_resolve', 'require_secure_transport = ON',
                'ssl_cert = /tmp/cert.pem', 'ssl_key = /tmp/key.pem', 'plugin_load_add = simple_password_check',
                'simple_password_check_other_characters = 4', 'read_only = ON', 'sql_mode = ORACLE', 'autocommit = 0',
                'old_passwords = 1', 'wsrep_sync_wait = 7', 'default_password_lifetime = 1'

    it('is served') { expect(quiet_probe).to eq('served') }

    it "is served after a state transfer has brought the donor's accounts" do
      probe
      FileUtils.rm(Dir["#{files}/*-password"])
      expect(probe).to eq('served')
    end

    it 'is served with init_connect' do
      sql("SET GLOBAL init_connect = 'DO 1'")
      expect(quiet_probe).to eq('served')
    end
  end

  context 'with a server on the loopback interface' do
    with_server 'bind_address = 127.0.0.1'

    it('is refused') { expect(probe).to eq('refused it listens only on bind-address 127.0.0.1') }

    it 'does not judge a site where it has never been served' do
      File.delete("#{files}/probe-succeeded")
      expect(probe).to start_with('unknown it listens only')
    end

    %w[127.0.0.1 /run/mysqld/mysqld.sock].each do |address|
      it "is served at the client address #{address}" do
        File.write("#{files}/client-address", "#{address}\n")
        expect(quiet_probe).to eq('served')
      end
    end
  end

  # This comes last, because nobody can log in after the next start.
  context 'with a server whose accounts are deleted' do
    with_server 'bind_address = 0.0.0.0'

    it 'reports no refusal while the server remembers them, and adds no account' do
      sql('TRUNCATE mysql.global_priv')
      expect(probe).to eq('unknown its accounts are lost')
      expect(sql('SELECT COUNT(*) FROM mysql.global_priv')).to eq('0')
    end
  end
end
