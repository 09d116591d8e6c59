# frozen_string_literal: true

require_relative '../../support/acts'

RSpec.describe 'The type galera_bootstrap' do
  include_context 'with acts'

  def bootstrap(grant: 'g1', **parameters)
    @resource = resource(:galera_bootstrap,
                         { grant: grant, nonce: 'n', boot_id: boot_id, user: Etc.getpwuid.name }.merge(parameters))
    apply(@resource)
  end

  # The start consumes the token, as start-mariadbd does.
  def start_well
    allow(unit).to receive(:start) do
      File.unlink(File.join(state.path, 'token/bootstrap'))
      allow(unit).to receive(:look).and_return(look('active', running: true))
      allow(server).to receive(:status).and_return(synced)
    end
  end

  it 'starts once by a grant' do
    start_well
    expect(bootstrap.changed).to be true
    expect(@resource.plan_data).to include('grant' => 'g1', 'started' => true, 'synced' => true, 'cluster_size' => 1,
                                           'state_uuid' => 'U', 'reason' => nil)
    expect(bootstrap.changed).to be false
    expect(@resource.plan_data).to include('started' => true, 'reason' => /was already used on this node/)
    expect(unit).to have_received(:start).once
  end

  it 'says whether an earlier run has used the grant when it is skipped' do
    skipped = -> { resource(:galera_bootstrap, { grant: 'g1', nonce: 'n', boot_id: boot_id }).plan_data_if_skipped }
    expect(skipped.call).to include('grant' => 'g1', 'started' => false, 'reason' => /the bootstrap was skipped/)
    start_well
    bootstrap
    expect(skipped.call).to include('grant' => 'g1', 'started' => true)
  end

  describe 'with data of a cluster' do
    before do
      File.write(File.join(directory, 'grastate.dat'), "uuid: #{boot_id}\nseqno: 5\nsafe_to_bootstrap: 0\n")
      start_well
    end

    it 'tells all who come to the cluster in which run it was started again' do
      allow(server).to receive(:note_start)
      bootstrap(state_uuid: boot_id)
      expect(server).to have_received(:note_start).with('n').once
    end

    it 'has started it, though its members cannot be told' do
      allow(server).to receive(:note_start).and_raise(Puppet::Error, 'MariaDB: disk full')
      allow(Puppet).to receive(:warning)
      expect([bootstrap(state_uuid: boot_id).failed, @resource.plan_data['synced']]).to eq([false, true])
      expect(Puppet).to have_received(:warning).with(/could not be recorded in .*: MariaDB: disk full/)
    end
  end

  # A run that was killed has left the mark, and what came after it.
  describe 'with a grant that an earlier run marked as used' do
    before { state.use_grant('g1') }

    def started_of_second_run
      expect(bootstrap.changed).to be false
      expect(@resource.plan_data['reason']).to match(/was already used on this node/)
      @resource.plan_data['started']
    end

    it 'has started while mariadbd runs that was called for a new cluster, and not when it was called without' do
      allow(unit).to receive(:look).and_return(look('activating', running: true))
      allow(unit).to receive(:makes_new_cluster?).and_return(true, false)
      expect(Array.new(2) { started_of_second_run }).to eq([true, false])
    end

    it 'is about to start while the token waits for a start that was asked for' do
      state.write_token(grant: 'g1', boot_id: boot_id, user: Etc.getpwuid.name)
      allow(unit).to receive(:look).and_return(look('activating', job: true))
      expect([started_of_second_run, state.token]).to eq([true, 'g1'])
    end

    it 'has started on a node that was in a cluster since, though nothing runs' do
      File.write(File.join(directory, 'grastate.dat'), "uuid: 6ccbd2e1-52e0-4556-997b-db403b6cfe72\nseqno: -1\n")
      expect(started_of_second_run).to be true
    end

    it 'has not started on a node that never was in a cluster' do
      expect(started_of_second_run).to be false
    end

    it 'takes the token back that nobody consumed, so that it never starts' do
      state.write_token(grant: 'g1', boot_id: boot_id, user: Etc.getpwuid.name)
      expect([started_of_second_run, state.token, state.unspent?('g1')]).to eq([false, nil, true])
      expect(started_of_second_run).to be false
    end

    it 'leaves the token of another grant alone' do
      state.write_token(grant: 'g2', boot_id: boot_id, user: Etc.getpwuid.name)
      started_of_second_run
      expect(state.token).to eq('g2')
    end
  end

  it 'has the grant marked and the token written when it starts' do
    seen = nil
    allow(unit).to receive(:start) { seen = [state.grant_used?('g1'), state.token, state.held?] }
    bootstrap
    expect(seen).to eq(['g1', true].then { |id, yes| [yes, id, false] })
  end

  {
    'another run' => [{ nonce: 'm' }, /for another agent run/],
    'another boot' => [{ boot_id: '6ccbd2e1-52e0-4556-997b-db403b6cfe73' }, /is for boot/],
    'a grant for a running server' => [{ running: true }, /is running/],
    'an interrupted installation' => [{ interrupted: true }, /snapshot was interrupted/]
  }.each do |what, (circumstances, reason)|
    it "refuses #{what} without a failure" do
      allow(unit).to receive(:look).and_return(look('active', running: true)) if circumstances.delete(:running)
      state.installing = { 'datadir' => '/x' } if circumstances.delete(:interrupted)
      status = bootstrap(**circumstances)
      expect([status.changed, status.failed, state.grant_used?('g1')]).to eq([false, false, false])
      expect(@resource.plan_data).to include('started' => false, 'reason' => reason)
    end
  end

  it 'gives up the state UUID for a new history, and the data keeps its own word until the cluster is there' do
    FileUtils.mkdir_p([File.join(directory, 'mysql'), File.join(directory, 'shop')])
    File.write(File.join(directory, 'shop/a.ibd'), 'x')
    File.write(File.join(directory, 'grastate.dat'),
               "version: 2.1\nuuid:    #{boot_id}\nseqno:   7\nsafe_to_bootstrap: 0\n")
    seen = nil
    allow(unit).to receive(:start) do
      seen = [File.read(File.join(directory, 'grastate.dat')), state.new_history['given_up'],
              resource(:galera_observe).plan_data['transfer_interrupted']]
    end
    bootstrap(new_history: true)
    expect(seen).to eq(["version: 2.1\nuuid:    #{PuppetX::Galera::Server::NULL_UUID}\nseqno:   -1\n" \
                        "safe_to_bootstrap: 1\n", boot_id, false])
  end

  it 'leaves no token behind when the start fails before mariadbd took it, and holds again' do
    allow(unit).to receive(:start) { allow(unit).to receive(:look).and_return(look('failed')) }
    expect(bootstrap.failed).to be true
    expect([state.token, state.held?]).to eq([nil, true])
    expect(@resource.plan_data).to include('started' => false, 'synced' => false, 'reason' => /no such thing/)
  end

  # mariadbd takes its token, and ends after it has written +files+ into the data directory.
  def start_that_fails(files = {})
    allow(unit).to receive(:start) do
      File.unlink(File.join(state.path, 'token/bootstrap'))
      files.each { |name, text| File.write(File.join(directory, name), text) }
      allow(unit).to receive(:look).and_return(look('failed'))
    end
    expect(bootstrap.failed).to be true
  end

  it 'has started a cluster when its server fails as the first member of one' do
    start_that_fails('grastate.dat' => "uuid: 6ccbd2e1-52e0-4556-997b-db403b6cfe72\nseqno: -1\n")
    expect([@resource.plan_data, state.held?]).to match([include('started' => true, 'synced' => false), false])
  end

  it 'has started nothing when mariadbd refuses its configuration, and holds again' do
    start_that_fails
    expect([@resource.plan_data, state.held?]).to match([include('started' => false, 'reason' => /no such/), true])
  end

  it 'is refused where the data is not what was reported' do
    found = 'e3c2ec68-e68e-11f1-bda3-a7f5841afcbc'
    File.write(File.join(directory, 'grastate.dat'), "uuid: #{found}\nseqno: 5\nsafe_to_bootstrap: 0\n")
    bootstrap(state_uuid: '8bcf4a34-aedb-14e5-bcc3-d3e36277729f')
    expect(unit).not_to have_received(:start)
    expect(@resource.plan_data).to include('started' => false, 'reason' => /a different state UUID than this node/)
  end

  it 'is refused while another file makes the server one of another cluster' do
    other_file_says("wsrep_cluster_name is 'other'")
    bootstrap(config_file: '/etc/mysql/own.cnf')
    expect(unit).not_to have_received(:start)
    expect(@resource.plan_data).to include('started' => false, 'reason' => "wsrep_cluster_name is 'other'")
  end

  it 'may have been used while the service is still starting, though its token is there' do
    allow(unit).to receive(:look).and_return(look('inactive'), look('inactive'), look('activating', running: true))
    bootstrap(watch: 0)
    expect(@resource.plan_data).to include('started' => true, 'synced' => false)
    expect(state.token).to eq('g1')
  end

  it 'fails where there is no such service' do
    allow(unit).to receive(:look).and_return(look('inactive', loaded: 'not-found'))
    expect(bootstrap.failed).to be true
  end

  it 'touches nothing in a simulation' do
    bootstrap(noop: true)
    expect([state.grant_used?('g1'), @resource.plan_data['started']]).to eq([false, false])
  end
end
