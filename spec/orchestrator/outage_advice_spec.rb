# frozen_string_literal: true

require_relative '../support/staged_cluster'

RSpec.describe 'the advice for a cluster that cannot start by itself' do
  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  def wait_after(*reports)
    cluster = StagedCluster.new(@daemon)
    %i[stopped held].product(StagedCluster::ALL).each do |state, number|
      cluster.member(number).tap(&:decisions).public_send(state, **reports[number - 1])
    end
    cluster.see(StagedCluster::ALL, server: 'held', sql: 'none')
    cluster.members.await { |now| now['waits'].none? { |wait| wait['text'].include?('its watcher shows') } }
    cluster.members.overview['waits'].first
  end

  it 'names a member with a higher position than the one that it proposes' do
    expect(wait_after({ seqno: 90, transfer_interrupted: true }, { seqno: 70 }, { seqno: 80 })['next'])
      .to match(/bootstrap \S+ db3.*; db1\S* is ahead of it, at position 90, but its data may be incomplete\z/)
  end

  it "quotes InnoDB's reason for a failed recovery" do
    error = 'InnoDB: Unable to apply log to corrupted page'
    expect(wait_after({ seqno: 80 }, { seqno: -1, recovery_error: error }, { seqno: 80 }).values)
      .to include(/the crash recovery of db2\S* fails with "#{error}"/)
  end
end
