# frozen_string_literal: true

require 'json'
require 'rbconfig'
require_relative 'client_requests'

module Lab
  # Runs the clients of bench/workloads/pool behind two proxies.
  class PooledClients
    SOURCES = File.expand_path('../../../../bench/workloads/pool', __dir__)
    NODE_PREFIX = File.expand_path('../../../../build/deps/node-mysql2', __dir__)
    JARS = %w[HikariCP mariadb-java-client slf4j-api slf4j-nop].map { |name| "/usr/share/java/#{name}.jar" }.freeze
    KINDS = {
      'HikariCP' => %W[java -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp #{JARS.join(':')} Hikari.java],
      'SQLAlchemy' => %w[/usr/bin/python3 sqlalchemy_pool.py],
      'ActiveRecord' => [RbConfig.ruby, 'ruby_clients.rb', 'active_record'],
      'node mysql2' => ['env', "NODE_PATH=#{NODE_PREFIX}/node_modules", 'node', 'node_pool.js'],
      'no pool' => [RbConfig.ruby, 'ruby_clients.rb', 'no_pool'],
      'no pause' => [RbConfig.ruby, 'ruby_clients.rb', 'no_pause']
    }.freeze
    SCHEMA = <<~SQL
      CREATE OR REPLACE DATABASE pool; USE pool;
      CREATE TABLE accounts (id INT PRIMARY KEY, orders INT NOT NULL);
      CREATE TABLE orders (id BIGINT PRIMARY KEY AUTO_INCREMENT, account INT NOT NULL);
      INSERT INTO accounts SELECT seq, 0 FROM seq_1_to_10;
      CREATE OR REPLACE USER pooled; GRANT ALL ON pool.* TO pooled
    SQL
    REQUESTS = 60

    # How many transactions were acknowledged in all periods
    attr_reader :committed

    def self.install_all
      unless JARS.all? { |jar| File.exist?(jar) }
        raise Error, 'HikariCP or its driver is not installed; run tools/install-dependencies --bench'
      end

      Shell.run(*%W[npm install --prefix #{NODE_PREFIX} --ignore-scripts --no-audit --no-fund mysql2@3])
    end

    # Their errors are written to `log`.
    def initialize(proxies, kinds, log:)
      @proxies = proxies
      @kinds = kinds
      @log = log
      @committed = 0
      @events = Queue.new
    end

    # Runs them until the block ends.
    def keep
      running = @kinds.map { |kind| start(kind) }
      end_period
      yield self
    ensure
      running&.each do |process, reader|
        process.close_write
        reader.join
        process.close
      end
    end

    # Waits until each kind has had some more successes, and returns the ClientRequests since the last call.
    def end_period
      from = Time.now.to_f
      events = []
      Shell.wait_until("all clients to work (see #{@log})", seconds: 120, every: 0.25) do
        events << @events.pop until @events.empty?
        done = events.filter_map { |event| event['kind'] if event['step'] == 'done' && event['at'] > from }.tally
        @kinds.all? { |kind| done.fetch(kind, 0) >= REQUESTS }
      end
      ClientRequests.new(events).tap { |period| @committed += period.commits.size }
    end

    private

    def start(kind)
      command = [*@proxies.first.inside, *KINDS.fetch(kind), *@proxies.map(&:address)]
      process = IO.popen(command, 'r+', err: [@log, 'a'], chdir: SOURCES)
      [process, Thread.new { process.each_line { |line| @events << JSON.parse(line).merge('kind' => kind) } }]
    end
  end
end
