# frozen_string_literal: true

require 'puppet'
require_relative '../../lib/puppet_x/plan/agent/alerts'
require_relative '../../lib/puppet_x/plan/compiler/bundler'
require_relative '../support/reusable_daemon'
require_relative '../support/scripted_member'

RSpec.describe 'A running cluster that is declared with another plan' do
  cluster = ReusableDaemon::CLUSTER
  modules = { 'galera' => File.expand_path('../..', __dir__), 'site' => File.expand_path('../fixtures/site', __dir__) }

  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon&.stop }

  define_method(:bundle) { |plan| PuppetX::Plan::Bundler.bundle(plan, modules) }
  define_method(:process) { @daemon.get(cluster)['state']['processes'].values.first }
  define_method(:overview) { @daemon.get("#{cluster}/overview") }
  define_method(:order) { |input, value| @daemon.parse(@daemon.post("#{cluster}/inputs/#{input}", { value: value })) }

  def declare(plans, parameters = {})
    @daemon.redeclare(plans, parameters)
    @daemon.await(/cluster_1: (switches|gets|refused)/)
  end

  def refusals
    [PuppetX::Plan::Alerts.at(@daemon.control), overview['notices'].map { |one| one['text'] }]
      .map { |texts| texts.grep(/refused/) }
  end

  before do
    @daemon.serve(bundle('galera::cluster'))
    members = %w[db1 db2 db3].map { |name| ScriptedMember.new(@daemon, name) }
    members.each { |member| member.join(drain_timeout: 60) }.each(&:empty).first.arm
    members.each { |member| member.synced(seqno: 10) }
  end

  it 'keeps its state with an heir, another heir, and the plan of the module again' do
    known = process['variables'].slice('data', 'grants', 'was_born', 'last_start')
    %w[site::racks site::approved_start galera::cluster].each.with_index(4) do |plan, size|
      declare(bundle(plan), 'cluster_size' => size)
      expect(overview).to include('plan' => plan, 'size' => size, 'state' => 'born')
      expect(overview['members'].map { |member| member['role'] }).to eq([0, 1, 2])
      expect(process['variables']).to include(known)
      expect(@daemon.get(cluster)['dead_letters']).to eq([])
    end
  end

  it "keeps the module's state apart from the heir's namesakes, also through a restart" do
    text = 'plan site::own inherits galera::cluster { Any $data = 1 }'
    data = process['variables']['data']
    files = [*bundle('galera::cluster')['files'], { 'path' => 'own.plan', 'text' => text }]
    declare('plan' => 'site::own', 'files' => files)
    @daemon.halt
    @daemon.start
    expect(process['variables']).to include('data' => 1, 'galera::data' => data)
  end

  it "is stopped by the module's input, and not by the heir's of that name" do
    declare(bundle('site::change_freeze'), 'planned_stop' => true)
    order('stop_requests', 'Monday')
    expect(process['variables']['full_stop']).to be_nil
    order('stop_requests?module=galera', true)
    expect(process['variables']['full_stop']).not_to be_nil
    expect(process['queues']['calendar']).to eq(['stop on Monday, planned: true'])
  end

  %w[site::change_freeze site::racks].each do |plan|
    it "is stopped by the module's parameter as #{plan}" do
      declare(bundle(plan), 'galera::planned_stop' => true)
      expect(process['variables']['full_stop']).to include('declared' => true)
    end
  end

  it 'tells agent runs and the status why a declaration is refused, until it is corrected' do
    text = 'plan other inherits orchestrator[Any] { }'
    declare('plan' => 'other', 'files' => [{ 'path' => 'other.plan', 'text' => text }])
    expect(refusals).to all(match([/previous plan and parameters stay in effect: .* no ancestor in common/]))
    declare(bundle('galera::cluster'), 'cluster_sice' => 5)
    expect(refusals).to all(match([/no parameter 'cluster_sice'/]))
    expect(overview).to include('plan' => 'galera::cluster', 'size' => 3)
    declare(bundle('galera::cluster'), 'cluster_size' => 5)
    expect(refusals).to all(be_empty)
  end
end
