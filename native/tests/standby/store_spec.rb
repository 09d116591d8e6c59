# frozen_string_literal: true

require_relative 'support/site'

RSpec.describe 'the commands on a PostgreSQL store' do
  let(:server) { postgres }
  let(:first) { orchestrator('puppet1', server, lease_seconds: 3) }

  # Every row except the epoch, as the sqlite3 program reads it. A table that an old schema lacks is empty.
  def rows(file)
    tables = %w[declarations processes conversations receipts messages dead_letters events].to_h do |table|
      [table, sqlite(file, "SELECT name FROM sqlite_schema WHERE name = '#{table}'").empty? ? [] : all(file, table)]
    end
    tables.merge('id' => sqlite(file, "SELECT value FROM meta WHERE name = 'store_id'"))
  end

  def all(file, table)
    sqlite(file, "SELECT * FROM #{table}").sort
  end

  def sqlite(file, sql)
    output, status = Open3.capture2('sqlite3', '-quote', "file:#{file}?immutable=1", sql)
    raise "sqlite3 failed on #{file}" unless status.success?

    output.lines
  end

  def put_store(file, at: first)
    FileUtils.cp(file, at.store)
    File.chmod(0o600, at.store)
  end

  def succeed_with(text)
    match([0, a_string_including(text)])
  end

  def fail_with(text, code: 1)
    match([code, a_string_including(text)])
  end

  released = ENV.fetch('PLAN_RELEASED', "#{Standby::TESTDATA}/released")
  stores = Dir["#{released}/**/store.sqlite"].sort
  raise "no saved stores in #{released}" if stores.empty?

  stores.each do |saved|
    name = File.dirname(saved).delete_prefix("#{released}/")
    it "move #{name} there and back with every row", quick: name.end_with?('stopped-one-missing') do
      put_store(saved)
      clusters, conversations = name.end_with?('rolling-group') ? [2, be_positive] : [1, eq(3)]
      expect(first.run('move-store', 'postgresql')).to succeed_with("#{clusters} cluster")
      expect(first.run('backup', "#{directory}/backup")).to succeed_with("#{clusters} cluster")
      expect(first.run('move-store', 'sqlite')).to succeed_with("#{clusters} cluster")
      expect(rows(saved)['conversations'].size).to conversations
      expect([rows("#{directory}/backup"), rows(first.store)]).to eq([rows(saved)] * 2)
    end
  end

  it 'move a store of the first schema' do
    put_store("#{Standby::TESTDATA}/orchestrator/store-version-1.sqlite")
    expect(first.run('move-store', 'postgresql')).to succeed_with('1 cluster')
    expect(first.run('move-store', 'sqlite')).to succeed_with('1 cluster')
    expect(rows(first.store)).to eq(rows("#{first.store}.replaced-1"))
    expect(rows(first.store)['messages'].size).to eq(4)
  end

  it 'move the store under a running daemon, and leave only one of the two usable', :quick do
    first.declare(tiny_cluster('a'))
    postgresql = first.config.delete(:postgresql)
    id = first.start.get('/status/v1/simple')['Plan-Store']
    expect(first.run('move-store', 'postgresql')).to fail_with("needs the key 'postgresql'")
    first.config[:postgresql] = postgresql
    expect(first.run('move-store', 'postgresql')).to fail_with('restart it first')
    first.stop
    first.start.await_log(/there is a SQLite store at .* Run 'plan-orchestrator move-store postgresql'/)
    expect(first.run('move-store', 'postgresql')).to succeed_with('is kept as')
    expect(first.await_role('active').get('/status/v1/simple')['Plan-Store']).to eq("#{id}; shared")
    expect(first.log).to include('a: resumed').and(satisfy { |log| !log.include?('notifying all clusters') })
    expect(first.run('move-store', 'postgresql')).to fail_with('It was moved already')

    first.config.delete(:postgresql)
    expect(first.run).to fail_with('the store is in PostgreSQL, not in', code: 2)
    first.config[:postgresql] = postgresql
    expect(first.run('move-store', 'sqlite')).to succeed_with('the store in PostgreSQL is closed')
    first.await_role('unavailable').stop
    second = orchestrator('puppet2', server).start
    second.await_log(/is closed: it was moved to SQLite on/)
    expect(second.run('move-store', 'sqlite')).to fail_with('--force')
    expect(second.run('backup', "#{directory}/backup")).to fail_with('is closed')
    first.config.delete(:postgresql)
    expect(first.start.log).to include('a: resumed').and(satisfy { |log| !log.include?('notifying all clusters') })
  end

  it 'replace another store only by force, as a rollback, and keep it' do
    second = orchestrator('puppet2', server, lease_seconds: 3)
    second.declare(tiny_cluster('a'))
    second.start.await_role('active')
    put_store(stores.first)
    expect(first.run('move-store', 'postgresql')).to fail_with('already has a store with 1 cluster')
    expect(rows(first.store)).to eq(rows(stores.first))
    expect(first.run('move-store', '--force', 'postgresql')).to succeed_with('no member may bootstrap')
    expect(rows("#{first.store}.replaced-1")['declarations'].first).to include('Tiny::Site[a]')
  end

  it 'finish a move that was interrupted, and serve nobody meanwhile' do
    put_store(stores.first)
    path = proxy(server)
    first.config[:postgresql][:hosts] = ["127.0.0.1:#{path.port}"]
    path.on_commit(&:disconnect)
    expect(first.run('move-store', 'postgresql')).to fail_with('stays closed until this command is repeated')
    orchestrator('puppet2', server).start.await_log(/is closed: it is being moved here/)
    path.on_commit(&:forward)
    expect(first.run('move-store', 'postgresql')).to succeed_with('1 cluster')
  end

  it 'S19: restore a backup while the daemon runs', :quick do
    first.declare(tiny_cluster('a'))
    first.start.await_role('active')
    File.binwrite("#{directory}/backup", first.get('/plan/v1/backup').body)
    File.write("#{directory}/garbage", 'x' * 4096)
    expect(first.run('restore', "#{directory}/garbage")).to fail_with('not a database')
    expect(first.role).to eq('active')
    epoch = first.json('/plan/v1/clusters')['epoch']
    expect(first.run('restore', "#{directory}/backup")).to succeed_with('no member may bootstrap')
    eventually('a new epoch') { first.json('/plan/v1/clusters').fetch('epoch', 0) > epoch }
    expect(server.sql("SELECT convert_from(facts, 'UTF8') FROM plan_orchestrator.declarations"))
      .to eq(%({"memory_lost_at":#{epoch + 1}}))
  end
end
