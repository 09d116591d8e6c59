# frozen_string_literal: true

require 'puppet'
require_relative '../../lib/puppet_x/galera/cli/cluster_status'
require_relative '../support/staged_cluster'

RSpec.describe 'a replica in the status' do
  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  let(:cluster) { StagedCluster.new(@daemon) }

  def table
    PuppetX::Galera::ClusterStatus.then { |status| status.table(status.of_overviews([cluster.members.overview])) }
  end

  it 'is shown with its lag until it leaves' do
    cluster.see_replica(state: 'following', lag: 7, ready: true, name: 'another')
    expect(table).to start_with('cluster_1: healthy').and end_with('replica db4: following, lag 7 s')
    expect(@daemon.call('GET', '/metrics', @daemon.own).body)
      .to include(%(_replica_lag_seconds{cluster="cluster_1",replica="db4"} 7\n))
    cluster.see_replica
    expect(table).not_to include('db4')
  end

  it 'is still missed after a restart of the orchestrator, until an operator forgets it' do
    restart = -> { @daemon.tap(&:halt).start }
    cluster.see_replica(state: 'following', lag: 7, ready: true)
    restart.call
    expect(cluster.members.overview['replicas']).to match([include('name' => 'db4', 'ready' => false)])
    route = "#{ReusableDaemon::CLUSTER}/replicas/db4/forget"
    expect(@daemon.call('POST', route, @daemon.identity_of('db4'), '{}').code).to eq('403')
    @daemon.post(route, {})
    restart.call
    expect(table).not_to include('db4')
  end

  it "is a finding if the members' backup lacks `replicas`" do
    cluster.see_replica(state: 'following', lag: 7, ready: true)
    cluster.see_backup(archive: { replicas: false })
    expect(table).to include("set 'replicas => true'")
  end

  it 'needs its own admission as a replica of this cluster, and plain values' do
    others = [%w[db5 cluster_1/replicas], %w[db4 cluster_1], %w[db4 cluster_2/replicas]]
    admissions = [nil, *others.map { |certname, title| @daemon.admission(certname, title, 'Galera::Replica') }]
    expect(admissions.map { |one| cluster.see_replica(admission: one, state: 'following').code }).to all(eq('403'))
    odd = [{ state: [] }, { __ptype: 'Default' }, { state: 'x' * 300 }]
    expect(odd.map { |status| cluster.see_replica(**status).code }).to all(eq('400'))
    expect(table).not_to include('db4')
  end
end
