# frozen_string_literal: true

require 'spec_helper'
require 'stringio'
require 'puppet_x/galera/cli/start_of_all'

RSpec.describe PuppetX::Galera::StartOfAll do
  let(:out) { StringIO.new }
  let(:api) { instance_double(PuppetX::Plan::Operator, order: { 'answers' => ['db1 is asked'] }) }

  def overview(health, *members)
    { 'cluster' => 'c1', 'health' => health, 'state' => 'born', 'size' => 1, 'problems' => [], 'waits' => [],
      'notices' => [], 'accepted' => [], 'decisions' => [], 'members' => members }
  end

  def member(state, health = 'degraded', **more)
    { 'certname' => 'db1', 'state' => state, 'health' => health, 'watched' => true, 'agent' => 'idle' }
      .merge(more.transform_keys(&:to_s))
  end

  def start(patience: 60)
    described_class.new(api, 'c1', patience: patience, out: out).call
  end

  it 'tells each change once, until all serve' do
    stopped = member('stopped by hand')
    starting = member('starting')
    synced = member('Primary/Synced', 'healthy')
    allow(api).to receive(:news).and_return([1, overview('down', stopped)], [2, overview('down', stopped)],
                                            [3, overview('down', starting)], [4, overview('healthy', synced)])
    expect(start).to include('health' => 'healthy')
    expect(api).to have_received(:order).with('c1', 'starts', true)
    expect(api).to have_received(:news).with('c1', 3, anything)
    expect(out.string).to eq("db1 is asked\ndb1: stopped by hand\ndb1: starting\ndb1: Primary/Synced\n")
  end

  it 'says what an operator has to do for a member that nobody starts' do
    allow(api).to receive(:news).and_return([1, overview('down', member('stopped', run_obstacle: 'enable it'))],
                                            [2, overview('down', member('stopped', run_obstacle: 'run it'))],
                                            [3, overview('healthy')])
    start
    expect(out.string.lines[1..]).to eq(["db1: stopped; enable it\n", "db1: stopped; run it\n"])
  end

  it 'does not wait for a member that was excluded' do
    news = [member('starting', role: 0), member('Primary/Synced', 'healthy', role: 0)].map do |one|
      [1, overview('degraded', one).merge('size' => 2)]
    end
    allow(api).to receive(:news).and_return(*news, [2, overview('healthy')])
    expect(start).to include('health' => 'degraded')
    expect(api).to have_received(:news).twice
  end

  it 'gives up after a while, and says how the cluster is then' do
    allow(api).to receive(:news).and_return([1, overview('blocked')])
    expect(start(patience: -1)).to include('health' => 'blocked')
  end

  it 'says why it cannot be' do
    allow(api).to receive(:order).and_raise(PuppetX::Plan::Operator::UnknownCluster, "there is no 'c1' here")
    expect { start }.to raise_error(Puppet::Error, "there is no 'c1' here")
  end
end
