# frozen_string_literal: true

require_relative 'spec_helper'
require 'lab/scenario'
require 'lab/scenario_runner'

RSpec.describe Lab::Scenario do
  def run(code, *said)
    lines = said.map { |text| [0.5, "#{text}\n"] }
    Lab::AgentRun::Outcome.new(name: 'db1', code: code, seconds: 1.0, lines: lines)
  end

  def result(members = [], &body)
    outcome(described_class.new('trial', 'one of the specs', body), members)
  end

  def outcome(scenario, members = [])
    allow(Lab::Machine).to receive(:all_existing).and_return(members)
    Dir.mktmpdir do |dir|
      allow(scenario).to receive(:log_dir).and_return(File.join(dir, 'trial'))
      allow(scenario).to receive(:keep_journals)
      scenario.call
    end
  end

  it 'passes when all that is expected is so' do
    one = run(2)
    both = [run(0), run(2)]
    expect(result { [one, both].each { |outcomes| expect_ok(outcomes) } }).to be_nil
  end

  it 'names the run that failed, be it alone or among others' do
    failed = run(6)
    good = run(0)
    expect(result { expect_ok failed }).to match(/agent runs failed: db1 .*6.*changed, with failures/)
    expect(result { expect_ok [good, failed] }).to match(/agent runs failed: db1 .*6/)
  end

  it 'takes no run for good in which a plan failed' do
    broken = run(2, 'Warning: Plan_process[x]: a message was refused: undef has no queues (host.plan:1:2)')
    expect(result { expect_ok broken }).to match(/a plan failed: .*undef has no queues/)
  end

  it 'has the next one begin with a new cluster when it failed' do
    described_class.spoilt = false
    result { expect true, 'never said' }
    expect(described_class.spoilt).to be(false)
    result { expect false, 'said' }
    expect(described_class.spoilt).to be(true)
  end

  it 'goes on with the members that it speaks of, and not where another one has taken a place' do
    described_class.spoilt = false
    found = [%w[db1 db2 db3], %w[db1 db2 db4], %w[db1 db2]].map do |names|
      machines = names.map { |name| instance_double(Lab::Machine, name: name, server_log: '') }
      wanted = nil
      there = instance_double(Lab::Cluster, members: machines, as_chosen?: true)
      result { wanted = (@cluster = there) && as_wanted? }
      wanted
    end
    expect(found).to eq([true, false, false])
  end

  it 'fails for a vote, unless it has provoked that or the vote is older' do
    earlier, later = [2020, 2120].map do |year|
      log = "#{year}-01-09  9:04:43 2 [ERROR] WSREP: Inconsistency detected: Inconsistent by consensus on U:9\n"
      [instance_double(Lab::Machine, name: 'db2', server_log: log)]
    end
    expect([result(later) { nil }, result(later) { provokes_vote }, result(earlier) { nil }])
      .to match([/db2 has lost an inconsistency vote/, nil, nil])
  end

  describe 'a table' do
    def table_result(argument, failing: nil, setup: proc { |seen| run_rows(seen) { seen << :reset } })
      stub_const('Lab::Scenario::REGISTRY', {})
      allow(Lab::Shell).to receive(:say)
      seen = []
      described_class.table('trial', 'one of the specs') do
        setup { instance_exec(seen, &setup) }
        %w[a b c d].each { |name| row(name, 'a row') { |log| expect (log << name).last != failing, 'it is wrong' } }
      end
      [outcome(Lab::ScenarioRunner.find(argument)), seen]
    end

    it 'runs all rows or the named ones, in its own order, with the block before each' do
      expect(table_result('trial')).to eq([nil, %w[a b c d].flat_map { |name| [:reset, name] }])
      expect(table_result('trial/c,a')).to eq([nil, [:reset, 'a', :reset, 'c']])
    end

    it 'ends at a failed row, and names those that are left' do
      expect(table_result('trial', failing: 'b'))
        .to match([/\Arow b: it is wrong\nrows that have not run: c,d\n/, [:reset, 'a', :reset, 'b']])
    end

    it 'fails if its setup does not run the rows' do
      expect(table_result('trial', setup: proc {})).to match([/has not run the rows/, []])
    end

    it 'is not found with a row that it lacks' do
      table_result('trial')
      expect(%w[trial/a,x other/a].map { |argument| Lab::ScenarioRunner.find(argument) }).to eq([nil, nil])
    end
  end

  it 'says so when it is the scenario that is wrong' do
    expect(result { nil.no_such_method }).to match(/the scenario itself is broken.*no_such_method/m)
  end
end
