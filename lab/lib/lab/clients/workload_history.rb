# frozen_string_literal: true

require_relative 'workload_orders'

module Lab
  # What the workload's clients did and were answered, and whether the members' tables agree with it. Every transaction
  # inserts its id, so the ids on a member determine the rest of its rows, also where the outcome was unknown.
  class WorkloadHistory
    # `amounts`: changes of balances by account. `inserts`: the number of rows of its batch. `deletes`: another's batch.
    # `outcome`: :acknowledged, :rolled_back or :unknown. `step`: :order or :completion, of WorkloadOrders.
    Transaction = Struct.new(:id, :member, :amounts, :inserts, :deletes, :outcome, :step)
    # Of one member. `balances` by account, `batches` as numbers of rows, `checksums` by table.
    Contents = Struct.new(:transactions, :balances, :batches, :orders, :columns, :checksums, keyword_init: true)

    # Seconds without an acknowledged transaction, since `start_timing`.
    attr_reader :longest_gap
    attr_reader :acknowledged_at

    def initialize
      @lock = Mutex.new
      @transactions = {}
      @columns = []
      @given_up = []
      @displaced = []
      start_timing
    end

    def start_timing
      @longest_gap = 0
      @acknowledged_at = Shell.now
    end

    def begin_on(member)
      @lock.synchronize do
        id = @transactions.length + 1
        @transactions[id] = Transaction.new(id, member, {})
      end
    end

    def finish(transaction, outcome)
      @lock.synchronize do
        if outcome == :acknowledged && @given_up.include?(transaction.member)
          @displaced << transaction.id
          outcome = :unknown
        end
        transaction.outcome = outcome
        next unless outcome == :acknowledged

        @longest_gap = [@longest_gap, Shell.now - @acknowledged_at].max
        @acknowledged_at = Shell.now
      end
    end

    # What this member acknowledges until `trust` may end up in a kept copy: its side of a split will be given up.
    def give_up(member)
      @given_up << member
    end

    def trust(member)
      @given_up.delete(member)
    end

    # The ids of all transactions that were acknowledged, also by a member that was given up.
    def promised
      ids(:acknowledged) + @displaced
    end

    # These were found in a kept copy, so the members need not have them.
    def kept_aside(ids)
      @displaced -= ids
      @transactions.values_at(*ids).each { |transaction| transaction.outcome = :unknown }
    end

    def column_added(name)
      @columns << name
    end

    def count(outcome)
      ids(outcome).length
    end

    def completed_orders
      @transactions.values_at(*ids(:acknowledged)).count { |one| one.step == :completion }
    end

    # `members`: Contents by name.
    def complaints(members)
      own = members.flat_map { |name, contents| faults(contents).map { |text| "#{name} #{text}" } }
      unequal = Contents.members.select { |part| members.values.map(&part).uniq.length > 1 }
      unequal.empty? ? own : [*own, "the members differ in: #{unequal.join(', ')}"]
    end

    private

    def ids(outcome)
      @lock.synchronize { @transactions.values.select { |one| one.outcome == outcome }.map(&:id) }
    end

    def faults(contents)
      present = contents.transactions
      committed = @transactions.values_at(*present).compact
      orders = WorkloadOrders.rows_after(committed)
      lists = { 'lacks acknowledged transactions' => ids(:acknowledged) - present,
                'has transactions that were rolled back' => present - ids(:acknowledged) - ids(:unknown),
                'lacks rows of orders' => orders - contents.orders,
                'has surplus rows of orders' => contents.orders - orders,
                'lacks acknowledged columns' => @columns - contents.columns }
      lists.reject { |_, list| list.empty? }.map { |text, list| "#{text}: #{list.length}, the first is #{list.min}" } +
        partial_effects(contents, committed)
    end

    def partial_effects(contents, committed)
      balances = contents.balances.to_h { |id, _| [id, committed.sum { |one| one.amounts.fetch(id, 0) }] }
      batches = committed.select(&:inserts).to_h { |one| [one.id, one.inserts] }
      committed.each { |one| batches.delete(one.deletes) }
      { balances: balances, batches: batches }.filter_map do |part, expected|
        "has the #{part} #{contents[part]}, where its transactions give #{expected}" if contents[part] != expected
      end
    end
  end
end
