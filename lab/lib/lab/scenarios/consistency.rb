# frozen_string_literal: true

require_relative '../clients/balanced_client'
require_relative '../site/proxy_host'

# With default settings, an application behind the proxy gets right rows or an error.
module Lab
  # What these have in common.
  class Scenario
    READ_PORT = 3307
    WITH_PROXY = ProxyHost::VALUES.merge('proxy_parameters' => { 'read_bind' => "0.0.0.0:#{READ_PORT}" }).freeze
    SETTLED = [/\A\S+ healthy/, /\A(?!.*have not compared)/m].freeze

    private

    # Yields the writer of a formed cluster with one proxy, and with the schema `app` for its client.
    def with_application_proxy(values = {})
      formed_cluster
      change(WITH_PROXY.merge(values))
      expect_ok run_together
      with_one_proxy { yield await_writer }
    ensure
      self.class.spoilt = true
    end

    def with_one_proxy
      ProxyHost.provide(cluster, %w[proxy1]) do |hosts|
        @proxies = hosts
        start_proxies
        gate_sql(member(1), "CREATE OR REPLACE DATABASE app; GRANT ALL ON app.* TO #{BalancedClient::ACCOUNT}")
        yield
      end
    end

    def try_through_proxy(statements, *options)
      Shell.try(*BalancedClient.new(proxies.first).command, *options, '--database=app', "--execute=#{statements}")
    end

    def through_proxy(statements, *options)
      result = try_through_proxy(statements, *options)
      expect result.ok?, "through the proxy, #{statements} fails: #{result.err}"
      result.out.strip
    end

    def expect_write_refused(table)
      error = try_through_proxy("INSERT INTO #{table} VALUES (100)").err
      expect error.include?('ERROR 4165'), "a write to #{table} is not refused: #{error}"
    end

    def accept_tables(*tables)
      checks = tables.map { |table| { 'code' => 'unreplicated_tables', 'table' => table } }
      change(WITH_PROXY.merge('cluster_parameters' => { 'accept' => checks }))
      server.apply_own_catalog
    end

    def await_on_all(query, wanted)
      found = nil
      Shell.wait_until("#{query} to give #{wanted.inspect} on all members", seconds: PLANNED_SECONDS, every: 1) do
        (found = asked_of_all("SET wsrep_sync_wait = 1; #{query}")).values.all?(wanted)
      end
    rescue Error => e
      raise Failed, "#{e.message}: #{found}"
    end

    def await_refusal(wanted)
      await_on_all("SELECT @@wsrep_mode LIKE '%DISALLOW_LOCAL_GTID%'", wanted ? '1' : '0')
    end

    def expect_writer_to_stay(writer)
      other = cluster.members.find { |machine| machine.name != writer.name }
      await_report_of_watcher(other, '"unreplicated_tables"')
      [['switchover', other.certname], ['restart', writer.certname]].each do |command, name|
        said = planned(command, name, '--yes', exit_code: 1)
        expect said.match?(/do not replicate|unreplicated_tables/), "#{command} is refused for another reason: #{said}"
      end
      expect_writer writer
    end

    # As docs/monitoring.md says
    def convert_table(table)
      through_proxy("CREATE TABLE t_new LIKE #{table}; ALTER TABLE t_new ENGINE=InnoDB; " \
                    "INSERT INTO t_new SELECT * FROM #{table}; RENAME TABLE #{table} TO t_old, t_new TO #{table}; " \
                    'DROP TABLE t_old')
    end

    def members_with_copies
      cluster.members.select { |machine| kept_copies_of(machine).any? }.map(&:name)
    end

    # The second client's row gets the later hidden row id on the writer, and the earlier one on the others.
    def insert_overlapping(writer)
      slow = Sql.new(writer)
      slow.query("BEGIN; INSERT INTO app.log VALUES ('slow')")
      through_proxy("INSERT INTO log VALUES ('quick')")
      slow.query('COMMIT')
    ensure
      slow.close
    end

    def with_small_tmp(machine)
      machine.run('mount', '-t', 'tmpfs', '-o', 'size=1M,mode=1777', 'tmpfs', '/tmp')
      yield
      Status.query(machine, 'SET wsrep_sync_wait = 1; SELECT COUNT(*) FROM app.orders')
    ensure
      machine.run('umount', '-l', '/tmp')
    end
  end
