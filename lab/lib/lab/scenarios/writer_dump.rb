# frozen_string_literal: true

# A dump of all databases includes the table in which the watchers keep their writer.
module Lab
  # The steps of dump-with-writer-table.
  class Scenario
    private

    # Watchers take part in the election once a load balancer has asked them.
    def await_one_writer
      Shell.wait_until('one member to be the writer', seconds: 60, every: 1) do
        writers = cluster.members.select { |machine| health_code(machine, '/writer') == '200' }
        writers.first if writers.one?
      end
    end

    # The pause before this line of the dump gives the watchers time to interfere.
    def expect_dump_to_load(machine, dump, pause_before:)
      note "loading the table on #{machine.name}, with a pause before #{pause_before}"
      slowed = dump.sub(/^.*#{pause_before}/) { |line| "DO SLEEP(3);\n#{line}" }
      expect slowed != dump, "the dump has no #{pause_before}"
      load = machine.try('timeout', 30, 'mariadb', 'mysql', input: slowed)
      expect load.ok?, "the load ended with #{load.status}: #{load.err}"
    end

    # The answer to a challenge shows that the watchers use the table again.
    def await_settled_writer
      as_root(member(1), 'UPDATE mysql.galera_writer SET version = version + 1, challenged = 1')
      Shell.wait_until('the writer to answer a challenge', seconds: 60, every: 0.5) do
        cluster.members.all? { |machine| Status.query(machine, 'SELECT challenged FROM mysql.galera_writer') == "0\n" }
      end
      await_one_writer
    end
  end

  Scenario.define 'dump-with-writer-table', "the watchers neither break nor deadlock the load of their table's dump" do
    formed_cluster('galera::watcher::health_port' => 9200)
    self.class.spoilt = true
    writer = await_one_writer
    loader = cluster.members.find { |machine| machine.name != writer.name }
    dump = loader.run('mariadb-dump', '--single-transaction', 'mysql', 'galera_writer')
    ['DISABLE KEYS', 'CREATE TABLE'].each do |line|
      expect_dump_to_load(loader, dump, pause_before: line)
      expect await_settled_writer.name == writer.name, 'the load has moved the writer'
    end

    note "the dump is another cluster's"
    foreign = dump.sub(/\(1,\d+,'[^']*'/, "(1,1000,'stranger'")
    expect foreign != dump, 'the dump has no row of a writer'
    expect_dump_to_load(loader, foreign, pause_before: 'ENABLE KEYS')
    await_settled_writer

    note "a second load outlasts the watchers' pause for the first"
    expect_dump_to_load(loader, dump, pause_before: 'CREATE TABLE')
    expect_dump_to_load(loader, foreign, pause_before: 'ENABLE KEYS')
    await_settled_writer
    expect_whole
  end
end
