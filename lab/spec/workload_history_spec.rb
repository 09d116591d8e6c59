# frozen_string_literal: true

require_relative 'spec_helper'
require 'lab/clients/workload_history'

RSpec.describe Lab::WorkloadHistory do
  subject(:history) { described_class.new }

  # Moves 5 from account 1 to account 2.
  def record(outcome, member: 'db1', **effects)
    transaction = history.begin_on(member)
    { amounts: { 1 => -5, 2 => 5 }, **effects }.each { |name, value| transaction[name] = value }
    history.finish(transaction, outcome)
  end

  def contents(ids, **parts)
    described_class::Contents.new(transactions: ids, balances: { 1 => -5 * ids.length, 2 => 5 * ids.length },
                                  batches: {}, orders: [], columns: [], checksums: {}, **parts)
  end

  def complaints(ids, **parts)
    history.complaints('db1' => contents(ids, **parts))
  end

  it 'accepts a transaction with an unknown outcome as committed or not' do
    %i[acknowledged rolled_back unknown].each { |outcome| record(outcome) }
    expect([complaints([1]), complaints([1, 3])]).to eq([[], []])
  end

  it 'finds an acknowledged transaction that is missing' do
    record(:acknowledged)
    expect(complaints([])).to eq(['db1 lacks acknowledged transactions: 1, the first is 1'])
  end

  it 'finds a transaction that was rolled back' do
    record(:rolled_back)
    expect(complaints([1])).to eq(['db1 has transactions that were rolled back: 1, the first is 1'])
  end

  it 'finds a part of a transaction' do
    record(:unknown, inserts: 10)
    expect(complaints([1], batches: { 1 => 9 })).to match([/has the batches/])
    expect(complaints([], balances: { 1 => -5, 2 => 0 })).to match([/has the balances/])
  end

  it 'finds a batch that was deleted' do
    record(:acknowledged, inserts: 10)
    record(:acknowledged, deletes: 1)
    expect([complaints([1, 2]), complaints([1, 2], batches: { 1 => 10 })]).to match([[], [/has the batches/]])
  end

  it 'finds a lost part of an order, and one that a cascade has left' do
    %i[order completion].each { |step| record(:acknowledged, step: step) }
    rows = ['audit 1', 'logins 2', 'order_lines 2', 'orders 1', 'pages 2']
    expect([complaints([1, 2], orders: rows), complaints([1, 2], orders: rows.first(4))]).to match([[], [/pages 2/]])
    record(:acknowledged, step: :order)
    expect(complaints([1, 2, 3], orders: ['audit 1', 'audit 3', 'order_lines 2', 'orders 3']))
      .to eq(['db1 has surplus rows of orders: 1, the first is order_lines 2'])
  end

  it 'finds an acknowledged column that is missing' do
    history.column_added('added')
    expect(complaints([])).to match([/lacks acknowledged columns/])
  end

  it 'lets the side that was given up lose its writes, but only on all members' do
    history.give_up('db3')
    record(:acknowledged, member: 'db3')
    history.trust('db3')
    record(:acknowledged, member: 'db3')
    expect([complaints([2]), complaints([])]).to match([[], [/lacks acknowledged transactions: 1, the first is 2/]])
    expect(history.complaints('db1' => contents([2]), 'db3' => contents([1, 2])))
      .to eq(['the members differ in: transactions, balances'])
  end
end
