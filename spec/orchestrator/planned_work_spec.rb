# frozen_string_literal: true

require 'open3'
require_relative '../support/fake_members'

RSpec.describe 'planned work in the timeline, the metrics and planctl' do
  db1, db2, db3 = FakeMembers::NAMES

  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  let!(:members) { FakeMembers.new(@daemon) }

  after { members.stop }

  def metrics
    @daemon.call('GET', '/metrics', @daemon.own).body
  end

  def planned_metrics
    metrics.scan(/^plan_orchestrator_member_planned\{cluster="cluster_1",member="(.*)",task="(\w+)"\} 1$/)
  end

  def planctl(command)
    out, status = Open3.capture2e(File.join(File.dirname(Daemon::PROGRAM), 'planctl'), 'orchestrator', command,
                                  'cluster_1', '--socket', @daemon.control)
    expect(status).to be_success, out
    out.force_encoding(Encoding::UTF_8)
  end

  def await_entry(entry)
    members.await { members.timeline.include?(entry) }
  end

  it 'shows a maintenance' do
    members.request('maintenance_requests', member: db3, reason: "new\e[2J\ndisks")
    await_entry("#{db3} is in maintenance, by localhost: new\e[2J\ndisks")
    expect(members.timeline).to include(/\Alocalhost sent maintenance_requests: #{db3} is drained and stopped/,
                                        "#{db3} has a planned maintenance",
                                        'The cluster is healthy, apart from members in maintenance')
    expect(planned_metrics).to eq([[db3, 'maintenance']])
    expect(metrics).to include('cluster_health{cluster="cluster_1",health="maintenance"} 1',
                               'members_serving{cluster="cluster_1"} 2', 'blocked{cluster="cluster_1"} 0')
    expect(planctl('overview')).to eq(<<~TEXT)
      cluster_1: maintenance
        #{db3} is in maintenance, by localhost: new?[2J?disks
      MEMBER           HEALTH       STATE           PLANNED
      #{db1}  healthy      Primary/Synced  -
      #{db2}  healthy      Primary/Synced  -
      #{db3}  maintenance  maintenance     maintenance
    TEXT
    expect(planctl('timeline')).to match(/\ATIME +MEMBER +EVENT\n.*has a planned.*^\S+Z  #{db3}  is in .*new\?\[2J\?d/m)
  end

  it 'shows the end of a timed maintenance' do
    members.request('maintenance_requests', member: db3, reason: 'disks', seconds: 3600, until: 'noon')
    await_entry("#{db3} is in maintenance until noon, by localhost: disks")
    members.request('maintenance_requests', member: db3, reason: 'disks', seconds: 1, until: 'now')
    await_entry("#{db3} no longer has a planned maintenance")
    members.await_health('healthy')
    expect(planned_metrics).to be_empty
  end

  it 'shows each step of a rolling reboot' do
    members[db2].agent = 'disabled'
    members.request('restart_requests', task: 'reboot')
    await_entry("#{db1} no longer has a planned reboot")
    expect(planned_metrics).to eq([[db2, 'reboot'], [db3, 'reboot']])
    expect(planctl('overview')).to include("  notice: a rolling reboot by localhost is at #{db2}, 2 of 3\n")
    members[db2].agent = 'idle'
    await_entry("#{db3} no longer has a planned reboot")
    steps = FakeMembers::NAMES.flat_map { |name| [/\A#{name} is asked .* is to reboot/, /\A#{name} no longer has/] }
    expect(members.timeline.grep(/is to reboot|no longer has/)).to match(steps)
  end

  it 'shows a stop, in which the cluster is neither down nor blocked, and the start' do
    await_entry('The cluster is healthy') # it may have been blocked while it formed
    earlier = members.timeline.size
    members.request('stop_requests', true)
    await_entry('The cluster is stopped on purpose')
    expect(planned_metrics).to eq(FakeMembers::NAMES.product(['stop']))
    expect(metrics).to include('health="stopped"} 1', 'blocked{cluster="cluster_1"} 0')
    expect(metrics).not_to match(/member_run_wanted.* 1$/)
    expect(members.timeline.drop(earlier).grep(/The cluster is (down|blocked)/)).to be_empty
    members.request('starts', true)
    members.await_health('healthy')
    await_entry("#{db1} no longer has a planned stop")
    expect(members.timeline).to include(/\Alocalhost sent starts: /)
  end
end
