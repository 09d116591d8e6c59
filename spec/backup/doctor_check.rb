# frozen_string_literal: true

require 'json'
require 'puppet'
require_relative '../../lib/puppet_x/galera/background/job_tasks'
require_relative '../rig/rig'

# A member's part of `puppet galera doctor`, with a real server. The other member is a network namespace.
RSpec.describe 'the doctor on a member' do
  peer = '192.0.2.2'

  def shell(script)
    system('sh', '-ec', script, exception: true)
  end

  # Returns when the script has printed a line.
  def on_peer(script)
    IO.popen(%W[nsenter --net=/run/netns/peer ruby -rsocket -e $stdout.sync=true -e #{script}], 'r+').tap(&:gets)
  end

  # Like the receiver of a state transfer, it accepts one connection. It prints what that sends.
  def listen(port)
    on_peer("s = TCPServer.new(#{port}); puts; print s.accept.read")
  end

  before(:all) do
    @server = Rig.server('wsrep_sst_auth = sst:planted-secret', %(init_connect = "SET @a = 'planted-secret'"),
                         provider: ['gcache.size=32M'])
    shell(<<~SH)
      ip netns add peer; ip link add near type veth peer far netns peer
      ip address add 192.0.2.1/24 dev near; ip link set near up
      nsenter --net=/run/netns/peer sh -c 'ip address add #{peer}/24 dev far; ip link set far up; ip link set lo up'
    SH
  end

  after(:all) { @server.stop }

  # spec/transfer/site_check.rb has a server that can be a donor.
  before do
    stub_const('PuppetX::Galera::Doctor::MemberChecks::CHECKS',
               PuppetX::Galera::Doctor::MemberChecks::CHECKS - %w[transfer_at_risk])
    @server.sql('CREATE OR REPLACE DATABASE app')
    machine_with(memory: 1 << 30)
  end

  def machine_with(**sizes)
    capacity = PuppetX::Galera::Tuning::Capacity
    allow(capacity).to receive(:new)
      .and_return(instance_double(capacity, available_memory: 1 << 40, room: 1 << 40, **sizes))
  end

  def result(context = {})
    request = { 'service' => 'mariadb', 'options' => '{}',
                'context' => { 'peers' => [], 'needs_copy' => true }.merge(context) }
    PuppetX::Galera::Background::JobTasks.new('id', request, nil).doctor
  end

  def findings(context = {})
    found = result(context)
    expect(found['unchecked']).to eq([])
    found['findings'].map { |one| one['text'] }
  end

  it 'finds nothing in good tables, writes nothing, and reports neither secrets nor rows' do
    @server.sql(<<~SQL)
      USE app; CREATE TABLE t (a CHAR(20) PRIMARY KEY); INSERT INTO t VALUES ('planted-row');
      CREATE TABLE pairs (a INT NOT NULL, b INT NOT NULL, UNIQUE (a, b)); CREATE VIEW v AS SELECT 1;
      CREATE SEQUENCE s NOCACHE; CREATE TABLE hidden (a INT, id SERIAL INVISIBLE PRIMARY KEY)
    SQL
    expect { expect(findings).to eq([]) }.not_to(change { @server.sql("SHOW STATUS LIKE 'wsrep_last_committed'") })
    expect(result['facts']).to include('gcache.size' => '32M', 'wsrep_cluster_size' => '1', 'version' => /MariaDB/)
    expect(JSON.generate(result)).not_to include('planted')
  end

  it 'proposes sizes for a larger machine, except the gcache that the user has set' do
    machine_with(memory: 8 << 30)
    fix = 'set innodb_buffer_pool_size = 3584M, innodb_log_file_size = 1792M ('
    expect(result['findings']).to match([include('check' => 'sizes', 'next' => start_with(fix))])
  end

  it 'advises against rsync' do
    @server.sql('SET GLOBAL wsrep_sst_method = rsync')
    expect(result['findings']).to match([include('check' => 'transfers', 'next' => /mariabackup/)])
  ensure
    @server.sql('SET GLOBAL wsrep_sst_method = mariabackup')
  end

  { '10.5.29' => '10.6.27', '10.11.17' => '10.11.18', '11.2.6' => '11.4.12', '11.8.8' => nil }.each do |version, fixed|
    it "knows whether MariaDB #{version} has the security fixes" do
      allow_any_instance_of(PuppetX::Galera::Server::Status).to receive(:version).and_return(version)
      found = result['findings'].select { |one| one['check'] == 'security_fixes' }
      expect(found.map { |one| one['next'][/[\d.]+/] }).to eq([*fixed])
    end
  end

  it 'warns of parallel appliers' do
    @server.sql('SET GLOBAL wsrep_slave_threads = 2')
    expect(result['findings']).to match([include('check' => 'appliers', 'text' => /2 applier threads.*loses rows/)])
  ensure
    @server.sql('SET GLOBAL wsrep_slave_threads = 1')
  end

  it 'names the tables that do not replicate or lack a key' do
    @server.sql(<<~SQL)
      USE app; CREATE TABLE m (a INT) ENGINE=MyISAM; CREATE TABLE h (a INT PRIMARY KEY) ENGINE=MEMORY;
      CREATE TABLE T (a INT PRIMARY KEY); CREATE TABLE t (a INT UNIQUE); CREATE TABLE u (a TEXT NOT NULL UNIQUE);
      CREATE TABLE v (a INT) WITH SYSTEM VERSIONING; CREATE TABLE `ü.x` (a INT) PARTITION BY HASH (a) PARTITIONS 2
    SQL
    expect(findings).to eq(['tables whose rows do not replicate: `app`.`m`, `app`.`h`',
                            'tables without a primary key: `app`.`t`, `app`.`u`, `app`.`v`, `app`.`ü.x`'])
  end

  it 'shortens a long list, and opens none of the tables' do
    @server.sql("#{Array.new(100) { |n| "CREATE TABLE app.t#{n} (a INT);" }.join} FLUSH TABLES")
    expect(findings).to match([/`, 100 in all .* there\)\z/])
    expect(@server.sql("SHOW GLOBAL STATUS LIKE 'Open_tables'").split.last.to_i).to be < 10
  end

  it 'finds no room for a copy, and leaves one alone that is being made' do
    shell('mkdir /run/small; mount -t tmpfs -o size=1m,mode=755 x /run/small')
    Dir.mkdir('/run/small/mysql.diverged-unfinished')
    expect(findings('keep_in' => '/run/small')).to match([%r{a copy needs .* /run/small has room for}])
    expect(Dir.children('/run/small')).to eq(['mysql.diverged-unfinished'])
    expect(findings('keep_in' => '/run/small', 'needs_copy' => false)).to eq([])
  end

  it 'finds a setting that stops the next upgrade' do
    File.write('/etc/mysql/conf.d/planted.cnf', "[mysqld]\ninnodb_fast_shutdown = 2\n")
    expect(findings).to match([/cannot be upgraded to MariaDB \d.*innodb_fast_shutdown/])
  ensure
    File.unlink('/etc/mysql/conf.d/planted.cnf')
  end

  # A full backlog is a fake of a firewall: the kernel drops further requests.
  it 'finds closed ports' do
    firewall = on_peer("s = TCPServer.new(4568); s.listen(0); c = TCPSocket.new('#{peer}', 4568); puts; gets")
    expect(findings('peers' => [peer])).to match([/port 4567 of #{peer} \(connection refused/, /port 4568 .*no answer/])
  ensure
    firewall.close
  end

  it 'does not take the connection that a joiner expects from its donor' do
    listeners = [4444, 4567].to_h { |port| [port, listen(port)] }
    expect(findings('peers' => [peer])).to eq([])
    listeners.each_key { |port| TCPSocket.open(peer, port) { |socket| socket.write('data') } }
    expect(listeners.values.map(&:read)).to eq(%w[data data])
  end
end
