# frozen_string_literal: true

require 'puppet'
require_relative '../support/status_cases'
require_relative '../../lib/puppet_x/galera/cli/cluster_status'

RSpec.describe 'The status on a terminal' do
  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  let!(:cluster) { StagedCluster.new(@daemon).tap { |one| one.replay('healthy') } }

  def text
    status = PuppetX::Galera::ClusterStatus
    status.table(status.of_overviews([cluster.members.overview]), terminal: true)
  end

  StatusCases::CASES.each do |name, (cause, step, reports)|
    it "has one cause and one step: #{name}" do
      cluster.instance_exec(&reports)
      shown = text
      expect(shown.lines[1]).to match(/\A  now( \(.*\))?: #{step}/), shown
      expect(shown.scan(/^  \[(?:critical|warning): (\w+)/).flatten - [cause]).to eq([]), shown
      expect(shown).to include(": #{cause}]")
      expect(shown.lines.grep(/next:/).grep_v(/nothing to do/)).to eq([]), shown
    end
  end

  context "when db3's agent reports that it has lost the others" do
    before do
      cluster.member(3).synced(cluster_status: 'non-Primary', local_state: 'Initialized', gave_up: true)
      cluster.see(3, cluster_status: 'non-Primary', local_state: 'Initialized', cluster_size: 1)
    end

    it 'does not wait for members that their watchers show as Primary, or offer to exclude them' do
      cluster.see([1, 2], cluster_size: 2)
      cluster.await_review
      expect(text).to start_with('cluster_1: degraded')
      expect(text).not_to include('exclude')
    end

    it 'waits for them once no watcher shows that' do
      cluster.see([1, 2], server: 'failed', sql: 'none')
      cluster.await_review
      expect(text).to include("cluster 'cluster_1' may still run there, without db3")
    end
  end

  RecordedReports::SERIES.each do |series|
    context "with reports from MariaDB #{series}" do
      way_out = ->(name) { "'puppet galera maintenance cluster_1 #{name}.example.com on" }

      it 'shows how to take out the member that pauses the others' do
        cluster.replay('flow_control', series: series)
        expect(text).to include(way_out['db3'])
      end

      it 'names the member that does not finish a commit, and the way out' do
        cluster.replay('commit_stuck', series: series)
        expect(text).to include('does not finish a commit that the others have', way_out['db1'])
      end

      it 'names the port at which a donor waits, and blames no server or session' do
        cluster.replay('ist_port_closed', series: series)
        expect(text.lines[1]).to include('open port 4568 of 127.0.1.3')
        expect(text).not_to match(/kill -s|KILL session|SHOW PROCESSLIST/)
      end

      it 'names the full disk and the way out when the others have lost their state exchange' do
        cluster.replay('exchange_lost', series: series)
        expect(text.lines[1]).to match(/bring back db3.*full disk at \S+data/)
        expect(text).to match(/its disk at \S+ is full/)
      end

      it 'does not advise to kill a server that its watcher keeps out of the way' do
        cluster.replay('disk_hangs', series: series)
        expect(text).to include('has a disk that hangs', 'catches up by itself')
        expect(text).not_to include('kill')
      end

      it 'names the session that has locked the writer' do
        cluster.replay('writer_locked', series: series)
        expect(text).to match(/KILL session \d+ \(dumper@\S+\), which has the lock/).and include('no client can write')
        expect(text).not_to include('healthy (', 'nothing to do')
      end

      it 'does not call a member overloaded that waits for its disk' do
        cluster.replay('disk_slow', series: series)
        expect(text).to include('Primary/waiting for its disk')
        expect(text).not_to include('overloaded')
      end

      it 'says that a member is cut off although its server does not' do
        cluster.replay('member_isolated', series: series)
        expect(text).to include('is cut off from the others')
      end
    end
  end

  it 'has no step for a healthy cluster, and calls a busy one degraded' do
    expect(text).not_to include('now')
    cluster.replay('member_overloaded', on: StagedCluster::ALL)
    expect(cluster.members.overview).to include('health' => 'degraded', 'members' => all(include('run' => nil)))
  end

  it 'names a copy of a member and keeps to the original, but takes no reboot for a copy' do
    copy = -> { cluster.see(2, boot_id: 'copy', server: 'failed', sql: 'none', cluster_size: nil) }
    original = -> { cluster.see(2, boot_id: 'original') }
    [original, copy].each(&:call)
    expect(text).not_to include('two machines')
    [original, copy, copy, original].each do |machine|
      machine.call
      expect(cluster.entries).to match([include('text' => /two machines: \S+ and \S+/)])
    end
  end
end
