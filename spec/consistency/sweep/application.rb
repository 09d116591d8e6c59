# frozen_string_literal: true

module Sweep
  # Writes through the writer, and remembers what was acknowledged.
  class Application
    PACE = 0.1

    # Whether it fills the column `c`
    attr_writer :has_column
    # In seconds: the longest time without an acknowledged write in which a member was Synced
    attr_reader :longest_gap

    def initialize(cluster)
      @cluster = cluster
      @acknowledged = []
      @longest_gap = 0
      @thread = Thread.new { run }
    end

    def stop
      @stopping = true
      @thread.join
    end

    # The acknowledged values that none of these members has
    def missing_on(members)
      @acknowledged.group_by(&:first).flat_map do |query, pairs|
        pairs.map(&:last) - members.flat_map { |member| values_on(member, query) }
      end
    end

    private

    def values_on(member, query)
      member.sql("SET wsrep_sync_wait = 15; #{query}", 'shop').split.map(&:to_i)
    rescue RuntimeError => e
      e.message.match?(/ERROR 1054|ERROR 1146/) ? [] : raise
    end

    def run
      served = Time.now
      (10_001..).each do |number|
        break if @stopping

        served = Time.now if write(number) || @cluster.synced.empty?
        @longest_gap = [@longest_gap, Time.now - served].max
        sleep PACE
      end
      @session&.close
    end

    def write(number)
      follow_writer or return
      commit("INSERT INTO ledger VALUES (#{number})", 'SELECT id FROM ledger', number)
      commit("INSERT INTO t (id, n) VALUES (#{number}, 0)", 'SELECT id FROM t', number)
      commit("UPDATE t SET n = #{number} WHERE id = #{number - 10_000}", 'SELECT n FROM t', number) if number < 11_000
      commit("UPDATE t SET c = #{number} WHERE id = #{number}", 'SELECT c FROM t', number) if @has_column
      true
    rescue PuppetX::Galera::Session::Failed
      @session&.close
      @session = nil
      @acknowledged.any? { |_, value| value == number }
    end

    def commit(statement, query, value)
      @session.query(statement)
      @acknowledged << [query, value]
    end

    def follow_writer
      writer = @cluster.writer or return
      return @session if @session && @member == writer

      @session&.close
      @member = writer
      @session = PuppetX::Galera::Session.new(PuppetX::Galera::Server.new(command: writer), timeout: 20)
      @session.query('USE shop')
    end
  end
end
