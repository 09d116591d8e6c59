# frozen_string_literal: true

require 'json'

module Lab
  # The clients of bench/workloads/pool, divided among some proxies.
  class PooledClients
    COUNT = 50
    ACCOUNT = 'pooled'
    SOURCE = 'bench/workloads/pool/Clients.java'
    JARS = %w[HikariCP mariadb-java-client slf4j-api slf4j-nop].map { |name| "/usr/share/java/#{name}.jar" }.freeze
    # The clients share the processors with the machines.
    JAVA = %w[java -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1].freeze
    SCHEMA = <<~SQL
      CREATE OR REPLACE DATABASE pool; USE pool;
      CREATE TABLE accounts (id INT PRIMARY KEY, orders INT NOT NULL);
      CREATE TABLE orders (id BIGINT PRIMARY KEY AUTO_INCREMENT, account INT NOT NULL, note TEXT);
      INSERT INTO accounts SELECT seq, 0 FROM seq_1_to_#{COUNT};
      CREATE OR REPLACE USER #{ACCOUNT}; GRANT ALL ON pool.* TO #{ACCOUNT}
    SQL

    # How many transactions were acknowledged in all periods
    attr_reader :committed

    def self.check_installed
      return if JARS.all? { |jar| File.exist?(jar) }

      raise Error, 'HikariCP or its driver is not installed; run tools/install-dependencies --bench'
    end

    # `lifetime`: the seconds after which the pool retires a connection; 0 for no pool.
    # Errors and slow commits are written to `log`.
    def initialize(proxies, lifetime:, log:)
      @proxies = proxies
      @lifetime = lifetime
      @log = log
      @committed = 0
    end

    # Runs them until the block ends.
    def keep
      urls = @proxies.map { |proxy| "jdbc:mariadb://#{proxy.address}:#{Haproxy::PORT}/pool" }
      command = [*@proxies.first.inside, *JAVA, '-cp', JARS.join(':'), File.join(Settings.project_dir, SOURCE),
                 urls.join(','), ACCOUNT, COUNT.to_s, @lifetime.to_s]
      IO.popen(command, 'r+', err: @log) do |process|
        @process = process
        yield
        process.close_write
        read_period
      end
    end

    # The figures since the last call: committed, failures, slow_commits, longest_commit, longest_transaction and
    # first_commits
    def end_period
      @process.puts
      read_period
    end

    private

    def read_period
      line = @process.gets or raise Error, "the clients have ended; see #{@log}"
      JSON.parse(line).tap { |period| @committed += period['committed'] }
    end
  end
end
