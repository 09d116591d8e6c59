# frozen_string_literal: true

require 'spec_helper'
require 'stringio'
require 'puppet_x/galera/cli/planned_work'

RSpec.describe PuppetX::Galera::PlannedWork do
  let(:out) { StringIO.new }
  let(:api) do
    answer = { 'by' => 'root', 'answers' => ['it begins'], 'after' => { 'waiting' => [] } }
    instance_double(PuppetX::Plan::Operator, order: answer, overviews: [overview(member(1), member(2))])
  end

  def overview(*members, health: 'healthy')
    { 'cluster' => 'c1', 'health' => health, 'state' => 'born', 'size' => 2, 'problems' => [], 'waits' => [],
      'notices' => [], 'accepted' => [], 'decisions' => [], 'members' => members }
  end

  def member(number, **changes)
    { 'certname' => "db#{number}", 'role' => number, 'state' => 'Primary/Synced', 'health' => 'healthy',
      'watched' => true, 'agent' => 'idle' }.merge(changes.transform_keys(&:to_s))
  end

  def work(patience: 60)
    described_class.new(api, 'c1', apply: true, patience: patience, out: out)
  end

  # The orchestrator's answers; the work must not wait for more.
  def news(*overviews)
    expect(api).to receive(:news).exactly(overviews.size).times.and_return(*overviews.map { |one| [1, one] })
  end

  it 'names the members that do not serve, and waits until the one in maintenance has stopped' do
    allow(api).to receive(:overviews).and_return([overview(member(1), member(2, unavailable: true))])
    news overview(member(1, planned: 'maintenance')), overview(member(1, state: 'stopping', health: 'maintenance')),
         overview(member(1, state: 'maintenance', health: 'maintenance'))
    expect(work.begin_maintenance('db1', reason: 'disks', ends_at: nil)).to include('finished' => true, 'status' => nil)
    expect(api).to have_received(:order).with('c1', anything, include('unavailable' => ['db2']), dry_run: false)
    expect(out.string).to eq("db1: Primary/Synced\ndb1: stopping\ndb1: maintenance\n")
  end

  it 'ends a maintenance when the member serves and has reported that' do
    news overview(member(1, state: 'starting', health: 'degraded')), overview(member(1, run: 'report')),
         overview(member(1))
    expect(work.end_maintenance('db1')).to include('finished' => true)
  end

  it 'does not wait for a member whose maintenance ends in a stopped cluster' do
    news overview(member(1, state: 'stopped', health: 'stopped', planned: 'stop'))
    expect(work.end_maintenance('db1')).to include('finished' => true)
  end

  it 'says what to do for a member whose agent does not run by itself' do
    members = [member(1, planned: 'stop', run_obstacle: 'it has no watcher'),
               member(2, planned: 'stop', run: 'stop', run_obstacle: 'its agent is disabled')]
    news overview(*members), overview(health: 'stopped')
    work.stop
    expect(out.string.lines).to match([/\Adb1: .*; it has no watcher/, /\Adb2: .*; its agent is disabled/])
  end

  it 'prints no control characters of a member' do
    news overview(member(1, state: "x\e[2J\ny"), health: 'stopped')
    work.stop
    expect(out.string).to eq("db1: x?[2J?y\n")
  end

  it 'gives up in time, with the status' do
    allow(api).to receive(:news).and_return([1, overview(member(1), health: 'degraded')])
    result = work(patience: 0.001).stop
    expect(api).to have_received(:news).with('c1', nil, be <= 1)
    expect(result).to include('done' => true, 'finished' => false, 'status' => include('health' => 'degraded'))
    expect(described_class.text(result)).to match(/\Ait begins\ndone, by root\nnot finished.*\nc1: degraded/)
  end

  it 'says that the work goes on if the orchestrator stops answering' do
    allow(api).to receive(:news).and_raise(PuppetX::Plan::Operator::Failed, 'Connection refused')
    expect { work.stop }.to raise_error(Puppet::Error, /\AConnection refused; the request was accepted/)
  end

  describe 'a rolling restart' do
    let(:both) { overview(member(1, planned: 'restart'), member(2, planned: 'restart')) }

    before { allow(api).to receive(:overviews).and_return([both]) }

    it 'is followed member by member' do
      news both, overview(member(1), member(2, planned: 'restart')), overview(member(1), member(2))
      expect(work.restart('restart', nil)).to include('finished' => true)
      expect(out.string.lines.grep(/restart/)).to eq(["restart of db1, then db2\n", "restart of db2\n"])
    end

    it 'is not finished if a member fails' do
      news overview(member(1, planned: 'restart', state: 'failed'), member(2, planned: 'restart'))
      expect(work.restart('restart', nil)).to include('finished' => false)
    end

    it 'is not finished if somebody cancels it' do
      news overview(member(1), member(2))
      expect(work.restart('restart', nil)).to include('finished' => false)
    end

    context 'when it ends while the last member is down' do
      let(:last) { overview(member(1), member(2, planned: 'restart')) }
      let(:down) { overview(member(1), member(2, state: 'starting', health: 'degraded')) }

      it 'is finished when that member is back' do
        news last, down, down, overview(member(1), member(2))
        expect(work.restart('restart', nil)).to include('finished' => true)
      end

      it 'is not finished if that member fails' do
        news last, down, overview(member(1), member(2, state: 'failed', health: 'degraded'))
        expect(work.restart('restart', nil)).to include('finished' => false)
      end

      it 'is not finished if the cluster is being stopped' do
        news last, overview(member(1), member(2, planned: 'stop', state: 'stopped', health: 'stopped'))
        expect(work.restart('restart', nil)).to include('finished' => false)
      end

      { 'was excluded' => { role: nil, state: 'stopped' }, 'is Synced, with another problem' => {} }.each do |text, row|
        it "does not wait for a member that #{text}" do
          news last, overview(member(1), member(2, health: 'degraded', **row))
          expect(work.restart('restart', nil)).to include('finished' => true)
        end
      end
    end
  end
end
