# frozen_string_literal: true

require_relative '../support/staged_cluster'

RSpec.describe 'a change of wsrep_sst_method' do
  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  let!(:cluster) { StagedCluster.new(@daemon) }

  def report(number, running, coming)
    cluster.member(number).synced(seqno: 42, sst_methods: { running: running, next: coming })
  end

  def turn
    cluster.member(1).decisions['turn']
  end

  it 'gives no turn until all donors have the method and its account' do
    [1, 2].each { |number| report(number, 'rsync', 'mariabackup') }
    cluster.member(2).report_sst_account('a')
    cluster.member(1).want_turn
    expect(turn).to be_nil
    expect(cluster.entries).to match([include('code' => 'stop_delayed', 'text' => /until db3\S* can send/)])
    report(3, 'rsync', 'mariabackup')
    expect { cluster.member(3).report_sst_account('a') }.to change { turn }.from(nil).to(1)
  end

  it 'does not delay a member that already runs with another method than the rest' do
    report(1, 'mariabackup', 'mariabackup')
    [2, 3].each { |number| report(number, 'rsync', 'rsync') }
    cluster.member(1).want_turn
    expect(turn).to eq(1)
  end
end
