# frozen_string_literal: true

require_relative 'sql'
require_relative 'workload_client'
require_relative 'workload_history'
require_relative 'workload_orders'

module Lab
  # An application on a cluster: a client on each member runs transactions that conflict with the others'. Afterwards
  # the tables of every member must be what the committed transactions make them.
  class Workload
    PATIENCE = 60
    ALTER_SECONDS = 120
    TABLES = (%w[transactions accounts items archive] + WorkloadOrders::TABLES).map { |name| "app.#{name}" }.freeze
    # The constraint of `archive` is slow to check, so a copy of this small table takes seconds.
    SCHEMA = <<~SQL.freeze
      CREATE OR REPLACE DATABASE app; USE app;
      CREATE TABLE transactions (id BIGINT PRIMARY KEY);
      CREATE TABLE accounts (id INT PRIMARY KEY, balance BIGINT NOT NULL);
      CREATE TABLE items (batch BIGINT, line INT, text VARCHAR(255), PRIMARY KEY (batch, line));
      CREATE TABLE archive (id INT PRIMARY KEY, text CHAR(32), CHECK (LENGTH(SHA2(REPEAT(text, 100000), 512)) > 0));
      INSERT INTO accounts SELECT seq, 0 FROM seq_1_to_#{WorkloadClient::ACCOUNTS};
      INSERT INTO archive SELECT seq, MD5(seq) FROM seq_1_to_100
    SQL
    QUERIES = {
      transactions: 'SELECT id FROM app.transactions',
      balances: 'SELECT id, balance FROM app.accounts',
      batches: 'SELECT batch, COUNT(*) FROM app.items GROUP BY batch',
      orders: WorkloadOrders::QUERY,
      columns: 'SHOW COLUMNS FROM app.archive'
    }.freeze

    attr_reader :history
    # For an application that moves to other servers
    attr_writer :machines

    # `rest`: further seconds between two transactions of a client
    def initialize(machines, random: Random.new, rest: 0)
      @rest = rest
      @machines = machines
      @random = random
      @history = WorkloadHistory.new
      @alters = []
      session(machines.first) do |sql|
        sql.query(SCHEMA)
        sql.query(WorkloadOrders.schema(sql.query('SELECT @@version').join))
      end
    end

    # The clients run until the block ends. Returns what it returns. May be called again.
    def keep
      over = false
      history.start_timing
      threads = @machines.map do |machine|
        client = WorkloadClient.new(machine, history, Random.new(@random.rand(2**32)))
        Thread.new { client.run_until(@rest) { over } }
      end
      yield
    ensure
      over = true
      [*threads, *@alters].each(&:join)
    end

    # Starts an ALTER TABLE of some seconds, and returns when every member is executing it.
    def start_alter
      column = "added_#{@alters.length}"
      @alters << Thread.new { alter(column) }
      Shell.wait_until('ALTER TABLE to run on all members', seconds: PATIENCE, every: 0.02) do
        @machines.all? { |machine| altering?(machine) }
      end
    end

    def rows
      history.count(:acknowledged)
    end

    def wait_for_rows(count)
      wanted = rows + count
      Shell.wait_until("#{count} transactions to be acknowledged", seconds: PATIENCE) { rows >= wanted }
    end

    def wait_for_orders(count)
      count.times do
        before = history.completed_orders
        Shell.wait_until('an order to be completed', seconds: PATIENCE) { history.completed_orders > before }
      end
    end

    def to_s
      "transactions: #{rows} acknowledged, #{history.count(:rolled_back)} rolled back, " \
        "#{history.count(:unknown)} with an unknown outcome"
    end

    # One sentence for each thing that is wrong on a member, or differs between members.
    def complaints
      history.complaints(@machines.to_h { |machine| [machine.name, contents(machine)] })
    rescue Error => e
      [e.message]
    end

    private

    def alter(column)
      session(@machines.first) do |sql|
        sql.query("ALTER TABLE app.archive ADD COLUMN #{column} INT NOT NULL DEFAULT 0, ALGORITHM = COPY")
      end
      history.column_added(column)
    rescue Error => e
      Shell.say "ALTER TABLE was not acknowledged: #{e.message}"
    end

    # By default the query would wait until the member has finished that statement.
    def altering?(machine)
      query = "SET wsrep_sync_wait = 0; SELECT id FROM information_schema.processlist WHERE info LIKE 'ALTER TABLE%'"
      Status.query(machine, query).to_s != ''
    end

    def contents(machine)
      found = session(machine) do |sql|
        sql.query('SET SESSION wsrep_sync_wait = 15')
        QUERIES.transform_values { |query| sql.query(query) }.merge(checksums: checksums(sql))
      end
      numbers = found.slice(:balances, :batches).transform_values { |rows| rows.to_h { |row| row.map(&:to_i) } }
      WorkloadHistory::Contents.new(transactions: found[:transactions].flatten.map(&:to_i), **numbers,
                                    orders: found[:orders].map { |row| row.join(' ') }.sort,
                                    columns: found[:columns].map(&:first), checksums: found[:checksums])
    end

    # For the same orders, CHECKSUM TABLE differs between MariaDB 10.11 and 11.8.
    def checksums(sql)
      TABLES.to_h do |table|
        values = sql.query("SHOW COLUMNS FROM #{table}").map { |column, *| "QUOTE(`#{column}`)" }
        [table, sql.query("SELECT SUM(CRC32(CONCAT_WS(',', #{values.join(', ')}))) FROM #{table}")]
      end
    end

    def session(machine)
      sql = Sql.new(machine, seconds: ALTER_SECONDS)
      yield sql
    ensure
      sql&.close
    end
  end
end
