# frozen_string_literal: true

require_relative '../support/staged_cluster'

RSpec.describe 'accounts and replicas in the status' do
  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  let!(:cluster) { StagedCluster.new(@daemon) }

  def see_sums(numbers, seqnos, routines)
    cluster.see(numbers, gauges: { sums_from: seqnos.min, sums_to: seqnos.max, sum_of_db: '1', sum_of_proc: routines })
  end

  def texts
    cluster.entries.map { |one| one['text'] }
  end

  def rebuild(number, from: nil)
    cluster.members.preview('rebuild_requests', member: cluster.name(number), from: from && cluster.name(from)).body
  end

  it 'compares only checksums that held at the same seqno' do
    see_sums([1, 2], 20..30, '7')
    see_sums(3, 5..19, '8')
    expect(texts).to eq([])
    see_sums(3, 5..20, '8')
    expect(texts).to match([/differ in mysql\.proc: db1\S*, db2\S* \| db3\S*\z/])
    see_sums(3, 5..20, '7')
    expect(texts).to eq([])
  end

  it 'names a damaged table, and leaves out a member whose watcher has no checksums' do
    see_sums(1, 1..1, 'damaged')
    see_sums(2, 1..1, '7')
    expect(texts).to match([/: db1\S* \(damaged\) \| db2\S*\z/])
  end

  it 'rebuilds no member from one that has lost its accounts' do
    cluster.replay('accounts_lost', on: [1, 3])
    expect([rebuild(1), rebuild(1, from: 3), rebuild(2)]).to all(include('must not be the donor'))
    expect(rebuild(1, from: 2)).to include('gets all data from')
  end

  it 'asks for agent runs until the members avoid a donor without accounts' do
    runs = -> { cluster.members.overview['members'].map { |one| one['run'] } }
    [1, 2].each { |number| cluster.member(number).synced(accounts_lost: false) } # db3 has not checked its accounts
    cluster.see(1, accounts_lost: true)
    expect(runs.call).to match([/lost its accounts/, nil, nil])
    cluster.member(1).synced(accounts_lost: true, avoided_donors: [cluster.name(1)])
    expect(runs.call).to match([nil, /donors change/, nil])
    cluster.member(2).synced(accounts_lost: false, avoided_donors: [cluster.name(1)])
    expect(runs.call).to all(be_nil)
  end

  it 'warns before the rebuild of a replica' do
    cluster.see(3, replica: true)
    expect([2, 3].map { |number| rebuild(number).include?('is a replica') }).to eq([false, true])
  end

  it 'names a replica that could not resume, until it runs' do
    cluster.see(3, work: { 'replica-failed' => {} })
    expect(texts).to match([/could not resume/])
    cluster.see(3, replica: true, work: { 'replica-failed' => {} })
    expect(texts).to eq([])
  end
end