end

Lab::Scenario.define 'local-tables', 'writes to MyISAM, Aria and MEMORY tables are refused, unless the site accepts' do
  with_application_proxy do |writer|
    engines = %w[MyISAM Aria MEMORY]
    through_proxy(engines.map do |engine|
                    "CREATE TABLE #{engine.downcase} (id INT PRIMARY KEY) ENGINE = #{engine};"
                  end.join)
    engines.each { |engine| expect_write_refused(engine.downcase) }
    note await_status(/\A\S+ healthy/, /writes to `app`.`aria`, `app`.`memory`, `app`.`myisam` are refused/,
                      /ENGINE = InnoDB.*'accept'/)
    through_proxy('ALTER TABLE aria ENGINE = InnoDB; INSERT INTO aria VALUES (1); DROP TABLE memory')

    note 'the site accepts the MyISAM table'
    accept_tables('app.myisam')
    await_refusal(false)
    through_proxy('INSERT INTO myisam SELECT seq FROM seq_1_to_50; CREATE TABLE `naïve` LIKE myisam')
    await_status(/\A\S+ healthy/)

    note 'another table gets rows'
    through_proxy('INSERT INTO `naïve` VALUES (1)')
    note await_status(/\A\S+ degraded/, /the rows of `app`.`naïve` on #{writer.name}\S* do not replicate/)
    expect_writer_to_stay(writer)
    expect through_proxy('SELECT COUNT(*) FROM `naïve`', "--port=#{Lab::Scenario::READ_PORT}") == '1',
           'a reader misses the row'

    note 'both are converted'
    ['myisam', '`naïve`'].each { |table| convert_table(table) }
    accept_tables
    await_refusal(true)
    await_status(*Lab::Scenario::SETTLED)
    planned('restart', '--yes')
    await_end_of_work
    expect through_proxy('SELECT COUNT(*) FROM myisam') == '50', 'rows are missing after the writer has moved'
    await_refusal(true)
    expect members_with_copies.empty?, "#{members_with_copies} had a full transfer"
  end
end

Lab::Scenario.define 'failed-ddl', 'DDL fails on one member, and nobody loses a row or is overwritten on a guess' do
  with_application_proxy do |writer|
    others = cluster.members.reject { |machine| machine.name == writer.name }
    odd = others.last
    through_proxy('CREATE TABLE orders (id INT PRIMARY KEY, note CHAR(200), n INT); ' \
                  'INSERT INTO orders SELECT seq, MD5(seq), 1 FROM seq_1_to_30000; ' \
                  'CREATE TABLE audit (id INT PRIMARY KEY) SELECT seq AS id FROM seq_1_to_1000')
    note "#{odd.name} has no room to sort an index"
    with_small_tmp(odd) { through_proxy('ALTER TABLE orders ADD paid INT NOT NULL DEFAULT 0, ADD KEY (note)') }
    through_proxy('UPDATE orders SET paid = 100 WHERE id = 1')
    began = Lab::Shell.now
    await_report_of_watcher(odd, '"other_rows"')
    note format('it gets no readers after %.0f s', Lab::Shell.now - began)
    await_on_all('SELECT paid FROM app.orders WHERE id = 1', '100')
    await_status(*Lab::Scenario::SETTLED)
    expect members_with_copies == [odd.name], "#{members_with_copies} have kept their data aside"

    note 'a table vanishes on the writer'
    gate_sql(writer, "#{Lab::Sql::LOCAL}; DROP TABLE app.audit")
    said = await_status(/\A\S+ degraded/, /nothing is replaced until you choose/)
    note said
    planned('rebuild', *said[/'puppet galera rebuild \S+ (#{writer.name}[^']*)'/, 1].split, '--yes')
    await_on_all('SELECT COUNT(*) FROM app.audit', '1000')
    await_status(*Lab::Scenario::SETTLED)
  end
end

Lab::Scenario.define 'writer-wins-vote',
                     'an ALTER TABLE fails on the writer alone, which keeps its acknowledged rows' do
  provokes_vote
  with_application_proxy do |writer|
    others = cluster.members.reject { |machine| machine.name == writer.name }
    through_proxy('CREATE TABLE orders (id INT PRIMARY KEY, n INT); ' \
                  'INSERT INTO orders SELECT seq, 1 FROM seq_1_to_90000')
    ended = try_through_proxy('SET max_statement_time = 0.01; ALTER TABLE orders MODIFY n BIGINT')
    expect !ended.ok?, 'the statement has succeeded'
    began = Lab::Shell.now
    acknowledged = (100_001..100_030).select { |id| try_through_proxy("INSERT INTO orders VALUES (#{id}, 1)").ok? }
    await_status(/\A\S+ (degraded|down|blocked)/)
    Lab::Shell.wait_until('a write', seconds: Lab::Scenario::PLANNED_SECONDS, every: 0.5) do
      try_through_proxy('REPLACE INTO orders VALUES (1, 2)').ok?
    end
    note format('%<count>d inserts were acknowledged, and writes go on after %<seconds>.0f s',
                count: acknowledged.size, seconds: Lab::Shell.now - began)
    wait_until_restored
    await_on_all("SELECT COUNT(*) FROM app.orders WHERE id IN (#{acknowledged.join(', ')})", acknowledged.size.to_s)
    note await_status(/\A\S+ degraded/, /has lost a vote in which no majority was against it/)
    expect members_with_copies == others.map(&:name), "#{members_with_copies} have kept their data aside"
    others.each { |machine| machine.run('rm', '-r', *kept_copies_of(machine)) }
    expect_ok run_on(others)
    await_status(*Lab::Scenario::SETTLED)
  end
end

Lab::Scenario.define 'migration-differs',
                     "a migration fills other values, and all get the writer's without a transfer" do
  with_application_proxy do |writer|
    through_proxy('CREATE TABLE log (who CHAR(9)); ' \
                  'CREATE TABLE users (id INT PRIMARY KEY) SELECT seq AS id FROM seq_1_to_20000')
    insert_overlapping(writer)
    await_status(*Lab::Scenario::SETTLED)
    through_proxy('ALTER TABLE log ADD id INT AUTO_INCREMENT PRIMARY KEY; ' \
                  'ALTER TABLE users ADD createdAt DATETIME(6) NOT NULL DEFAULT CURRENT_TIMESTAMP(6)')
    began = Lab::Shell.now
    query = 'SELECT who FROM app.log ORDER BY id; SELECT MIN(createdAt), MAX(createdAt) FROM app.users'
    rows = asked_of_all("SET wsrep_sync_wait = 1; #{query}")
    expect rows.values.uniq.size > 1, "the members do not differ to begin with: #{rows}"
    await_on_all(query, rows.fetch(writer.name))
    note format("all have the writer's rows after %.0f s", Lab::Shell.now - began)
    await_status(*Lab::Scenario::SETTLED)
    expect members_with_copies.empty?, "#{members_with_copies} have kept their data aside"

    note 'a table without a key cannot be rewritten, and the writer loses power during the first transfer'
    through_proxy('CREATE TABLE visits (n INT) SELECT seq AS n FROM seq_1_to_50; ' \
                  'ALTER TABLE visits ADD at DATETIME(6) DEFAULT NOW(6)')
    Lab::Shell.wait_until('a transfer', seconds: Lab::Scenario::PLANNED_SECONDS, every: 0.2) do
      gate_sql(writer, "SHOW STATUS LIKE 'wsrep_local_state_comment'").include?('Donor')
    end
    writer.cut
    began = Lab::Shell.now
    Lab::Shell.wait_until('a write', seconds: Lab::Scenario::PLANNED_SECONDS, every: 0.5) do
      try_through_proxy('INSERT INTO users (id) VALUES (0)').ok?
    end
    note format('writes go on after %.0f s', Lab::Shell.now - began)
    await_status(/the cluster runs on db\d\S*, db\d/)
    writer.boot
    await_status(*Lab::Scenario::SETTLED)
    values = asked_of_all('SELECT MAX(at) FROM app.visits')
    expect values.values.uniq.one?, "healthy, and the members have #{values}"
  end
end
