# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/cli/cluster_status'

RSpec.describe PuppetX::Galera::ClusterStatus do
  let(:overview) do
    { 'cluster' => 'c1', 'health' => 'healthy', 'state' => 'born', 'size' => 2, 'problems' => [], 'waits' => [],
      'notices' => [], 'accepted' => [], 'decisions' => [],
      'members' => [member('db1', 0, 'galera::leader'), member('db2', 1, 'galera::follower')] }
  end
  let(:api) { instance_double(PuppetX::Plan::Operator) }

  def host(certname)
    { '__ptype' => 'Process', 'certname' => certname, 'resource' => 'Galera::Host[m]' }
  end

  def member(certname, role, plan)
    { 'certname' => certname, 'resource' => 'Galera::Host[m]', 'role' => role, 'plan' => plan,
      'state' => 'Primary/Synced', 'position' => 'u:7', 'heard_ms' => 1_700_000_000_999, 'run' => nil }
  end

  def status_of(*clusters)
    allow(api).to receive(:overviews).and_return(clusters)
    described_class.of(nil, api)
  end

  it 'tells the members of a cluster with their roles and states' do
    status = status_of(overview)
    expect(status).to include('source' => 'orchestrator', 'health' => 'healthy', 'note' => nil)
    expect(described_class.table(status)).to eq(<<~TABLE.chomp)
      c1: healthy, 2 of 2 members
        MEMBER  RESOURCE         ROLE  PLAN              STATE           SEEN
        db1     Galera::Host[m]  0     galera::leader    Primary/Synced  2023-11-14T22:13:20Z
        db2     Galera::Host[m]  1     galera::follower  Primary/Synced  2023-11-14T22:13:20Z
    TABLE
  end

  { 'unborn' => 'new', 'granted' => 'bootstrap granted', 'armed' => 'bootstrapping' }
    .each do |state, shown|
    it "shows the state #{state} as '#{shown}' in the table only" do
      status = status_of(overview.merge('health' => 'blocked', 'state' => state))
      expect(status['clusters'].first).to include('state' => state)
      expect(described_class.table(status)).to start_with("c1: blocked, #{shown}, 0 of 2 members healthy\n")
    end
  end

  { 'down, 0 of 2 members healthy' => %w[degraded unknown], 'stopped, 2 members' => %w[stopped stopped],
    'maintenance, 1 of 2 members healthy' => %w[healthy maintenance] }.each do |head, healths|
    it "begins with '#{head}'" do
      overview['members'].zip(healths) { |row, health| row['health'] = health }
      status = status_of(overview.merge('health' => head[/\w+/], 'state' => 'stopped'))
      expect(described_class.table(status)).to start_with("c1: #{head}\n")
    end
  end

  it 'lists members with the data that they have' do
    allow(api).to receive(:overviews).with('c1', anything).and_return([overview])
    members = described_class.members('c1', api)
    expect(members.first).to include('cluster' => 'c1', 'certname' => 'db1', 'position' => 'u:7')
    expect(described_class.members_table(members)).to eq(<<~TABLE.chomp)
      CLUSTER  MEMBER  ROLE  STATE           POSITION  SEEN
      c1       db1     0     Primary/Synced  u:7       2023-11-14T22:13:20Z
      c1       db2     1     Primary/Synced  u:7       2023-11-14T22:13:20Z
    TABLE
  end

  it 'says what keeps it from being healthy, and for how long' do
    since = (Time.now.to_i - 130) * 1000
    overview.merge!('health' => 'blocked', 'waits' => [{ 'text' => "db3\e[2J" }],
                    'problems' => [{ 'member' => 'db2', 'text' => 'is silent', 'since_ms' => since },
                                   { 'member' => nil, 'text' => 'no member is Primary', 'since_ms' => nil }])
    expect(described_class.table(status_of(overview)).lines[1..3])
      .to eq(["  waits for db3?[2J\n", "  db2 is silent (for 2 min)\n", "  no member is Primary\n"])
  end

  it 'prints next steps, notices and replication figures' do
    overview['problems'] = [{ 'member' => 'db2', 'text' => 'lags', 'detail' => '75 s behind', 'next' => "wait\e" }]
    overview['notices'] = [{ 'member' => 'db1', 'text' => 'runs with sync_binlog = 0', 'next' => 'set it to 1' }]
    overview['members'][1]['replication'] = { 'lag_seconds' => 75, 'recv_queue' => 9, 'send_queue' => 1,
                                              'paused_percent' => 40 }
    lines = described_class.table(status_of(overview)).lines(chomp: true)
    expect(lines[1..4]).to eq(['  db2 lags; 75 s behind', '    next: wait?',
                               '  notice: db1 runs with sync_binlog = 0', '    next: set it to 1'])
    expect(lines[5..].map { |line| line.split.last(4) })
      .to eq([%w[LAG RECV-Q SEND-Q PAUSED], %w[- - - -], %w[75s 9 1 40%]])
  end

  it 'marks a position that is old' do
    members = [overview['members'].first.merge('cluster' => 'c1', 'old_position' => true)]
    expect(described_class.members_table(members)).to include('u:7 (old)')
  end

  it 'is as well as the worst of all clusters' do
    expect(status_of(overview, overview.merge('health' => 'down'))).to include('health' => 'down')
  end

  it 'knows nothing of an orchestrator without clusters' do
    status = status_of
    expect(status).to include('health' => 'unknown')
    expect(described_class.table(status)).to eq('no clusters are known')
  end

  # The orchestrator does not know this node's settings.
  it 'asks by how far apart agent runs are: by the settings of this node, or as it is told' do
    asked = []
    allow(api).to receive(:overviews) { |_, age| (asked << age) && [] }
    described_class.of(nil, api)
    Puppet[:runinterval] = '2h'
    Puppet[:splay] = true
    described_class.of(nil, api)
    described_class.of(nil, api, PuppetX::Galera::Health.new(60))
    expect(asked).to eq([2400, 7800 + Puppet[:splaylimit], 60])
  end

  it 'fails for a cluster that is not there' do
    unknown = instance_double(PuppetX::Plan::Operator)
    allow(unknown).to receive(:overviews).and_raise(PuppetX::Plan::Operator::UnknownCluster, "there is no 'x' here")
    expect { described_class.of('x', unknown) }.to raise_error(Puppet::Error, "there is no 'x' here")
  end

  describe 'what this node wrote down' do
    around do |example|
      Dir.mktmpdir('galera-status') do |directory|
        Puppet[:statedir] = directory
        FileUtils.mkdir_p("#{directory}/galera")
        example.run
      end
    end

    let(:root) do
      { 'plan' => 'galera::follower', 'variables' => { 'cluster' => { 'value' => 'c1' } },
        'regions' => { 'own' => { 'current' => 'stopped' } },
        'actions' => { 'join' => { 'held_up' => { 'reason' => { 'for' => 'leader db1' } } }, 'other' => {} } }
    end

    def write(name, root)
      File.write(File.join(Puppet[:statedir], 'galera', "#{name}.json"),
                 JSON.generate('process' => host('db2'), 'engine' => { 'processes' => [root] }))
    end

    it 'calls it no error that a member may not read the overview' do
      allow(api).to receive(:overviews).and_raise(PuppetX::Plan::Operator::Forbidden, "'db2' may not call it")
      expect(described_class.of('c1', api)['note']).to eq("'db2' may not call it")
      write('one', root)
      expect(described_class.of('c1', api)['note']).to match(/\Aits own view; to see all members, /)
    end

    it 'is told when the orchestrator refuses' do
      write('one', root)
      refusing = instance_double(PuppetX::Plan::Operator)
      allow(refusing).to receive(:overviews).and_raise(PuppetX::Plan::Operator::Failed, 'no')
      status = described_class.of('c1', refusing)
      expect(status).to include('source' => 'this node', 'note' => 'no', 'health' => 'blocked')
      expect(described_class.table(status).lines[0..3].join).to eq(<<~TABLE)
        (this node: no)
        c1: blocked, as seen from this node
          waits for leader db1
          MEMBER  RESOURCE         ROLE  PLAN              STATE    SEEN
      TABLE
    end

    it 'is all that counts when nobody is to be asked' do
      write('one', root.merge('actions' => {}))
      expect(described_class.of(nil, nil)).to include('source' => 'this node', 'health' => 'unknown')
      expect(described_class.table(described_class.of(nil, nil))).to include('cannot judge the plan galera::follower')
      expect(described_class.of('c2', nil)).to include('clusters' => [])
    end

    { nil => 'healthy', 'restarted' => 'degraded' }.each do |away, health|
      it "calls a rolling service #{health} by its last report" do
        root['variables'].merge!('service' => { value: 'etcd' }, 'report' => { value: { away: away } })
        write('one', root.merge('plan' => 'galera::rolling::service', 'actions' => {}))
        expect(described_class.of(nil, nil)).to include('health' => health)
      end
    end

    it 'fails to list members on a node that is none' do
      expect { described_class.members(nil, nil) }.to raise_error(Puppet::Error, /emergency_start/)
    end

    context 'with a member that was Synced in its last run' do
      galera = PuppetX::Galera
      let(:look) { galera::Unit::Look.new(main_pid: Process.pid) }
      let(:status) { described_class.of('c1', nil) }

      before do
        synced = { cluster_status: 'Primary', local_state: 'Synced' }
        root['variables'].merge!('service_name' => { value: 'mariadb' },
                                 'seen' => { value: { running: true, **synced } })
        write('one', root.merge('actions' => {}))
        stub_const('PuppetX::Galera::WatcherReport::DIRECTORY', Puppet[:statedir])
        allow(galera::Unit).to receive(:new).and_return(instance_double(galera::Unit, look: look))
        fake_server = instance_double(galera::Server, status: galera::Server::Status.new(**synced))
        allow(galera::Server).to receive(:new).and_return(fake_server)
      end

      def watcher_reports(health, age: 0, codes: [], **seen)
        path = File.join(Puppet[:statedir], 'one.status')
        File.write(path, JSON.generate(cluster: 'c1', health: health, codes: codes, seen: seen))
        FileUtils.touch(path, mtime: Time.now - age)
      end

      it 'shows that its server is stopped now, and the way out' do
        look.main_pid = 0
        expect(described_class.table(status)).to include('c1: degraded', 'is stopped', 'emergency_start')
        expect(described_class.members('c1', nil)).to have_attributes(health: 'degraded', size: 1)
      end

      { 'held' => 'maintenance', 'running' => 'degraded' }.each do |seen, shown|
        it "is #{shown} during a maintenance if its server is stopped now, and the watcher saw it #{seen}" do
          look.main_pid = 0
          watcher_reports('maintenance', server: seen)
          expect(status).to include('health' => shown)
        end
      end

      { 'healthy' => 'healthy', 'degraded' => 'degraded', '' => 'unknown' }.each do |received, shown|
        it "is #{shown} if the watcher has received '#{received}'" do
          watcher_reports(received)
          expect(status).to include('health' => shown)
        end
      end

      it 'shows a pause, which does not make the cluster blocked' do
        known = { 'seen' => {}, 'service_name' => 'mariadb', 'the_outlook' => { 'pause' => { 'text' => 'paused' } } }
        write('one', root.merge('variables' => root['variables'].merge(known.transform_values { { 'value' => _1 } })))
        watcher_reports('degraded')
        expect(described_class.table(status)).to include('c1: degraded', 'the cluster was paused')
      end

      it 'does not trust an old report' do
        watcher_reports('healthy', age: 20)
        expect(status).to include('health' => 'unknown')
      end

      it 'needs no orchestrator to know that clients are refused' do
        watcher_reports('', codes: ['clients_refused'], client_reason: 'init_connect fails')
        expect(described_class.table(status)).to include('c1: degraded', 'init_connect fails')
      end
    end

    it 'leaves out what is no state, and what is in no cluster' do
      allow(Puppet).to receive(:warning)
      File.write(File.join(Puppet[:statedir], 'galera', 'broken.json'), '{')
      write('alone', root.merge('variables' => {}))
      expect(described_class.of(nil, nil)['clusters']).to be_empty
      expect(Puppet).to have_received(:warning).with(/broken\.json/)
    end
  end
end
