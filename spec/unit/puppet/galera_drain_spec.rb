# frozen_string_literal: true

require_relative '../../support/acts'

# The SQL that finds and closes sessions runs against a real server in the lab's scenario `load-balancer`.
RSpec.describe 'galera_drain' do
  include_context 'with acts'

  let(:sessions) { instance_double(PuppetX::Galera::Drain::Sessions, count: 0, close_idle: nil) }
  let(:marker) { File.join(state.path, 'drained') }
  let(:checks) { File.join(directory, 'health-checks.json') }
  let(:hook_output) { File.join(directory, 'hook') }
  let(:clock) { Struct.new(:now).new(1000.0) }

  before do
    Puppet::Type.type(:galera_drain).provider(:mariadb)
    stub_const('PuppetX::Galera::Drain::LoadBalancers::FILE', checks)
    allow(PuppetX::Galera::Drain::Sessions).to receive(:new).and_return(sessions)
    allow(PuppetX::Galera::Reach).to receive(:transferring?).and_return(false)
    allow(PuppetX::Galera::Command).to receive(:monotonic) { clock.now }
    allow(Kernel).to receive(:sleep) { |seconds| clock.now += seconds }
    allow(unit).to receive(:look).and_return(look('active', running: true).tap { |one| one.invocation = 'a1' })
    allow(server).to receive(:status).and_return(synced)
  end

  def resource(parameters)
    made = Puppet::Type.type(:galera_drain).new({ name: 'clients', ensure: 'drained' }.merge(parameters))
    allow(made.provider).to receive_messages(state: state, server: server, unit: unit)
    made
  end

  # The plan's data, with the failure's message if there is one
  def outcome(parameters = {})
    made = resource(parameters)
    status = apply(made)
    made.plan_data.merge(status.failed ? { 'failure' => status.events.first.message } : {}).compact
  end

  def waited
    clock.now - 1000
  end

  def record_check(changes = {})
    now = clock.now * 1000
    peer = { address: '192.0.2.1', available: true, answers: 9, since_ms: now - 9000, last_ms: now, interval_ms: 1000 }
    File.write(checks, JSON.generate([peer.merge(changes)]))
  end

  describe 'drained' do
    it 'takes no time without clients and health checks, and marks this start of the server' do
      expect(outcome).to eq('drained' => true, 'started' => true)
      expect([File.read(marker), waited]).to eq(["a1\n", 0])
    end

    it 'closes nothing while the writer waits for long work, and cuts that after the timeout' do
      report = { 'seen' => { 'writer' => 'writer' }, 'proxies' => { 'a' => { 'state' => 'writer' } },
                 'awaited_sessions' => [{ 'id' => 7, 'account' => 'app@a', 'work' => 'lock' }] }
      allow(PuppetX::Galera::WatcherReport).to receive(:all).and_return([report])
      allow(server).to receive(:execute).with(/offered = 2/, anything) { report.clear }
      expect(Puppet).to receive(:notice).once.with('the handover waits for a lock of app@a (session 7)')
      expect([outcome(timeout: 40)['drained'], waited]).to eq([true, 40.25])
      expect(sessions).to have_received(:close_idle).once
    end

    it 'runs the hook after the marker is written, with the names of the member' do
      allow(server).to receive(:options).and_return(['--wsrep-node-name=old', '--wsrep_node_name=db1; $(x)', '--flag'])
      outcome(command: %(echo "$(cat #{marker})|$GALERA_ACTION|$GALERA_NODE_NAME|$GALERA_PORT" > #{hook_output}))
      expect(File.read(hook_output)).to eq("a1|drain|db1; $(x)|3306\n")
    end

    it 'fails with the hook, without showing the command' do
      found = outcome(command: ': secret; echo no proxy >&2; exit 3')
      expect(found).to include('drained' => false, 'failure' => /drain_command failed: no proxy/)
      expect(found['failure']).not_to include('secret')
    end

    it 'limits the time of the hook' do
      killed = PuppetX::Galera::Command::Result.new(status: 137, timed_out: true)
      allow(PuppetX::Galera::Command).to receive(:run).with(any_args, hash_including(timeout: 30)).and_return(killed)
      expect(outcome(command: 'x', timeout: 0)).to include('failure' => /did not end within 30 seconds/)
    end

    it 'closes ever busier connections, and gives up at the timeout' do
      first_use = {}
      allow(sessions).to receive(:count).and_return(2)
      allow(sessions).to receive(:close_idle) { |seconds| first_use[seconds] ||= waited }
      expect(outcome(timeout: 60)).to include('drained' => true)
      expect([first_use, waited]).to eq([{ 5 => 0, 1 => 30, 0.05 => 45, 0 => 54 }, 60])
    end

    it 'closes nothing until the load balancer has had three answers, for three seconds' do
      record_check
      allow(Kernel).to receive(:sleep) do |seconds|
        clock.now += seconds
        record_check(available: false, answers: (waited * 4).to_i, since_ms: 1_000_000)
      end
      allow(sessions).to receive(:close_idle) { expect(waited).to eq(3) }
      expect(outcome).to include('drained' => true)
      expect(sessions).to have_received(:close_idle)
    end

    it 'stops waiting for a load balancer that no longer checks' do
      record_check
      outcome
      expect(waited).to eq(3.25)
    end

    it 'does not wait for a single check, or for rare ones' do
      [0, 60_000].each do |interval|
        record_check(interval_ms: interval)
        outcome
      end
      expect(waited).to eq(0)
    end

    it 'tries again while the server does not answer, and ends when it has gone' do
      allow(sessions).to receive(:close_idle).and_raise(Puppet::Error, 'MariaDB: too many connections')
      allow(server).to receive(:status) { waited < 1 ? synced : no_answer }
      expect(outcome).to include('drained' => true)
      expect(waited).to eq(1)
    end

    it 'is done at once for a server that is not running' do
      allow(unit).to receive(:look).and_return(look('inactive'))
      record_check
      expect(outcome(members: 3)).to include('drained' => true)
      expect(waited).to eq(0)
    end

    it 'changes nothing with --noop' do
      expect(outcome(noop: true)).to eq('drained' => false, 'started' => false)
    end

    it 'does not repeat the request of a killed run, but reports what that has begun' do
      expect(outcome(run: 'earlier')).to eq('drained' => false, 'started' => false)
      outcome(run: 'n')
      expect(outcome(run: 'earlier')).to eq('drained' => false, 'started' => true)
    end
  end

  describe 'an obstacle' do
    it 'changes nothing, and is no failure' do
      expect(outcome(members: 3, command: "touch #{hook_output}"))
        .to match('drained' => false, 'started' => false, 'reason' => /has 1 of the 3 members/)
      expect(File).not_to exist(hook_output)
    end

    it 'is a schema change that lasts, but not a short one' do
      allow(server).to receive(:execute).with(/PROCESSLIST/).and_return("7\t0\n", '')
      expect(outcome).to include('drained' => true)
      allow(server).to receive(:execute).with(/PROCESSLIST/).and_return("7\t12\n")
      expect(outcome).to include('drained' => false, 'reason' => /schema change has been running for 12 s \(thread 7/)
    end

    it 'is a donor or a joiner, but not a member that an operator has desynced' do
      synced.local_state = 'Joined'
      expect(outcome).to include('reason' => /catching up/)
      synced.local_state = 'Donor/Desynced'
      expect(outcome).to include('reason' => /donor/)
      allow(server).to receive(:execute).with(/wsrep_desync/).and_return("1\n")
      expect(outcome).to include('drained' => true)
    end

    it 'is a check that fails' do
      allow(server).to receive(:execute).and_raise(Puppet::Error, 'MariaDB: gone')
      expect(outcome).to include('drained' => false, 'reason' => 'cannot check for a schema change: MariaDB: gone')
    end

    it 'also counts if it comes up during the drain' do
      allow(sessions).to receive(:close_idle) { synced.local_state = 'Donor/Desynced' }
      expect(outcome).to match('drained' => false, 'started' => true, 'reason' => /donor/)
    end
  end

  describe 'serving' do
    before { outcome }

    it 'removes the marker when the receive queue is short, and then runs the hook' do
      allow(server).to receive(:execute).with(/recv_queue/) do
        expect(File).to exist(marker)
        "wsrep_local_recv_queue\t#{waited < 2 ? 500 : 3}\n"
      end
      expect(outcome(ensure: 'serving', command: "test ! -e #{marker} && echo $GALERA_ACTION > #{hook_output}"))
        .to eq('drained' => false, 'started' => false)
      expect([File.read(hook_output), waited]).to eq(["undrain\n", 2])
    end

    it 'waits for the load balancer' do
      record_check(available: false)
      outcome(ensure: 'serving')
      expect(waited).to be_positive
    end

    it 'fails with the hook' do
      expect(outcome(ensure: 'serving', command: 'false')).to include('failure' => /undrain_command failed/)
    end
  end

  it 'refuses bad parameters' do
    [{ timeout: -1 }, { members: 0 }, { command: "a\0b" }, { command: ['a'] }, { ensure: 'off' }].each do |parameters|
      expect { resource(parameters) }.to raise_error(Puppet::Error, /#{parameters.keys.first}/)
    end
  end
end
