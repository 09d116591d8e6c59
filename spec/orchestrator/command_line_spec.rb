# frozen_string_literal: true

require 'spec_helper'
require 'puppet/application/galera'
require 'puppet/face/galera'
require_relative '../support/fake_members'
require_relative '../support/operator_host'

# What an operator types, in this process, against a real orchestrator with fake members.
RSpec.describe 'the command line of puppet galera' do
  db1, db2, db3 = FakeMembers::NAMES

  before(:all) do
    @daemon = ReusableDaemon.new
    @host = OperatorHost.new(@daemon)
    @members = FakeMembers.new(@daemon)
    @members.await_health('healthy')
  end

  after(:all) do
    @members.stop
    @daemon.stop
    @host.remove
  end

  let(:api) { PuppetX::Plan::Operator.new("https://localhost:#{@daemon.port}") }

  before do
    { hostcert: @host.path('host.pem'), hostprivkey: @host.path('host.key'), localcacert: @daemon.ca,
      certificate_revocation: false, ssldir: @host.path('ssl') }.each { |name, value| Puppet[name] = value }
    allow(PuppetX::Plan::Operator).to receive(:at).and_return(api)
    allow(Puppet::Util::Log).to receive(:newdestination)
    allow($stderr).to receive(:write)
  end

  # [exit code, JSON]. Puppet adds an action's options to the class, so each command gets its own.
  def galera(line)
    own = Class.new(Puppet::Application::Galera) { define_singleton_method(:name) { 'Puppet::Application::Galera' } }
    application = own.new(Puppet::Util::CommandLine.new('puppet', ['galera', *line.shellsplit, '--json']))
    printed = nil
    application.define_singleton_method(:puts) { |text| printed = text }
    %i[parse_options setup main].each { |step| application.public_send(step) }
  rescue SystemExit => e
    [e.status, JSON.parse(printed)]
  end

  def fail_as(kind, message)
    match([1, { 'error' => { 'kind' => kind, 'message' => include(message) } }])
  end

  { 'restart' => nil, 'restart cluster_1' => nil, 'restart db2' => db2, 'exclude cluster_1 DB3.Example.com' => db3,
    'maintenance DB1 on --reason --latest' => db1, 'rebuild db3 --from db2' => db3, 'stop --yes --dry-run' => nil,
    'start --yes --dry-run' => nil, 'backup --yes --dry-run' => nil, 'restart --reb --time 5m' => nil,
    'restart db2 --no-trace --log_level=err --color false -E production' => db2 }.each do |line, member|
    it "previews '#{line}'" do
      expect(galera(line)).to match([0, include('cluster' => 'cluster_1', 'member' => member, 'done' => false)])
    end
  end

  it 'shows the status of a cluster without an action' do
    expect(galera('cluster_1')).to match([0, include('health' => 'healthy')])
  end

  { 'cluster_1 backup' => "did you mean 'puppet galera backup cluster_1'?",
    'cluster_1 restart --reboot' => "did you mean 'puppet galera restart cluster_1'?",
    'stauts' => "did you mean 'puppet galera status'?",
    'health' => "did you mean 'puppet galera status'?",
    'rolling-restart' => "did you mean 'puppet galera restart'?",
    'list --offline' => "did you mean 'puppet galera status'?",
    'emergency-start --prepare' => "did you mean 'puppet galera emergency_start'?",
    'status cluster_1 backup' => 'too many arguments',
    'restart --rebot' => "did you mean '--reboot'?",
    '--timeout 5 stop' => 'the action comes first',
    'stop --for 2h --yes' => "'stop' has no option --for",
    'switchover --to db3 --yes' => "'switchover' has no option --to",
    "restore --to='2027-01-31 9:05' --yes" => "'restore' has no option --to; did you mean '--until'?",
    'restart --name db3 --yes' => "'restart' has no option --name",
    'restart -y' => "did you mean '--yes'?",
    'exclude cluster_1 --yes' => 'an argument is missing',
    'exclude cluster_2 --yes' => 'neither a cluster nor a member',
    'restart db --yes' => 'neither a cluster nor a member',
    "restart '' --yes" => 'neither a cluster nor a member',
    'history --limit 0' => 'must be a positive number' }.each do |line, message|
    it "sends nothing for '#{line}'" do
      expect(api).not_to receive(:order)
      expect(galera(line)).to fail_as('invalid-input', message)
    end
  end

  ['stop db3 --yes', 'stop cluster_2 --yes', 'restart db3 cluster_1 --yes', 'status clustr_1'].each do |line|
    it("takes no other cluster for '#{line}'") { expect(galera(line)).to fail_as('unknown-cluster', 'only cluster_1') }
  end

  it 'leaves an unknown member of a named cluster to the plan' do
    expect(galera('exclude cluster_1 db9')).to fail_as('refused', 'has no member db9')
  end

  it 'has a command for each input of the plan in its history' do
    inputs = @daemon.get(ReusableDaemon::CLUSTER)['inputs'].map { |input| input['name'] }
    expect(PuppetX::Galera::Cli::HistoryEntry::COMMANDS.keys).to match_array(inputs)
  end

  # A nested group runs last. The fake members never finish these jobs.
  context 'with jobs' do
    it 'has a history that names the backup and position of a restore' do
      target = { 'backup' => 'B1', 'position' => '40+1', 'time' => '2026-01-31T09:05:00Z', 'skip' => '38' }
      allow_any_instance_of(PuppetX::Galera::ClusterJob).to receive(:result).and_return('target' => target)
      ['compare', 'restore', 'restore --cancel'].each { |line| galera("#{line} --yes --timeout 0") }
      events = galera('history --commands --since 1h').last['events']
      expect(events).to all(include('by' => 'localhost'))
      expect(events.map { |event| event['text'] })
        .to match([/\Acompare \(sent to #{db1}/, /\Apreview of a restore/,
                   /\Arestore: backup B1 up to position 40\+1 at 2026-01-31T09:05:00Z, without 38/,
                   /\Arestore --cancel/])
      expect(galera('history --commands --limit 1').last).to include('events' => [events.last], 'notes' => [/1 of 4/])
      expect(galera("history --since '2999-01-01 9:05'").last).to include('events' => [])
    end
  end
end
