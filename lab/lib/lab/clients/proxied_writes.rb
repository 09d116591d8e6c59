# frozen_string_literal: true

require 'mysql2'

module Lab
  # Clients that insert rows through a proxy, with their driver's defaults. Each keeps its connection until it fails.
  class ProxiedWrites
    CLIENTS = 4
    PAUSE = 0.05
    # A shorter time between two acknowledgements is no downtime.
    ORDINARY_GAP = 0.25
    PATIENCE = 900
    SETUP = <<~SQL
      CREATE DATABASE downtime;
      CREATE TABLE downtime.writes (id BIGINT PRIMARY KEY);
      CREATE TABLE downtime.batches (id BIGINT AUTO_INCREMENT PRIMARY KEY);
      GRANT ALL ON downtime.* TO downtime IDENTIFIED BY 'downtime'
    SQL

    # The sum of the gaps between these moments, from `since` on
    def self.downtime(moments, since)
      gaps = [since, *moments.select { |at| at > since }.sort].each_cons(2).map { |from, to| to - from }
      gaps.select { |gap| gap > ORDINARY_GAP }.sum.to_f
    end

    def initialize(address)
      @address = address
      @acknowledged = []
    end

    # The block causes an outage, waits for its end, and returns the moment from which it counts.
    def downtime
      threads = Array.new(CLIENTS) { Thread.new { write until @stopped } }
      await_rows
      since = yield
      await_rows
      self.class.downtime(@acknowledged.map(&:last), since)
    ensure
      @stopped = true
      threads.each { |thread| thread.join(1) || thread.kill }
    end

    # The name of the machine to which the proxy sends new connections
    def writer
      session { |client| client.query('SELECT @@hostname AS name').first.fetch('name') }
    end

    # The other members are still applying this transaction when it is acknowledged.
    def commit_batch
      session { |client| client.query('INSERT INTO batches SELECT NULL FROM seq_1_to_50000') }
    end

    def lost_on(machine)
      ids = machine.run('mariadb', '-Ne', 'SET wsrep_sync_wait = 1; SELECT id FROM downtime.writes').split
      @acknowledged.map(&:first) - ids.map(&:to_i)
    end

    private

    def await_rows
      wanted = @acknowledged.size + 200
      Shell.wait_until('writes through the proxy', seconds: PATIENCE) { @acknowledged.size >= wanted }
    rescue Error => e
      raise Error, "#{e.message}; the last error was: #{@last_error}"
    end

    def write
      session do |client|
        until @stopped
          client.query("INSERT INTO writes VALUES (#{id = rand(2**62)})")
          @acknowledged << [id, Shell.now]
          sleep PAUSE
        end
      end
    rescue Mysql2::Error => e
      @last_error = e.message
      sleep PAUSE
    end

    def session
      client = NetworkCard.new(Settings::SERVER).enter do
        Mysql2::Client.new(host: @address, username: 'downtime', password: 'downtime', database: 'downtime')
      end
      yield client
    ensure
      client&.close
    end
  end
end
