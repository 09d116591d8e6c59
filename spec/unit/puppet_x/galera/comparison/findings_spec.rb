# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/comparison/comparison'
require 'puppet_x/galera/comparison/findings'

RSpec.describe PuppetX::Galera::Comparison::Findings do
  let(:directory) { Dir.mktmpdir }
  let(:file) { PuppetX::Galera::Background::StatusFile.new('findings', directory: directory) }

  after { FileUtils.remove_entry(directory) }

  def table(sum, engine = 'InnoDB')
    { 'engine' => engine, 'definition' => 'd', 'rows' => 5, 'sum' => sum }
  end

  # What db1 has recorded after a comparison with these results of db1, db2 and so on
  def compare(*results, keys: ['73.74'])
    tally = PuppetX::Galera::Comparison::Tally.new
    round = results.each.with_index(1).to_h { |one, number| ["db#{number}", keys.to_h { |key| [key, one] }.compact] }
    tally.add(round) until tally.finished?
    described_class.new(directory: directory).record(tally.findings_of('db1'), tally.pending)
    file.read.fetch('tables', [])
  end

  it 'blames the minority, and without a majority all sides' do
    expect(compare(table(1), table(1), table(2))).to eq([])
    expect(compare(table(2), table(1), table(1))).to match([include('rivals' => [], 'text' => /other rows on db1/)])
    expect(compare(table(1), nil, nil)).to match([include('rivals' => [], 'text' => /missing on db2, db3/)])
    expect(compare(table(1), table(2))).to match([include('rivals' => ['db2'])])
  end

  it 'blames the members that cannot read a table, even if they are the majority' do
    damaged = { 'error' => 1877 }
    expect(compare(table(1), damaged, damaged)).to eq([])
    expect(compare(damaged, damaged, table(1))).to match([include('everywhere' => false)])
  end

  it 'marks rows that Galera does not replicate' do
    expect(compare(table(1, 'MyISAM'), table(2, 'MyISAM'))).to match([include('replicated' => false)])
  end

  it 'keeps a finding until a comparison decides that table' do
    compare(table(1), table(2))
    expect(compare(PuppetX::Galera::Comparison::Scan::CHANGED, table(1)).size).to eq(1)
    expect(compare(table(1), table(1))).to eq([])
  end

  it 'keeps the findings that a comparison among mixed releases does not check' do
    compare({ 'definition' => 'a' }, { 'definition' => 'b' }, keys: %w[73.74 view:73.76])
    described_class.new(directory: directory).record([], [], outline_only: true)
    expect(file.read['tables']).to match([include('text' => /\Aview `s`.`v` has another definition/)])
  end

  it 'stays small enough for the watcher' do
    compare(table(1), table(2), keys: Array.new(500) { |number| "73.#{number.to_s.unpack1('H*')}" })
    expect(File.size("#{directory}/findings.json")).to be_between(1000, 16_384)
  end
end
