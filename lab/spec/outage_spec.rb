# frozen_string_literal: true

require_relative 'spec_helper'
require 'lab/scenario'
require 'lab/outages/outage_sweep'

RSpec.describe Lab::Outage do
  let(:names) { %w[db1 db2 db3] }
  let(:setup) { instance_double(Lab::OutageSetup, names: names, data_names: names, arbitrator: nil) }

  # One whose members go as told: groups of "way name".
  def outage(*groups)
    described_class.new(1, setup, Random.new(1)).tap do |one|
      departures = groups.map do |group|
        group.map { |text| text.split.reverse }.map { |name, way| described_class::Departure.new(name, way.to_sym) }
      end
      one.instance_variable_set(:@groups, departures)
      one.instance_variable_set(:@circumstance, nil)
    end
  end

  {
    'one crashes' => [[['cut db1']], true],
    'two crash at once' => [[['cut db1', 'kill db2']], false],
    'two crash one after the other' => [[['cut db1'], ['cut db2']], false],
    'two are stopped at once' => [[['stop db1', 'shutdown db2']], false],
    'two are stopped one after the other' => [[['stop db1'], ['shutdown db2']], true],
    'one is stopped and one crashes' => [[['stop db1'], ['cut db2']], false],
    'one crashes and one is stopped' => [[['cut db1'], ['stop db2']], true],
    'all are stopped' => [[['stop db1'], ['stop db2'], ['stop db3']], false]
  }.each do |what, (groups, primary)|
    it "knows whether a part of the cluster stays Primary when #{what}" do
      drawn = outage(*groups)
      expect([drawn.primary_after?(groups.length), drawn.restarts.max]).to eq([primary, primary ? 0 : 1])
    end
  end

  it 'knows that a cluster that lost its Primary component does not get it back when more members go' do
    expect(outage(['cut db1', 'cut db2'], ['stop db3']).primary_after?(1)).to be(false)
    expect(outage(['cut db1'], ['stop db2'], ['cut db3'])).to be_full
  end

  it 'sets no limit to bootstraps where a server keeps running' do
    expect(outage(['freeze db1'], ['stop db2']).restarts).to cover(0, 2)
  end
end

RSpec.describe Lab::OutagePlan do
  def plan(seed:, only: 1..30, platforms: {}, **options)
    described_class.new(seed, platforms).outages(only, **options)
  end

  it 'draws the same outages from the same seed, and others from another' do
    expect(plan(seed: 1).map(&:to_s)).to eq(plan(seed: 1).map(&:to_s))
    expect(plan(seed: 1).map(&:to_s)).not_to eq(plan(seed: 2).map(&:to_s))
  end

  it 'draws the same ones when only some are to happen' do
    expect(plan(seed: 1, only: [7, 20]).map(&:to_s)).to eq(plan(seed: 1).values_at(6, 19).map(&:to_s))
  end

  it 'draws every fault, circumstance and setting' do
    drawn = plan(seed: 1, only: 1..200)
    expect(drawn.flat_map(&:departures).map(&:way).uniq).to match_array(Lab::Outage::WAYS.uniq)
    expect(drawn.map(&:orchestrator).uniq).to match_array(Lab::Outage::ORCHESTRATOR.uniq)
    expect(drawn.map(&:circumstance).uniq).to match_array(Lab::Outage::CIRCUMSTANCES.uniq)
    expect(drawn.flat_map { |outage| outage.setup.to_s.split(', ') }.uniq)
      .to match_array(['binary logs', 'arbitrator db3'] + %w[debian11 debian12 debian13 rsync mariabackup])
  end

  it 'draws every circumstance within twenty outages' do
    expect(plan(seed: 7).first(20).map(&:circumstance)).to match_array(Lab::Outage::CIRCUMSTANCES)
  end

  it 'changes nothing but the platform when one is chosen' do
    expect(plan(seed: 1, platforms: { 'all' => 'openvox' }).map(&:to_s))
      .to eq(plan(seed: 1).map { |outage| outage.to_s.sub(/debian\d+/, 'openvox') })
  end

  it 'lets no fault undo a habit, and gives an arbitrator none' do
    habits = plan(seed: 1, only: 1..200).select(&:habit?)
    expect(habits.select { |one| [one.setup.arbitrator, *one.departures.map(&:name)].include?(one.subject) }).to eq([])
  end

  it 'draws each pair once, and every condition and event early' do
    all = Lab::Pair::CONDITIONS.product(Lab::Pair::EVENTS)
    drawn = described_class.new(1).pairs(1..all.size).map { |pair| [pair.condition, pair.event] }
    expect(drawn).to match_array(all)
    expect(drawn.first(all.transpose.map { |list| list.uniq.size }.max).flatten).to include(*all.flatten.uniq)
  end

  it 'draws outages for a cluster of one' do
    expect(plan(seed: 1, members: 1).map { |outage| outage.departures.map(&:name) }.uniq).to eq([['db1']])
  end
end
