# frozen_string_literal: true

require_relative '../rig/watched_cluster'
require_relative '../support/module_haproxy'
require_relative 'current_reads'

# Real servers, watchers and HAProxies. tools/test-proxy runs this.
RSpec.describe 'The clients of two proxies' do
  first, second = addresses = %w[127.0.2.1 127.0.2.2]
  name_query = 'SELECT @@wsrep_node_name'

  before(:all) do
    File.write('/etc/hosts', "127.0.0.1 localhost\n#{first} proxy1\n#{second} proxy2\n")
    Puppet.initialize_settings
    @servers = WatchedCluster.members('thread_handling = pool-of-threads', 'thread_pool_size = 2')
    @servers.each { |one| one.confirms_samples = true }
    WatchedCluster.form(*@servers)
  end

  after(:all) { @servers.each(&:remove) }

  let(:sessions) { [] }
  let(:writer) { writer_behind(*addresses) }
  let(:others) { @servers - [writer] }
  let!(:proxies) do
    rows = @servers.map { |one| { 'certname' => one.name, 'address' => one.address } }
    orchestrator = instance_double(PuppetX::Plan::Operator, overviews: [{ 'members' => rows }])
    allow(PuppetX::Plan::Operator).to receive(:at).and_return(orchestrator)
    addresses.map do |address|
      ModuleHaproxy.new(proxy: address, bind: "#{address}:3306", read_bind: "#{address}:3307") do |text|
        text.gsub(/ 127.0.1.\d:3306/, "\\0 source #{address}")
      end
    end
  end

  before { others.each { |one| one.await { |now| now['writer'] == 'candidate' } } }

  after do
    nft('flush ruleset')
    proxies.each(&:stop)
    sessions.each { |session| Process.kill('KILL', session.pid) && session.close }
    FileUtils.rm_f(@servers.map { |one| one.path('tmp/clustercheck.disabled') })
    @servers.each { |one| one.sql('KILL USER app') }
  end

  def nft(commands)
    system('nft', commands, exception: true)
  end

  def drop(match)
    nft("add table t; add chain t c { type filter hook input priority 0; }; add rule t c #{match} drop")
  end

  def sever(*ends)
    ends.permutation { |from, to| drop("ip saddr #{from} ip daddr #{to}") }
  end

  def connect(host, *login)
    command = %W[mariadb --no-defaults --skip-ssl --skip-reconnect --unbuffered -BN -uapp -h#{host} shop] + login
    IO.popen(command, 'r+', err: File::NULL).tap { |session| sessions << session }
  end

  # nil if it fails
  def ask(session, statements)
    Timeout.timeout(90) { (session << "#{statements};\n").gets&.chomp }
  rescue Errno::EPIPE
    nil
  end

  define_method(:writer_behind) do |*hosts, among: @servers|
    Timeout.timeout(60) do
      loop do
        names = hosts.map { |host| connect(host).then { |one| ask(one, name_query).tap { one.close_write } } }
        among.each { |one| return one if names.all?(one.name) }
        sleep 0.25
      end
    end
  end

  def request_handover
    FileUtils.touch(writer.path('tmp/clustercheck.disabled'))
  end

  it_behaves_like 'readers of current rows', first, second

  { 'is idle' => 'DO 0', 'is sent a result' => 'SELECT SLEEP(3)' }.each do |state, statement|
    it "get the locks of a session whose proxy is gone while it #{state}" do
      lost = connect(second)
      direct = connect(writer.address)
      expect([ask(direct, 'SELECT 1'), ask(lost, 'BEGIN; REPLACE t VALUES (1); SELECT 1')]).to eq(%w[1 1])
      ask(lost, "SELECT 1; #{statement}")
      @servers.product([second, '127.0.0.1']) { |one, client| sever(one.address, client) }
      expect(ask(connect(first), 'SET innodb_lock_wait_timeout = 30; REPLACE t VALUES (1); SELECT 1')).to eq('1')
      nft('flush ruleset')
      expect(ask(direct, 'SELECT 1')).to eq('1')
    end
  end

  it 'get the locks of an idle application whose host is gone' do
    ask(connect(second), 'BEGIN; REPLACE t VALUES (1); SELECT 1')
    # The client delays its acknowledgement, and Linux sends no keepalives while one is missing.
    Timeout.timeout(10) { sleep 0.05 while File.read('/proc/net/tcp').match?(/: 0202007F:0CEA \S+ 01 (?!0{8})/) }
    sever(second, '127.0.0.1')
    expect(ask(connect(first), 'SET innodb_lock_wait_timeout = 57; REPLACE t VALUES (1); SELECT 1')).to eq('1')
  end

  it 'get the locks of an application whose host is gone during a statement, with tcp_retries2 as the manual says' do
    before = File.read(setting = '/proc/sys/net/ipv4/tcp_retries2')
    File.write(setting, File.read('docs/load-balancers.md')[/tcp_retries2 = (\d+)/, 1])
    ask(connect(second), 'BEGIN; REPLACE t VALUES (1); SELECT 1; SELECT SLEEP(2)')
    sever(second, '127.0.0.1')
    expect(ask(connect(first), 'SET innodb_lock_wait_timeout = 80; REPLACE t VALUES (1); SELECT 1')).to eq('1')
  ensure
    File.write(setting, before)
  end

  it 'keep an idle session while the members are cut off from each other, since its server rejects queries' do
    idle = connect(first)
    ask(idle, 'SELECT 1')
    sever(*@servers.map(&:address))
    writer.await { |now| now['cluster_status'] == 'non-Primary' }
    expect(ask(idle, 'SELECT SLEEP(4)')).to eq('0')
  ensure
    nft('flush ruleset')
    @servers.each { |one| one.await { |now| now['local_state'] == 'Synced' && now['cluster_size'] == 3 } }
  end

  it 'may pause for 40 seconds while they read a result' do
    command = %W[mariadb --no-defaults --skip-ssl --quick -BN -uapp -h#{first} shop -e]
    IO.popen([*command, "SELECT REPEAT('x', 1000) FROM seq_1_to_100000"]) do |rows|
      sleep 40
      expect(rows.each_line.count).to eq(100_000)
    end
  end

  it 'leave a frozen writer after a reload' do
    pooled = connect(first)
    ask(pooled, name_query)
    proxies.each(&:reload)
    expect(ask(pooled, name_query)).to eq(writer.name)
    writer.frozen { expect(ask(pooled, name_query)).to be_nil }
    writer.await { |now| now['writer'] == 'candidate' }
  end

  it 'get a successor that both proxies reach' do
    others.each_index do |index|
      old = writer_behind(*addresses)
      closed, open = (@servers - [old]).rotate(index)
      drop("ip saddr #{second} ip daddr #{closed.address} tcp dport 3306")
      closed.await { |now| now.dig('proxies', second, 'reaches') == false }
      marker = FileUtils.touch(old.path('tmp/clustercheck.disabled'))
      expect(writer_behind(first, among: [closed, open]).name).to eq(open.name)
      FileUtils.rm(marker)
      nft('flush ruleset')
    end
  end

  it 'get another writer if one proxy loses the present one' do
    sever(second, writer.address)
    expect(writer_behind(*addresses).name).not_to eq(writer.name)
  end

  { 'statements' => 'DO SLEEP(6)', 'transactions' => "BEGIN; #{'REPLACE t VALUES (2); DO SLEEP(0.1);' * 60} COMMIT" }
    .each do |kind, step|
    it "are disconnected once by a handover beside a job with long #{kind} and short pauses" do
      job = connect(first)
      pooled = connect(second)
      steps = Thread.new { sleep 1 while ask(job, "#{step}; SELECT 1") }
      request_handover
      Timeout.timeout(90) { sleep 0.3 while ask(pooled, name_query) }
      expect(ask(connect(second), name_query)).to be_a(String).and(satisfy { |name| name != writer.name })
    ensure
      steps.kill.join
    end
  end

  it 'get a handover although one of their slow transactions is always open' do
    clients = Array.new(6) do |number|
      Thread.new(connect(first)) do |session|
        (100 + number).step(by: 6).take_while do |id|
          begun = ask(session, "BEGIN; INSERT t VALUES (#{id}) RETURNING 1")
          begun.tap { ask(session, "DO SLEEP(#{1.2 + (0.05 * number)}); COMMIT; SELECT 1") }
        end
      end
    end
    request_handover
    writer_behind(*addresses, among: others)
    begun = clients.flat_map(&:value)
    expect(ask(connect(second), 'SELECT COUNT(*) FROM t WHERE id >= 100')).to eq(begun.size.to_s)
  ensure
    clients.each(&:kill)
  end

  [60, 70].each do |length|
    it "keep a transaction through a handover if their proxy's name has #{length} characters" do
      File.write('/etc/hosts', "127.0.0.1 localhost\n#{first} #{'.example.com'.rjust(length, 'x')}\n#{second} proxy2\n")
      writer.sql('FLUSH LOCAL HOSTS')
      session = connect(first)
      ask(session, 'BEGIN; REPLACE t VALUES (3); SELECT 1')
      request_handover
      writer.await { |now| now['awaited_sessions'] || now['writer'] == 'ineligible' }
      expect(ask(session, 'DO SLEEP(3); COMMIT; SELECT 1')).to eq('1')
      writer_behind(*addresses, among: others)
      expect(ask(session, 'SELECT 1')).to be_nil
    end
  end
end
