# frozen_string_literal: true

require_relative 'workload_orders'

module Lab
  # One connection of the workload. It runs transactions of several statements and records how each one ended.
  # Each write is a query of its own: between two statements of one query, MariaDB can roll back without an error.
  class WorkloadClient
    # Few, so that clients on different members conflict.
    ACCOUNTS = 4
    # About half a megabyte.
    BATCH_ROWS = 2000
    # Seconds between transactions, and within one before its end.
    PAUSE = (0.02..0.2)
    # Shares of all transactions.
    INSERTS = 0.02
    DELETES = 0.03
    ORDERS = 0.2
    ROLLBACKS = 0.1
    # Galera's answer to the loser of a conflict. After any other error of COMMIT the outcome is unknown.
    DEADLOCK = 1213

    def initialize(machine, history, random)
      @name = machine.name
      @sql = Sql.new(machine)
      @history = history
      @random = random
    end

    def run_until(rest)
      until yield
        sleep rest + @random.rand(PAUSE)
        next unless connected?

        transaction = @history.begin_on(@name)
        run(transaction) { execute(transaction).tap { sleep @random.rand(PAUSE) / 4 } }
        complete_order if transaction.step == :order && transaction.outcome == :acknowledged
      end
    ensure
      @sql.close
    end

    private

    def connected?
      @sql.query('USE app')
    rescue Error # the member is down, or not Primary
      false
    end

    def complete_order
      transaction = @history.begin_on(@name)
      transaction.step = :completion
      run(transaction) { WorkloadOrders.completion(transaction.id, @name).each { |one| @sql.query(one) } }
    end

    # The block runs the statements, and returns whether they did what the transaction records.
    def run(transaction)
      outcome = :rolled_back # a session that fails is closed
      @sql.query("BEGIN; INSERT INTO transactions VALUES (#{transaction.id})")
      return @sql.query('ROLLBACK') if !yield || @random.rand < ROLLBACKS

      outcome = :unknown
      @sql.query('COMMIT')
      outcome = :acknowledged
    rescue Error => e
      outcome = :rolled_back if e.cause.is_a?(Mysql2::Error) && e.cause.error_number == DEADLOCK
    ensure
      @history.finish(transaction, outcome)
    end

    def execute(transaction)
      transfer(transaction)
      place_order(transaction) if @random.rand < ORDERS
      share = @random.rand
      insert_batch(transaction) if share < INSERTS
      share > 1 - DELETES ? delete_batch(transaction) : true
    end

    def transfer(transaction)
      amount = @random.rand(1..1000)
      transaction.amounts = (1..ACCOUNTS).to_a.sample(2, random: @random).zip([-amount, amount]).to_h
      transaction.amounts.each do |account, change|
        @sql.query("UPDATE accounts SET balance = balance + #{change} WHERE id = #{account}")
      end
    end

    def place_order(transaction)
      transaction.step = :order
      WorkloadOrders.order(transaction.id, @name).each { |one| @sql.query(one) }
    end

    def insert_batch(transaction)
      transaction.inserts = BATCH_ROWS
      @sql.query("INSERT INTO items SELECT #{transaction.id}, seq, REPEAT(MD5(seq), 7) FROM seq_1_to_#{BATCH_ROWS}")
    end

    def delete_batch(transaction)
      transaction.deletes = @sql.query('SELECT MIN(batch) FROM items').dig(0, 0)&.to_i or return true

      @sql.query("DELETE FROM items WHERE batch = #{transaction.deletes}")
      @sql.query('SELECT ROW_COUNT()').dig(0, 0).to_i == BATCH_ROWS
    end
  end
end
