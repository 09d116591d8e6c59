# frozen_string_literal: true

require 'puppet'
require_relative '../../lib/puppet_x/plan/compiler/bundler'
require_relative '../support/firing_alerts'
require_relative '../support/operator_host'
require_relative '../support/scripted_node'

# The group's plan in the real daemon. spec/plans/rolling tests its decisions, and this file what operators see.
RSpec.describe 'galera::rolling_group' do
  before(:all) do
    @daemon = ReusableDaemon.new
    @host = OperatorHost.new(@daemon)
  end

  after(:all) do
    @daemon.stop
    @host.remove
  end

  let(:parameters) { {} }
  let!(:nodes) do
    @daemon.serve(ScriptedNode.bundle, parameters)
    %w[n1.test n2.test n3.test].map { |name| ScriptedNode.new(@daemon, name).tap(&:join).tap(&:check) }
  end

  def overview
    @daemon.get("#{ReusableDaemon::CLUSTER}/overview")
  end

  def galera(*words)
    @host.run('puppet', 'galera', *words, '--orchestrator', "https://localhost:#{@daemon.port}")
  end

  def alerts
    FiringAlerts.new(@daemon).labels.map do |one|
      one.values_at('alertname', 'member', 'code', 'turn').compact.join(' ')
    end
  end

  def store_command(name)
    output, status = Open3.capture2e(Daemon::PROGRAM, name, '--config', 'orchestrator.yaml', 'backup',
                                     chdir: @daemon.directory)
    expect(status).to be_success, output
  end

  it 'is healthy without a change, and has the codes and severities of the manual' do
    manual = File.read("#{FiringAlerts::ROOT}/docs/checks.md").split(/^## Other services$/).last
    codes = manual.scan(/^### (\w+)\n\n\*\*(\w+)\*\*/).to_h.transform_values(&:downcase)
    expect(overview).to include('health' => 'healthy', 'problems' => [], 'notices' => [])
    expect(overview['checks'].merge('health_not_reported' => 'info')).to eq(codes)
    expect(alerts).to eq([])
  end

  it 'shows who has the turn and who waits, until an operator excludes a node that is gone' do
    from = (Time.now.to_i - 60) * 1000
    nodes.take(2).each(&:ask)
    expect(nodes.take(2).map(&:answer)).to eq(['granted', nil])
    expect(overview['problems']).to match([include('code' => 'turn_taken', 'since_ms' => be >= from)])
    shown = /n1.test has the turn to restart etcd \(for .*n2.test waits .*n1.test must be back/m
    expect(galera('status')).to match([0, shown, ''])
    expect(alerts).to contain_exactly('RollingTurnHeld n1.test has', 'RollingTurnHeld n2.test waits')

    expect(galera('exclude', 'n1')).to match([0, /n1.test counts as away now.*dry run/m, String])
    expect(nodes[1].answer).to be_nil
    expect(galera('exclude', 'cluster_1', 'n1.test', '--yes')).to match([0, /done, by localhost/, ''])
    expect(nodes[1].answer).to eq('granted')
    nodes[1].check
    expect(galera('status')).to match([0, /\Acluster_1: healthy, 2 nodes$/, ''])
    expect(overview['decisions']).to eq([{ 'decision' => 'exclude', 'member' => 'n1.test', 'by' => 'localhost' }])
  end

  it 'forgets a node, whether or not it was excluded' do
    nodes[0].ask
    galera('exclude', 'n2', '--yes')
    expect(galera('exclude', 'n1', '--forget', '--yes')).to match([0, /counts as away now.*forgets n1.test/m, String])
    expect(galera('exclude', 'n2', '--forget', '--yes')).to match([0, /forgets n2.test/, String])
    expect(overview).to include('health' => 'healthy', 'members' => [include('certname' => 'n3.test')],
                                'decisions' => [])
    nodes[2].leave
    expect(galera('status')[1]).to start_with("cluster_1: healthy, 0 nodes\n")
  end

  it 'counts nodes, and shows only the columns that a service has' do
    ScriptedNode.new(@daemon, 'n1.test', title: 'second').tap(&:join).ask
    nodes[1].ask
    expect(overview['size']).to eq(3)
    expect(galera('status')[1]).to match(/\Acluster_1: maintenance, 2 of 3 nodes healthy, 1 waiting for a turn$/)
      .and match(/^  MEMBER +SERVICE +STATE +SEEN\n  n1.test +etcd +running +\S+Z$/)
    expect(galera('members')[1]).to match(/\ACLUSTER +MEMBER +SERVICE +STATE +SEEN$/)
  end

  it 'keeps its health through a restart of the orchestrator, for as long as the reports are recent' do
    @daemon.halt
    @daemon.start
    expect(galera('status')).to match([0, /healthy, 3 nodes$.*running +\d+-/m, ''])
    sleep 0.01 until overview['members'].all? { |row| row['heard_ms'] < (Time.now.to_f - 1) * 1000 }
    expect(galera('status', '--max-age', '1s')).to match([1, /n1.test has not run its agent lately/, ''])
  end

  describe 'a command that waits' do
    # The block plays the nodes, once the orchestrator has taken the command.
    def following(*words, taken:)
      command = Thread.new { galera(*words, '--yes') }
      sleep 0.02 until taken.call || !command.alive?
      yield
      command.value
    end

    def restarting(*words, &block)
      following('restart', *words, taken: -> { overview['members'].any? { |row| row['order'] } }, &block)
    end

    def take_turn(node, **result)
      node.ask(pending: false, ordered: true)
      expect(node.answer).to eq('granted')
      node.report_run(**result)
    end

    let(:parameters) { { window: { hours: '00:00-24:00', days: [(Time.now + (3 * 86_400)).strftime('%A')] } } }

    it 'follows a restart outside the window until all nodes are back' do
      result = restarting do
        expect(alerts).to eq([])
        nodes.each { |node| take_turn(node) }
      end
      expect(result).to match([0, /next agent run, 1 at a time, also outside the window.*^finished/m, String])
    end

    it 'ends when a node has failed' do
      result = restarting { take_turn(nodes[0], away: 'restarted') }
      expect(result).to match([2, /not finished.*n1.test keeps the turn/m, String])
    end

    it 'ends when the restart is cancelled, or a node is late' do
      expect(restarting('n2') { galera('restart', '--cancel', '--yes') }).to match([2, /not finished/, String])
      expect(galera('restart', 'n3', '--yes', '--timeout', '1s')).to match([2, /n3.test waits to restart/, String])
    end

    it 'pauses when the present turn has ended, and resumes' do
      galera('restart', '--yes', '--timeout', '0')
      nodes[0].ask
      expect(galera('pause', '--yes', '--timeout', '1s')).to match([2, /the turn of n1.test has begun/, String])
      paused = following('pause', '--reason', 'audit', taken: -> { overview.to_s.include?('audit') }) do
        nodes[0].report_run
      end
      expect(paused).to match([0, /^finished/, String])
      expect(galera('status')[1]).to match(/2 waiting for a turn, paused$.*paused by localhost: audit/m)
      expect(galera('resume', '--yes')).to match([0, /the pause ends.*^finished/m, String])
      take_turn(nodes[1])
    end
  end

  it 'keeps a turn through a restart of the orchestrator' do
    nodes[0].ask
    @daemon.halt
    @daemon.start
    nodes[1].ask
    expect(nodes[1].answer).to be_nil
  end

  { 'restart_failed' => { away: 'restarted' }, 'service_down' => { away: 'down' },
    'service_unhealthy' => { away: 'unhealthy' }, 'restart_held' => { pending: true },
    'step_failed' => { away: 'restarted', failed: 'after' } }.each do |code, report|
    it "fires one alert for #{code}, and none that is about Galera" do
      nodes[0].check(**report)
      expect(alerts - ['RollingTurnHeld n1.test has']).to eq(["GaleraCheckWarning n1.test #{code}"])
    end
  end

  it 'fires an alert for a node that has joined and does not report' do
    nodes[0].join
    expect(alerts).to eq(['GaleraCheckWarning n1.test node_unchecked'])
  end

  it 'fires the alert for the turn of the second service of a node' do
    ScriptedNode.new(@daemon, 'n1.test', title: 'second').tap(&:join).ask
    expect(alerts).to eq(['RollingTurnHeld n1.test has'])
  end

  it 'gives no turn after a restore of the store, until an operator resumes it' do
    store_command('backup')
    @daemon.halt
    store_command('restore')
    @daemon.start
    nodes.each(&:answer).each(&:check).first.ask
    expect(nodes[0].answer).to eq('store_lost')
    expect(alerts).to eq(['GaleraCheckWarning turns_suspended'])
    expect(galera('resume', '--yes')).to match([0, /gives turns again. It knows n1.test, n2.test, n3.test/, String])
    nodes[0].ask
    expect(nodes[0].answer).to eq('granted')
  end

  it 'refuses the commands for Galera' do
    [%w[stop --yes], %w[restart --reboot --yes], %w[doctor], %w[backup]].each do |words|
      expect(galera(*words)).to match([1, '', /cluster_1 is a rolling group/])
    end
  end

  context 'with a window in an unknown time zone' do
    let(:parameters) { { window: { hours: '00:00-24:00', time_zone: 'Europe/Atlantis' } } }

    it 'gives no turn, and says why' do
      nodes[0].ask
      expect(nodes[0].answer).to eq('window_closed')
      expect(alerts).to eq(['GaleraCheckWarning window_without_zone'])
    end
  end

  context 'with a plan that has no overview in its place' do
    it 'claims no health, and fires no alert' do
      plan = { 'path' => 'plain.plan', 'text' => 'plan plain inherits orchestrator[Any] { }' }
      @daemon.serve('plan' => 'plain', 'files' => [plan])
      ScriptedNode.new(@daemon, 'n1.test').join
      expect(overview).to include('health' => 'unknown', 'members' => [include('health' => 'unknown')])
      expect(alerts).to eq([])
    end
  end
end
