# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/cli/health'

RSpec.describe PuppetX::Galera::Health do
  let(:now) { Time.at(1_700_000_000) }

  it 'does not know a process that has not run for longer than runs are apart' do
    judge = described_class.new(now: now)
    expect(judge.problems_of_run('db1', now - (30 * 60))).to eq([])
    expect(judge.problems_of_run('db1', now - (41 * 60)))
      .to match([include('health' => 'unknown', 'text' => 'db1 last ran its agent 41 min ago')])
  end

  it 'lets commands wait only for problems that may end by themselves' do
    lasting = [{ 'persistent' => true }, { 'health' => 'maintenance' }]
    expect(described_class.settled?('health' => 'unknown', 'problems' => lasting)).to be(true)
    expect(described_class.settled?('health' => 'unknown', 'problems' => lasting + [{}])).to be(false)
    expect(described_class.settled?('health' => 'blocked', 'problems' => lasting)).to be(false)
  end

  it 'names the worst of several' do
    expect(described_class.worst(%w[healthy down blocked])).to eq('down')
    expect(described_class.worst([])).to eq('unknown')
  end
end
