# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/comparison/comparison'

# tools/test-comparison tests the whole comparison on real servers.
RSpec.describe PuppetX::Galera::Comparison::Tally do
  subject(:tally) { described_class.new }

  key = '73.74' # `s`.`t`
  changed = PuppetX::Galera::Comparison::Scan::CHANGED
  skipped = PuppetX::Galera::Comparison::Scan::SKIPPED

  def table(sum, engine: 'InnoDB', definition: 'd')
    { 'engine' => engine, 'definition' => definition, 'rows' => 5, 'sum' => sum.to_s }
  end

  # The table's result on db1, db2 and so on, and others that all members have
  define_method(:round) do |*results, others: {}|
    tally.add(results.each.with_index(1).to_h { |one, number| ["db#{number}", others.merge(key => one).compact] })
  end

  it 'needs one round for equal tables, and does not count schemas' do
    round table(1), table(1), others: { '73' => { 'definition' => 'd' } }
    expect(tally).to be_finished
    expect(tally.to_h).to eq('tables' => 1, 'differences' => [], 'unchecked' => [])
  end

  it 'reports a difference only when the next round has it, too, and names the minority first' do
    round table(1), table(1), table(2)
    expect(tally.pending).to eq([key])
    round table(3), table(3), table(4)
    expect(tally.to_h['differences']).to eq(['`s`.`t` has other rows on db3 (count 5) than on db1, db2 (count 5)'])
  end

  it 'gives the sides of each difference' do
    2.times { round table(1), table(2), table(2) }
    expect(tally.differences).to match(key => include('sides' => [%w[db1], %w[db2 db3]]))
  end

  it 'forgets a difference that DDL may have caused' do
    round table(1), table(2)
    round changed, table(2)
    round table(1), nil
    round table(1), table(2, definition: 'e')
    round table(1), table(1)
    expect(tally.to_h).to eq('tables' => 1, 'differences' => [], 'unchecked' => [])
  end

  it 'keeps a suspicion through a round that did not reach the table' do
    [table(2), skipped, table(2)].each { |second| round table(1), second }
    expect(tally.to_h['differences'].size).to eq(1)
  end

  it 'does not call a table without snapshots different while it is written' do
    (1..).find { |sum| round(table(sum, engine: 'Aria'), table(-sum, engine: 'Aria')) && tally.finished? }
    expect(tally.to_h).to eq('tables' => 0, 'differences' => [],
                             'unchecked' => ['`s`.`t` kept changing during the comparison'])
  end

  it 'does not call a table equal that no member can read' do
    2.times { round({ 'error' => 1814 }, { 'error' => 1814 }) }
    expect(tally.to_h).to include('tables' => 0, 'unchecked' => [/cannot be read on db1 \(error 1814\), db2/])
  end

  it 'reads a table that DDL has hit last, and ignores one that was dropped' do
    round changed, changed, others: { '73.75' => skipped }
    expect(tally.pending).to eq(['73.75', key])
    round nil, nil
    expect(tally).to be_finished
    expect(tally.to_h).to include('tables' => 0, 'unchecked' => [])
  end
end
