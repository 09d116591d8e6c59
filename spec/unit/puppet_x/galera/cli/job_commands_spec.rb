# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/cli/job_commands'

RSpec.describe PuppetX::Galera::JobCommands do
  let(:api) { instance_double(PuppetX::Plan::Operator, overviews: [overview({}, {})]) }
  let(:requests) { [] }
  let(:remarks) { { 'restore' => 'it begins' } }
  let(:target) { { 'backup' => 'B1', 'state_uuid' => 'U', 'position' => '40', 'transactions' => 7 } }
  let(:previewed) { overview(*Array.new(2) { job('preview', 'done', result: { 'name' => 'n', 'target' => target }) }) }

  before do
    allow(PuppetX::Plan::Operator).to receive(:at).and_return(api)
    allow(SecureRandom).to receive(:hex).and_return('j1')
    allow($stderr).to receive(:puts)
    allow(api).to receive(:order) do |_, _, request, dry_run:|
      requests << [request['task'], JSON.parse(request['options'])] unless dry_run
      job = { 'members' => %w[db1 db2] }
      { 'by' => 'root', 'answers' => ['a list for people', *remarks[request['task']]],
        'after' => { 'waiting' => [], 'variables' => { 'jobs' => Hash.new(job), 'restore' => { 'job' => job } } } }
    end
  end

  def overview(*changes, health: 'healthy')
    members = changes.each_with_index.map do |change, index|
      { 'certname' => "db#{index + 1}", 'role' => index, 'state' => 'Primary/Synced', 'health' => 'healthy',
        'watched' => true, 'reporting' => true, 'position' => 'U:50' }.merge(change)
    end
    { 'cluster' => 'c1', 'health' => health, 'members' => members }
  end

  def job(task, state, **more)
    { 'jobs' => { task => { 'id' => 'j1', 'state' => state }.merge(more.transform_keys(&:to_s)) } }
  end

  # The orchestrator's answers; the command must not wait for more.
  def news(*overviews)
    expect(api).to receive(:news).exactly(overviews.size).times.and_return(*overviews.map { |one| [1, one] })
  end

  def command(options = {})
    described_class.new('c1', options)
  end

  it 'sends the fraction of a time to the members' do
    news previewed
    command(until: '2026-01-31 9:05:03.25+02').restore
    expect(requests.first.last['target']).to eq('until' => '2026-01-31T09:05:03.250+02:00')
  end

  it 'does not wait for members whose watchers have gone silent' do
    news overview(*[{ 'reporting' => false }] * 2)
    expect { command.backup }.to raise_error(/failed on db1, db2: the member no longer reports/)
  end

  it 'returns the backup of the member that has taken over, and no earlier one' do
    news overview(job('backup', 'done', id: 'j0', result: { 'id' => 'B0' }), {}),
         overview({ 'watched' => false }, job('backup', 'running')),
         overview({ 'watched' => false }, job('backup', 'done', result: { 'id' => 'B1' }))
    expect(command.backup).to include('finished' => true, 'backup' => { 'id' => 'B1' })
  end

  { 'healthy' => [[], []], 'different' => [['t differs'], ['u kept changing']], 'unknown' => [[], ['u kept changing']] }
    .each do |health, (differences, unchecked)|
    it "calls a comparison with #{differences.size} differences and #{unchecked.size} unchecked tables #{health}" do
      found = { 'tables' => 2, 'differences' => differences, 'unchecked' => unchecked, 'more' => 0 }
      news overview(*Array.new(2) { job('compare', 'done', result: found) })
      result = command.compare
      expect(result).to include('health' => health)
      expect(described_class.compare_text(result).lines(chomp: true))
        .to eq(health == 'healthy' ? ['all members have the same rows in 2 tables'] : differences + unchecked)
    end
  end

  it 'does not call members equal if one was left out' do
    remarks['compare'] = 'db3 was not compared'
    found = { 'tables' => 2, 'differences' => [], 'unchecked' => [], 'more' => 0 }
    news overview(*Array.new(2) { job('compare', 'done', result: found) })
    expect(command.compare).to include('health' => 'unknown', 'unchecked' => ['db3 was not compared'])
  end

  it 'names each cause once if all members fail or die' do
    news overview(job('compare', 'failed', error: "no\e[2J"), job('compare', 'running', process: { 'alive' => false }))
    expect { command.compare }.to raise_error(Puppet::Error, /failed on db1: no[^\e]*db2: the job has died/)
  end

  it 'only previews a restore without --yes, and says what is lost' do
    news previewed
    result = command(until_seqno: '40').restore
    expect(requests).to match([['preview', include('target' => { 'until_seqno' => '40' })]])
    expect(result['said']).to match([/B1 and 7 later transactions/, /\ALOST: .*position 50/, 'it begins'])
  end

  it "shows a member's estimate, and leaves it out of the request" do
    estimate = { 'seconds' => 60, 'said' => ['time: about 1 min'] }
    news overview(job('preview', 'done', result: { 'target' => target, 'estimate' => estimate }), {})
    expect(command(yes: true, timeout: '0').restore).to include('estimate' => estimate, 'said' => include(/\Atime: /))
    expect(requests.last.last).not_to include('estimate')
  end

  it 'waits for a preview for as long as a member works on it' do
    stub_const('PuppetX::Galera::ClusterRestore::PREVIEW_SECONDS', 0)
    news overview(job('preview', 'running'), {}), previewed, overview({}, {})
    expect(command.restore).to include('target' => target)
    expect { command.restore }.to raise_error(/No member has begun/)
  end

  it 'restores exactly what the preview has found, and waits until the new data serves' do
    swapped = Array.new(2) { job('restore', 'swapped', kept: '/old') }
    news previewed, overview(job('restore', 'done'), {}), overview(*swapped, health: 'down'), overview(*swapped)
    expect(command(latest: true, yes: true).restore).to include('finished' => true, 'said' => include(%r{db2 .* /old}))
    expect(requests.last).to match(['restore', include('name' => 'n', 'target' => target)])
  end

  it 'says in the end that the restore is over, and that new writes need a backup' do
    news previewed, overview(*Array.new(2) { job('restore', 'swapped', kept: '/old') })
    expect(command(latest: true, yes: true).restore['said'].last).to match(/\ARESTORED: .* after the next backup/)
  end

  it 'fails as soon as one member cannot prepare the data' do
    news previewed, overview(job('restore', 'running'), job('restore', 'failed', error: 'the disk is full'))
    expect { command(yes: true).restore }.to raise_error(Puppet::Error, /db2: the disk is full. The cluster keeps/)
  end

  [{ latest: true, until_seqno: '1' }, { until_seqno: '-1' }, { until: 'yesterday' },
   { cancel: true, until_seqno: '1' }].each do |options|
    it "refuses #{options} before it asks anything" do
      expect { command(options).restore }.to raise_error(ArgumentError, /--until/)
      expect(api).not_to have_received(:order)
    end
  end
end
