# frozen_string_literal: true

require_relative '../support/staged_cluster'

RSpec.describe 'members with different releases in the status and in previews' do
  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  let!(:cluster) { StagedCluster.new(@daemon) }

  def report(*releases)
    releases.each.with_index(1) { |release, number| cluster.member(number).synced(seqno: 42, release: release) }
    cluster.see(StagedCluster::ALL)
  end

  def warns?(input, value)
    answer = cluster.members.preview("#{input}_requests", value)
    raise answer.body unless answer.code == '200'

    answer.body.include?('may need an upgrade to join again')
  end

  def warnings
    { maintenance: [1, 3].map { |number| warns?('maintenance', member: cluster.name(number), reason: 'disk') },
      restart: warns?('restart', task: 'restart'), stop: warns?('stop', true) }
  end

  it 'warns before the last member with the oldest patch release stops' do
    report('11.8.10', '11.8.10', '11.8.9')
    expect(warnings).to eq(maintenance: [false, true], restart: true, stop: true)
  end

  it 'warns only before a stop of all while two members have that release' do
    report('11.8.10', '10.11.19', '10.11.19')
    expect(warnings).to eq(maintenance: [false, false], restart: false, stop: true)
  end

  it 'does not warn with one release' do
    report('11.8.10', '11.8.10', '11.8.10')
    expect(warnings).to eq(maintenance: [false, false], restart: false, stop: false)
  end

  it 'advises an upgrade of a member that Galera has refused, until it starts again' do
    report('11.8.10', '11.8.10', '11.8.9')
    cluster.member(3).synced(running: false, held: true, cluster_status: nil, local_state: nil, protocol_refused: true)
    advice = %w[held starting].map do |server|
      cluster.see(3, server: server, sql: 'none')
      cluster.members.overview['problems'].first.values_at('code', 'next')
    end
    expect(advice).to match([['start_failing', /\Aupgrade MariaDB and Galera there/], ['member_starting', /\Await/]])
  end
end
