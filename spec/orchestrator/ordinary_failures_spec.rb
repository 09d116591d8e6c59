# frozen_string_literal: true

require 'puppet'
require_relative '../support/staged_cluster'
require_relative '../../lib/puppet_x/galera/cli/cluster_status'
require_relative '../../lib/puppet_x/galera/cli/nagios_status'

RSpec.describe 'An ordinary failure' do
  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  let!(:cluster) { StagedCluster.new(@daemon).tap { |one| one.replay('healthy') } }

  # Without a restart of the orchestrator, a member would count as silent only after eleven seconds.
  def pair_goes_on(silent: false)
    cluster.restart_orchestrator if silent
    cluster.see([1, 2], cluster_size: 2, details: component(1, 2))
  end

  def component(*numbers)
    members = numbers.map { |number| cluster.name(number) }
    { components: [{ state_uuid: FakeMember::STATE_UUID, from: 30, to: 30, since: 1, members: members }] }
  end

  def starts(numbers, last: StagedCluster::ALL, **details)
    cluster.see(numbers, server: 'starting', sql: 'none', details: component(*last).merge(details))
  end

  def runs
    cluster.members.overview['members'].map { |member| member['run'] }
  end

  def status
    PuppetX::Galera::ClusterStatus.of_overviews([cluster.members.overview])
  end

  def expect_status(health, cause, step, nagios:, alerts:)
    text = PuppetX::Galera::ClusterStatus.table(status, terminal: true)
    expect(text).to match(/\A(\S+ )?cluster_1: #{health},.*\n  now( \(.*\))?: #{step}/)
    expect(text.scan(/^  \[\w+: (\w+)/).flatten).to eq([cause]), text
    expect(text).not_to match(/too low|would be lost/)
    expect(PuppetX::Galera::Cli::NagiosStatus.of(status).exit_code).to eq(nagios)
    expect(cluster.alerts.map { |alert| alert['alertname'] }.uniq).to match_array(alerts)
    text
  end

  it 'is degraded if a member is off, rebooting or cut off from all' do
    pair_goes_on(silent: true)
    text = expect_status('degraded', 'member_down', 'check its power and its network',
                         nagios: 1, alerts: %w[GaleraClusterDegraded GaleraMemberSilent])
    expect(text).to include('the cluster runs on db1.example.com, db2.example.com, and one more failure stops it')
  end

  it 'is unknown if only a watcher is silent' do
    cluster.restart_orchestrator
    cluster.see([1, 2], details: component(1, 2, 3))
    expect_status('unknown', 'member_silent', 'check that the machine runs', nagios: 1, alerts: %w[GaleraMemberSilent])
  end

  it 'is degraded if a server has crashed' do
    pair_goes_on
    cluster.see(3, server: 'failed', sql: 'none')
    text = expect_status('degraded', 'member_down', "run 'puppet agent -t' there",
                         nagios: 1, alerts: %w[GaleraClusterDegraded GaleraAgentRunMissing])
    expect(text).to include('one more failure stops it')
  end

  it 'is degraded if a member is cut off from the others' do
    pair_goes_on
    cut_off = { cluster_status: 'non-Primary', local_state: 'Initialized', cluster_size: 1 }
    cluster.member(3).synced(**cut_off, unreachable: [cluster.name(1), cluster.name(2)])
    cluster.see(3, **cut_off)
    expect_status('degraded', 'member_down', 'check the network', nagios: 1, alerts: %w[GaleraClusterDegraded])
  end

  it 'is critical if a disk is full' do
    cluster.replay('disk_full')
    text = PuppetX::Galera::ClusterStatus.table(status, terminal: true)
    expect(text).to match(/\A\[critical\] cluster_1: degraded,.*\n  now( \(.*\))?: free space there/)
    expect(text.scan(/^  \[(?:critical|warning): (\w+)/).flatten).to eq(['disk_full']), text
  end

  it 'is degraded while a member shuts down' do
    pair_goes_on
    cluster.see(3, server: 'stopping', sql: 'none')
    expect_status('degraded', 'member_starting', 'wait until it has stopped',
                  nagios: 0, alerts: %w[GaleraClusterDegraded])
  end

  it 'is critical if all are off' do
    cluster.members.await { |now| now['problems'].any? { |problem| problem['code'] == 'all_silent' } }
    expect_status('unknown', 'all_silent', 'check their power', nagios: 2, alerts: %w[GaleraNoMemberServing])
  end

  it 'leaves servers stopped while an operator stops the last one' do
    cluster.see([1, 2], server: 'stopped', sql: 'none')
    [%w[running silent], %w[stopping none], %w[stopped none]].each do |server, sql|
      cluster.see(3, server: server, sql: sql)
      expect(runs).to all(be_nil)
    end
    cluster.see(3, server: 'failed', sql: 'none')
    expect(runs).to all(eq('no member is Primary'))
  end

  it 'starts no agent beside servers that Galera is about to restore' do
    starts(StagedCluster::ALL, saved_view: 'restorable')
    expect(runs).to all(be_nil)
  end

  { 'another last component' => { last: [1, 2], saved_view: 'restorable' }, 'no view' => {},
    'an unapplied view' => { saved_view: 'unapplied' } }.each do |fault, details|
    it "starts the agents at once if a server has #{fault}" do
      starts([2, 3], saved_view: 'restorable')
      starts(1, **details)
      expect(runs).to all(eq('no member is Primary'))
    end
  end

  it 'promises no start after a rebuild if the damaged member had the newest data' do
    cluster.member(1).synced(seqno: 50)
    cluster.see_all_stopped
    reports = { 1 => { seqno: -1, recovery_error: 'Page is corrupted' }, 2 => { seqno: 42 }, 3 => { seqno: 42 } }
    %i[stopped held].product(reports.to_a) do |state, (number, fields)|
      cluster.member(number).tap(&:outlook).public_send(state, **fields)
    end
    answer = cluster.members.preview('rebuild_requests', member: cluster.name(1)).body.to_s
    expect(answer).to match(/does not start yet: it waits for newer data.*galera bootstrap cluster_1 db2/)
    expect(answer).not_to include('the cluster starts without')
  end

  it 'S36: gives no grant while a watcher shows a Primary member' do
    StagedCluster::ALL.each { |number| cluster.member(number).stopped(seqno: 42) }
    cluster.members.await { |now| now['waits'].any? { |wait| wait['text'].include?('its watcher shows') } }
    cluster.see(StagedCluster::ALL, server: 'held', sql: 'none')
    cluster.members.await { |now| now['waits'].any? { |wait| wait['text'].include?('to stop and report') } }
  end
end
