# frozen_string_literal: true

require_relative '../support/formed_cluster'

RSpec.describe 'the time line of a galera::cluster' do
  before(:all) do
    @cluster = FormedCluster.new
    @cluster.members.each_key { |name| @cluster.see(name) }
  end

  after(:all) { @cluster.stop }

  def events
    timeline = JSON.parse(@cluster.get('/plan/v1/clusters/cluster_1/timeline'))
    timeline['events'].map { |one| one.values_at('member', 'text') }
  end

  # The daemon looks a moment after it has heard something.
  def await(*event)
    Timeout.timeout(20) { Thread.pass until events.include?(event) }
  end

  it 'tells that a server fails and comes back, also when the orchestrator is restarted between' do
    await(nil, 'The cluster is healthy')
    expect(events).to include(['db3.example.com', 'has joined'], ['db3.example.com', 'is Primary/Synced'])

    @cluster.see('db3.example.com', server: 'failed', cluster_status: nil, local_state: nil, sql: 'none')
    await('db3.example.com', 'has a database server that failed') # it may also have been degraded while it formed
    Timeout.timeout(20) { Thread.pass until events.assoc(nil) == [nil, 'The cluster is degraded'] }
    before = events

    @cluster.daemon.halt
    @cluster.daemon.start
    expect(events).to eq(before)
    @cluster.members.each_key { |name| @cluster.see(name) }
    await(nil, 'The cluster is healthy')
    Timeout.timeout(20) { Thread.pass until events.size > before.size + 1 }
    expect(events - before).to be_empty
    expect(events.first(2)).to match_array([[nil, 'The cluster is healthy'], ['db3.example.com', 'is Primary/Synced']])
  end
end
