# frozen_string_literal: true

require 'puppet'
require_relative '../../lib/puppet_x/plan/bundler'
require_relative '../support/fake_members'
require_relative '../support/scripted_member'

# An orchestrator may be upgraded before the nodes on which operators run `puppet galera`, and while its page is open.
RSpec.describe 'The API for the clients of released versions' do
  cluster_path = ReusableDaemon::CLUSTER
  let(:cluster) { @daemon.get(cluster_path) }
  let(:root) { cluster['state']['processes'].values.first }

  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  # They join in another order than that of their names.
  before do
    @daemon.serve(PuppetX::Plan::Bundler.bundle('galera::cluster', 'galera' => File.expand_path('../..', __dir__)))
    @members = %w[db3 db1 db2].to_h { |certname| [certname, ScriptedMember.new(@daemon, certname)] }
    @members.each_value(&:join)
    @members.each_value.with_index { |member, role| member.synced(seqno: 40 + role) }
  end

  def order(input, value, dry_run:)
    @daemon.parse(@daemon.post("#{ReusableDaemon::CLUSTER}/inputs/#{input}", { value: value, dry_run: dry_run }))
  end

  def stop_all
    @members.each_value { |member| member.stopped(seqno: 42) }
  end

  def optional(type)
    be_a(type).or(be_nil)
  end

  shared_examples 'exclude and bootstrap' do
    it 'answers with who decided, what is lost, and what the cluster waits for then' do
      stop_all
      expect(order('exclusions', 'db2', dry_run: true))
        .to include('by' => 'localhost', 'answers' => [String], 'after' => include('waiting' => [include('text')]))
    end

    it 'has the inputs that the commands send to' do
      names = cluster['inputs'].map { |input| input['name'] }
      expect(names).to include('exclusions', 'gone_machines', 'accepted_losses')
    end

    it 'refuses with a code and a message' do
      response = @daemon.post("#{cluster_path}/inputs/exclusions", { value: 'db9', dry_run: true })
      expect(JSON.parse(response.body)['error']).to include('code' => 'refused', 'message' => String)
    end
  end

  describe '0.1.0' do
    include_examples 'exclude and bootstrap'

    # A Hash with Integer keys, in rich data form.
    def by_role(name)
      expect(root['variables'][name]).to include('__ptype' => 'Hash', '__pvalue' => Array)
      root['variables'][name]['__pvalue'].each_slice(2).to_h
    end

    def process(certname)
      include('certname' => certname, 'resource' => ScriptedMember::RESOURCE)
    end

    it "has the members by role in the variable 'members'" do
      expect(by_role('members')).to match(0 => process('db3'), 1 => process('db1'), 2 => process('db2'))
    end

    it "has their last reports by role in the variable 'evidence'" do
      @members['db2'].stopped(seqno: 43)
      synced = { 'running' => true, 'cluster_status' => 'Primary', 'local_state' => 'Synced',
                 'state_uuid' => ScriptedMember::STATE_UUID }
      expect(by_role('evidence')).to match(0 => include(synced.merge('seqno' => 40)),
                                           1 => include(synced.merge('seqno' => 41)),
                                           2 => include('running' => false, 'seqno' => 43))
    end

    it 'has an excluded member in neither' do
      order('exclusions', 'db1', dry_run: false)
      expect([by_role('members').keys, by_role('evidence').keys]).to all(contain_exactly(0, 2))
    end

    it "has the size, the state and operators' decisions" do
      order('exclusions', 'db1', dry_run: false)
      decision = { 'decision' => 'exclude', 'member' => 'db1', 'by' => 'localhost', 'round' => 0, 'known' => Hash }
      expect(root).to include('states' => ['born'],
                              'variables' => include('cluster_size' => 3, 'decisions' => [include(decision)]))
    end

    it 'has the titles of clusters, and what they wait for' do
      expect(@daemon.get('/plan/v1/clusters')['clusters']).to match([include('title' => 'cluster_1')])
      expect(cluster).to include('title' => 'cluster_1', 'ended' => nil, 'waiting' => [])
      stop_all
      expect(@daemon.get(cluster_path)['waiting']).to match([include('text' => String)])
    end

    it 'lists the members by name, with their plans and last exchanges' do
      fields = include('plan' => 'galera::host', 'last_exchange_ms' => Integer)
      expect(@daemon.get("#{cluster_path}/members")['members'])
        .to match(%w[db1 db2 db3].map { |certname| process(certname).and(fields) })
    end
  end

  describe '0.2.0' do
    include_examples 'exclude and bootstrap'

    let(:overview) { @daemon.get("#{cluster_path}/overview?max_age_ms=60000") }

    it 'has the overview of all clusters' do
      expect(@daemon.get('/plan/v1/overview?wait_ms=0&max_age_ms=60000'))
        .to include('revision' => Integer, 'now_ms' => Integer, 'clusters' => [include('cluster' => 'cluster_1')])
    end

    it 'has the overview of a cluster without watchers' do
      expect(overview).to include('cluster' => 'cluster_1', 'plan' => 'galera::cluster', 'revision' => Integer,
                                  'health' => 'unknown', 'state' => 'born', 'size' => 3,
                                  'problems' => [include('text' => /no watcher reports/)] * 3,
                                  'waits' => [], 'decisions' => [])
      expect(overview['members'])
        .to include(include('certname' => 'db1', 'resource' => ScriptedMember::RESOURCE, 'role' => 1,
                            'plan' => 'galera::host', 'state' => 'Primary/Synced', 'health' => 'healthy',
                            'position' => "#{ScriptedMember::STATE_UUID}:41", 'heard_ms' => Integer,
                            'watched' => false, 'agent' => nil, 'run' => nil))
    end

    it 'has the problems, waits and decisions of a stopped one' do
      stop_all
      order('exclusions', 'db1', dry_run: false)
      problem = { 'member' => 'db2', 'health' => 'degraded', 'text' => String, 'since_ms' => optional(Integer) }
      wait = { 'text' => String, 'for' => String, 'risk' => String, 'next' => String, 'since_ms' => Integer }
      expect(overview).to include('health' => 'down', 'problems' => include(include(problem)),
                                  'waits' => [include(wait)],
                                  'decisions' => [include('decision' => 'exclude', 'member' => 'db1', 'by' => String)])
    end

    # Its `status` takes these healths for 'unknown', and prints them with the problems.
    { 'maintenance' => ['maintenance_requests', { member: 'db2.example.com', reason: 'disks' }],
      'stopped' => ['stop_requests', true] }.each do |health, request|
      it "has the same fields with the health '#{health}'" do
        members = FakeMembers.new(@daemon)
        members.request(*request)
        members.await { |now| now['health'] == health && now['members'][1]['state'] == health }
        problem = { 'member' => optional(String), 'health' => health, 'text' => String, 'since_ms' => nil }
        member = { 'role' => Integer, 'state' => String, 'health' => String, 'position' => String, 'run' => nil }
        expect(overview).to include('size' => 3, 'state' => String, 'problems' => [include(problem)], 'waits' => [],
                                    'decisions' => [], 'members' => all(include(member)))
        expect(root['variables']).to include('members', 'evidence') # for 0.1.0
      ensure
        members&.stop
      end
    end

    it "answers 'puppet galera start'" do
      expect(order('starts', true, dry_run: false)).to include('answers' => [String])
    end

    it 'has the timeline of the page' do
      event = { 'id' => Integer, 'at_ms' => Integer, 'member' => optional(String), 'text' => String }
      order('exclusions', 'db1', dry_run: false)
      expect(@daemon.get("#{cluster_path}/timeline")['events']).to include(include(event))
    end

    it 'has the net of the page' do
      arc = { 'kind' => 'takes', 'place' => 'reports', 'is_state' => false, 'label' => String }
      place = { 'name' => 'reports', 'sort' => 'input', 'type' => String, 'attributes' => Array, 'tokens' => 0 }
      action = { 'name' => String, 'plan' => String, 'guards' => Array, 'effects' => Array,
                 'arcs' => include(include(arc)), 'waits_since_ms' => nil }
      expect(@daemon.get("#{cluster_path}/net"))
        .to include('revision' => Integer, 'plan' => 'galera::cluster', 'places' => include(include(place)),
                    'regions' => include(include('name' => String, 'states' => include('born'), 'current' => 'born')),
                    'actions' => include(include(action)))
    end
  end
end
