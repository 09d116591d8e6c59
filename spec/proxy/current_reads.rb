# frozen_string_literal: true

# Examples of cluster_check.rb, whose helpers they use. The proxy +near+ is cut off with a member, and +far+ is not.
RSpec.shared_examples 'readers of current rows' do |far, near|
  read_port = '--port=3307'
  read = 'SELECT n FROM stock WHERE id = 1'
  name_query = 'SELECT @@wsrep_node_name'

  # A table that is replaced and then locked needs a comparison, which the fake orchestrator never starts.
  before do
    writer.sql('USE shop; CREATE TABLE IF NOT EXISTS stock (id INT PRIMARY KEY, n INT); CREATE TABLE IF NOT EXISTS ' \
               'dumped (id SERIAL); DELETE FROM dumped; REPLACE stock SELECT seq, 0 FROM seq_1_to_2000')
    others.each { |one| one.sql('SELECT 1 FROM shop.dumped') }
  end

  let(:locks) { [] }

  after do
    nft('flush ruleset')
    locks.each { |session| Process.kill('KILL', session.pid) && session.close }
    @servers.each do |one|
      one.await { |now| now['local_state'] == 'Synced' && now['cluster_size'] == 3 }
      one.await { |now| (now['codes'] - ['member_disabled']).empty? }
    end
  end

  def lock(server, statement)
    locks << server.session("#{statement}; SELECT 1")
    expect(locks.last.gets).to eq("1\n")
  end

  # As under a plain dump. The applier waits with the first row, so the member applies nothing more.
  def block_applier(server)
    lock(server, 'LOCK TABLES shop.dumped READ')
    (@servers - [server]).first.sql('INSERT shop.dumped VALUES ()')
  end

  def eventually(seconds = 30)
    Timeout.timeout(seconds) { loop { yield ? break : sleep(0.1) } }
  end

  # :waits if there is neither an answer nor an error within two seconds
  def answer(session, statement)
    Timeout.timeout(2) { ask(session, statement) }
  rescue Timeout::Error
    :waits
  end

  define_method(:reader_on) do |server, proxy|
    session = nil
    eventually { answer(session = connect(proxy, read_port), name_query) == server.name }
    session
  end

  # Returns when the others have committed n = 1.
  define_method(:cut_off) do |server|
    [server.address, near].product([*(@servers - [server]).map(&:address), far]) { |one, other| sever(one, other) }
    eventually(60) { answer(connect(far), 'UPDATE stock SET n = 1 WHERE id = 1; SELECT 1') == '1' }
  end

  # What new connections get
  define_method(:through_both_ports) do |proxy|
    [answer(connect(proxy), read), answer(connect(proxy, read_port), read)]
  end

  def answers_during(seconds, proxy)
    ends = Time.now + seconds
    found = []
    found += through_both_ports(proxy) while sleep(0.2) && Time.now < ends
    found.uniq
  end

  it 'see through the read port what they have just committed' do
    writing = connect(far)
    reading = reader_on(others.first, far)
    old = (1..50).count { |n| ask(writing, "UPDATE stock SET n = #{n}; SELECT #{n}") != ask(reading, read) }
    expect(old).to eq(0)
  end

  it 'wait for earlier commits on each member but the writer, also after a handover' do
    values = -> { @servers.to_h { |one| [one, one.sql('SELECT @@global.wsrep_sync_wait').to_i] } }
    expect(ask(connect(far), 'SELECT @@wsrep_sync_wait')).to eq('0')
    expect(values.call).to eq(@servers.to_h { |one| [one, one == writer ? 0 : 1] })
    request_handover
    successor = writer_behind(far, near, among: others)
    expect(values.call).to eq(@servers.to_h { |one| [one, one == successor ? 0 : 1] })
  end

  it 'get no old row from a reader that is cut off while its applier waits' do
    stuck = others.first
    pooled = reader_on(stuck, far)
    block_applier(stuck)
    cut_off(stuck)
    expect([answer(pooled, read), *answers_during(20, near)]).not_to include('0')
    expect(answers_during(2, far)).to eq(['1'])
    eventually(1) { stuck.await { |now| now['codes'].include?('isolated') } }
  end

  it 'get no old row from a writer that is cut off while its applier waits, nor when it is back' do
    pooled = connect(near)
    ask(pooled, read)
    block_applier(writer)
    cut_off(writer)
    eventually(3) { answer(pooled, read).nil? }
    expect(answers_during(4, near)).not_to include('0')
    nft('flush ruleset')
    others.each { |one| sever(near, one.address) }
    eventually { writer.sql("SHOW STATUS LIKE 'wsrep_cluster_weight'").split.last == '3' }
    expect(answers_during(10, near)).not_to include('0')
    nft('flush ruleset')
    eventually { answer(connect(near), read) == '1' }
  end

  it 'lose a session of the read port on the writer when a lock makes another member the writer' do
    markers = FileUtils.touch(others.map { |one| one.path('tmp/clustercheck.disabled') })
    pooled = reader_on(writer, far)
    FileUtils.rm(markers)
    lock(writer, 'FLUSH TABLES WITH READ LOCK')
    eventually(60) { answer(connect(far), 'UPDATE stock SET n = 1 WHERE id = 1; SELECT 1') == '1' }
    eventually(3) { answer(pooled, read).nil? }
  end

  it 'read through both ports during a schema change, also after the members have lost each other' do
    @servers.each { |one| lock(one, 'SET wsrep_on = OFF; LOCK TABLES shop.dumped WRITE') }
    change = connect(writer.address) << "ALTER TABLE dumped ADD n INT; SELECT 1;\n"
    changes = "SET wsrep_sync_wait = 0; SELECT COUNT(*) FROM information_schema.PROCESSLIST WHERE INFO LIKE 'ALTER%'"
    eventually { @servers.all? { |one| one.sql(changes) == '1' } }
    expect(answer(connect(far), read)).to eq('0')
    eventually(10) { Array.new(3) { through_both_ports(far) }.flatten.all?('0') }
    @servers.map(&:address).combination(2) { |pair| sever(*pair) }
    eventually { @servers.all? { |one| one.sql("SHOW STATUS LIKE 'wsrep_cluster_weight'").split.last == '0' } }
    eventually(10) { through_both_ports(far).none?('0') }
    nft('flush ruleset')
    eventually { Array.new(3) { through_both_ports(far) }.flatten.all?('0') }
    expect([change.wait_readable(0), writer.sql(changes)]).to eq([nil, '1'])
  end
end
