# frozen_string_literal: true

require_relative '../../support/acts'

RSpec.describe 'The type galera_member' do
  include_context 'with acts'

  it 'changes nothing on a Synced node' do
    state.release
    allow(unit).to receive(:look).and_return(look('active', running: true))
    allow(server).to receive(:status).and_return(synced)
    made = resource(:galera_member)
    expect(apply(made).changed).to be false
    expect(made.plan_data).to include('synced' => true, 'failed' => false, 'reason' => nil, 'progress' => nil)
  end

  it 'warns before it starts a server on the data of a newer one' do
    allow(PuppetX::Galera::DataRelease).to receive(:warning).with(directory).and_return('last used by MariaDB 11.8')
    allow(Puppet).to receive(:warning)
    allow(unit).to receive(:start) do
      allow(unit).to receive(:look).and_return(look('active', running: true))
      allow(server).to receive(:status).and_return(synced)
    end
    expect(apply(resource(:galera_member)).changed).to be true
    expect(Puppet).to have_received(:warning).with('Galera_member[x]: last used by MariaDB 11.8')
  end

  it 'does not stop a running server that could not join again for lack of stunnel' do
    file = File.join(directory, 'galera.cnf').tap { |path| File.write(path, "[sst]\nssl-mode = STUNNEL_IS_MISSING\n") }
    allow(unit).to receive(:look).and_return(look('active', running: true))
    allow(server).to receive(:status).and_return(synced)
    made = resource(:galera_member, config_file: file, restart: true, members: 1)
    allow(made.provider).to receive(:contradiction)
    expect(apply(made).failed).to be true
    expect(made.plan_data['reason']).to include('stunnel is not installed')
    expect(unit).not_to have_received(:stop)
  end

  it 'destroys a token that was left before it starts' do
    state.write_token(grant: 'g1', boot_id: boot_id, user: Etc.getpwuid.name)
    seen = nil
    allow(unit).to receive(:start) do
      seen = [state.token, state.held?]
      allow(unit).to receive(:look).and_return(look('active', running: true))
      allow(server).to receive(:status).and_return(synced)
    end
    expect(apply(resource(:galera_member)).changed).to be true
    expect(seen).to eq([nil, false])
  end

  it 'starts nothing when nobody answers whom it could join, which is no change' do
    answers = [PuppetX::Galera::Reach::Answer.new('10.0.0.2', :nobody, 'connection refused'),
               PuppetX::Galera::Reach::Answer.new('db3', :unknown, 'it cannot be resolved')]
    allow(PuppetX::Galera::Reach).to receive(:ask).with(%w[10.0.0.2 db3], 4567).and_return(answers)
    made = resource(:galera_member, peers: %w[10.0.0.2 db3])
    expect(apply(made).changed).to be false
    expect(unit).not_to have_received(:start)
    expect(made.plan_data).to include('failed' => true, 'synced' => false)
    expect(made.plan_data['reason']).to eq('none of 10.0.0.2 (connection refused), db3 (it cannot be resolved) ' \
                                           'answers on port 4567: there is no running member to join')
    expect(state.held?).to be true
  end

  it 'puts a view aside that the server had not applied, and still takes interrupted DDL for what it is' do
    { 'grastate.dat' => "uuid: #{PuppetX::Galera::Server::NULL_UUID}\nseqno: -1\n", 'galera-ready' => '',
      'gvwstate.dat' => "view_id: 3 a 5\n" }.each { |name, text| File.write("#{directory}/#{name}", text) }
    components = instance_double(PuppetX::Galera::Components, unapplied_view?: true)
    allow(PuppetX::Galera::Components).to receive(:new).and_return(components)
    allow(unit).to receive(:start) { allow(unit).to receive(:look).and_return(look('active', running: true)) }
    allow(server).to receive(:status).and_return(synced)
    apply(resource(:galera_member))
    expect(File).not_to exist("#{directory}/gvwstate.dat")
    expect(PuppetX::Galera::DataMarks.new(PuppetX::Galera::Datadir.new(directory)))
      .to have_attributes(suspect?: false, needs_transfer?: true)
  end

  describe 'with rows that the others never got' do
    let(:uuid) { 'e3c2ec68-e68e-11f1-bda3-a7f5841afcbc' }
    let(:datadir) { PuppetX::Galera::Datadir.new(directory) }
    let(:marks) { PuppetX::Galera::DataMarks.new(datadir) }
    let(:copies) { instance_double(PuppetX::Galera::KeptCopies, make: '/data.diverged-1', check: nil) }
    let(:components) { instance_double(PuppetX::Galera::Components, forget: true, unapplied_view?: false) }
    let(:starts) { [] }

    before do
      File.write(File.join(directory, 'grastate.dat'), "uuid: #{uuid}\nseqno: 112\nsafe_to_bootstrap: 0\n")
      File.write(File.join(directory, 'galera-last-view'), "view_id: 3 a 5\nbootstrap: 1\nmember: a 0\n")
      File.write(File.join(directory, 'galera-ready'), '')
      FileUtils.mkdir(File.join(directory, 'shop'))
      File.write(File.join(directory, 'shop/orders.ibd'), 'rows')
      allow(PuppetX::Galera::KeptCopies).to receive(:new).and_return(copies)
      allow(PuppetX::Galera::Components).to receive(:new).and_return(components)
      allow(unit).to receive(:stop) { allow(unit).to receive(:look).and_return(look('inactive')) }
      allow(unit).to receive(:start) do
        starts << [*datadir.recorded_position, marks.needs_transfer?, marks.forced?]
        allow(unit).to receive(:look).and_return(look('active', running: true))
      end
      allow(server).to receive(:status).and_return(synced)
    end

    it 'restarts for a full transfer only if another member has the data' do
      state.release
      allow(unit).to receive(:look).and_return(look('active', running: true))
      expect(apply(resource(:galera_member, restart: true, full_transfer: true)).changed).to be false
      allow(server).to receive(:status).and_return(synced.dup.tap { |status| status.with_data = 2 })
      apply(resource(:galera_member, restart: true, full_transfer: true))
      expect(starts).to eq([[uuid, -1, true, false]])
    end

    it 'never joins incrementally, and keeps its state UUID until Galera has found a donor' do
      apply(resource(:galera_member, full_transfer: true))
      expect(starts).to eq([[uuid, -1, true, false]])
      expect(components).to have_received(:forget)
    end

    it 'copies its data once, however often it tries' do
      2.times do
        apply(resource(:galera_member, full_transfer: true))
        unit.stop(patience: 0)
      end
      expect(starts.length).to eq(2)
      expect(copies).to have_received(:make).once
    end

    context 'without room for a copy' do
      before do
        %i[check make].each do |step|
          allow(copies).to receive(step).and_raise(PuppetX::Galera::KeptCopies::NotKept, 'no room')
        end
        state.release
      end

      it 'S31: is not started, and stays held' do
        made = resource(:galera_member, full_transfer: true)
        expect(apply(made).failed).to be true
        expect([starts, state.held?, marks.needs_transfer?]).to eq([[], true, false])
        expect(made.plan_data).to include('unkept' => 'no room', 'started' => false)
      end

      it 'is not stopped' do
        allow(unit).to receive(:look).and_return(look('active', running: true))
        allow(server).to receive(:status).and_return(synced.dup.tap { |status| status.with_data = 2 })
        expect(apply(resource(:galera_member, restart: true, full_transfer: true)).failed).to be true
        expect(unit).not_to have_received(:stop)
      end

      it 'joins with a warning if a parameter allows that' do
        allow(Puppet).to receive(:warning)
        expect(Puppet).to receive(:warning).with(/it is not kept.*: no room/)
        apply(resource(:galera_member, full_transfer: true, keep: 'if_possible'))
        expect(starts.length).to eq(1)
      end

      it 'joins if an operator has given the data up, and records the rebuild' do
        apply(resource(:galera_member, full_transfer: true, keep: 'never', rebuild: '0.7'))
        expect([starts.length, state.rebuilt]).to eq([1, '0.7'])
      end
    end

    it 'S31: copies data that Galera has rejected, although the plan asks for nothing' do
      datadir.forget_history
      apply(resource(:galera_member))
      expect(copies).to have_received(:make).once
    end

    it 'keeps its position unless the plan requests a full transfer' do
      apply(resource(:galera_member))
      expect(starts).to eq([[uuid, 112, false, false]])
    end
  end

  it 'starts when one of them answers' do
    answer = PuppetX::Galera::Reach::Answer.new('10.0.0.2', :somebody, 'it answers')
    allow(PuppetX::Galera::Reach).to receive(:ask).and_return([answer])
    allow(unit).to receive(:start) do
      allow(unit).to receive(:look).and_return(look('active', running: true))
      allow(server).to receive(:status).and_return(synced)
    end
    expect(apply(resource(:galera_member, peers: ['10.0.0.2'])).changed).to be true
    expect(unit).to have_received(:start)
  end

  it 'lets others start before it, held until then' do
    allow(Kernel).to receive(:sleep).with(2) { expect(state.held?).to be true }
    allow(unit).to receive(:start) do
      expect(Kernel).to have_received(:sleep).with(2)
      allow(unit).to receive(:look).and_return(look('active', running: true))
      allow(server).to receive(:status).and_return(synced)
    end
    expect(apply(resource(:galera_member, delay: 2)).failed).to be_falsey
    expect(unit).to have_received(:start)
  end

  describe 'with the history of a cluster' do
    let(:history) { 'e3c2ec68-e68e-11f1-bda3-a7f5841afcbc' }
    let(:beginning) do
      instance_double(PuppetX::Galera::Snapshot::Beginning, digest: 'what it began with', enter: true)
    end

    before do
      allow(PuppetX::Galera::Snapshot::Beginning).to receive(:new).and_return(beginning)
      allow(unit).to receive(:start) do
        expect(state.held?).to be false
        allow(unit).to receive(:look).and_return(look('active', running: true))
        allow(server).to receive(:status).and_return(synced)
      end
    end

    def join(began_with)
      apply(resource(:galera_member, history: history, beginning: began_with))
    end

    it 'enters it, while the member is held, with data that the cluster began with' do
      allow(beginning).to receive(:enter) { state.held? || raise('it is not held') }
      expect(join('what it began with').changed).to be true
      expect(beginning).to have_received(:enter).with(history, user: 'mysql')
    end

    it 'takes all with other data' do
      expect(join('something else').changed).to be true
      expect(beginning).not_to have_received(:enter)
    end

    it 'leaves the data alone that a server may be started on at any time' do
      state.release
      join('what it began with')
      expect(beginning).not_to have_received(:enter)
    end
  end

  it 'lifts the hold of a server that runs, and does not start it' do
    allow(unit).to receive(:look).and_return(look('active', running: true))
    allow(server).to receive(:status).and_return(synced)
    expect(apply(resource(:galera_member)).changed).to be true
    expect(state.held?).to be false
    expect(unit).not_to have_received(:start)
  end

  it 'stops a server that runs in no component, and starts it anew' do
    running = true
    state.release
    allow(unit).to receive(:look) { look(running ? 'active' : 'inactive', running: running) }
    allow(unit).to receive(:stop) { running = false }
    allow(unit).to receive(:start) do
      running = true
      allow(server).to receive(:status).and_return(synced)
    end
    File.write(File.join(directory, 'galera.cache'), '')
    lost = PuppetX::Galera::Server::Status.new(sql: 'ok', cluster_status: 'Disconnected', local_state: 'Initialized')
    allow(server).to receive(:status).and_return(lost)
    expect(apply(resource(:galera_member)).changed).to be true
    expect(unit).to have_received(:stop).ordered
    expect(unit).to have_received(:start).ordered
    expect(File.exist?(File.join(directory, 'galera.cache'))).to be false
  end

  describe 'with a server that runs without Galera' do
    let(:uuid) { 'e3c2ec68-e68e-11f1-bda3-a7f5841afcbc' }

    before do
      running = true
      state.release
      File.write(File.join(directory, 'grastate.dat'), "uuid: #{uuid}\nseqno: 112\nsafe_to_bootstrap: 0\n")
      allow(unit).to receive(:look) { look(running ? 'active' : 'inactive', running: running) }
      allow(unit).to receive(:stop) { running = false }
      outside = PuppetX::Galera::Server::Status.new(sql: 'ok', cluster_status: 'Disconnected', galera: false)
      allow(server).to receive(:status).and_return(outside)
      allow(PuppetX::Galera::Reach).to receive_messages(connected?: false, any?: true)
    end

    def anew(peers = ['10.0.0.2'])
      apply(resource(:galera_member, anew: true, peers: peers, config_file: '/etc/mysql/own.cnf'))
    end

    it 'stops and holds it, and keeps the rows that nobody else has' do
      other_file_says(nil)
      2.times { expect(anew.events.last.message).to match(/ran without Galera.*save the data that you need/) }
      expect([unit.look.running?, state.held?]).to eq([false, true])
      expect(PuppetX::Galera::Datadir.new(directory).recorded_position.uuid).to eq(uuid)
      expect(unit).not_to have_received(:start)
    end
  end

  describe 'with anew, of a server that runs and is not Primary' do
    before do
      running = true
      state.release
      allow(unit).to receive(:look) { look(running ? 'activating' : 'inactive', running: running) }
      allow(unit).to receive(:stop) { running = false }
      allow(unit).to receive(:start) { running = true }
      allow(PuppetX::Galera::Reach).to receive_messages(connected?: false, any?: true)
    end

    def anew
      apply(resource(:galera_member, anew: true, peers: ['10.0.0.2'], watch: 0))
    end

    it 'starts it anew when it is connected to nobody though somebody is there' do
      anew
      expect(unit).to have_received(:stop).ordered
      expect(unit).to have_received(:start).ordered
    end

    { 'one that is connected, as by a state transfer' => { connected?: true },
      'one to which nobody answers' => { any?: false } }.each do |which, found|
      it "leaves #{which}" do
        allow(PuppetX::Galera::Reach).to receive_messages(found)
        anew
        expect(unit).not_to have_received(:stop)
      end
    end

    it 'leaves one that recovers from a crash, and has yet to look for the others' do
      allow(unit).to receive(:prepares?).and_return(true)
      anew
      expect(unit).not_to have_received(:stop)
    end

    it 'leaves one that does not tell whether it is Primary' do
      %w[refused denied].each do |answer|
        allow(server).to receive(:status).and_return(PuppetX::Galera::Server::Status.new(sql: answer))
        anew
      end
      expect(unit).not_to have_received(:stop)
    end

    it 'leaves one that has become Primary' do
      allow(server).to receive(:status).and_return(synced)
      anew
      expect(unit).not_to have_received(:stop)
    end
  end

  [[false, {}], [true, { restart: true, members: 1 }]].each do |running, parameters|
    it "fails, and leaves a server that #{running ? 'runs' : 'does not run'}, while another file has the last word" do
      allow(unit).to receive(:look).and_return(look(running ? 'active' : 'inactive', running: running))
      allow(server).to receive(:status).and_return(synced) if running
      other_file_says("wsrep_cluster_name is 'other'")
      made = resource(:galera_member, parameters.merge(config_file: '/etc/mysql/own.cnf'))
      status = apply(made)
      expect(status.failed).to be true
      how = running ? 'was not restarted and keeps running with its old settings' : 'was not started'
      expect(status.events.last.message).to include("mariadb.service #{how}: wsrep_cluster_name is 'other'")
      expect(unit).not_to have_received(:stop)
      expect(unit).not_to have_received(:start)
      expect(made.plan_data).to include('failed' => true, 'reason' => "wsrep_cluster_name is 'other'")
    end
  end

  it 'restarts a server that is to take up what has changed, when all are there' do
    running = true
    state.release
    allow(unit).to receive(:look) { look(running ? 'active' : 'inactive', running: running) }
    allow(unit).to receive(:stop) { running = false }
    allow(unit).to receive(:start) { running = true }
    allow(server).to receive(:status).and_return(synced)
    made = resource(:galera_member, restart: true, members: 1)
    expect(apply(made).changed).to be true
    expect(made.plan_data).to include('started' => true, 'synced' => true)
    expect(unit).to have_received(:stop).with(patience: 900).ordered
    expect(unit).to have_received(:start).ordered
  end

  it 'finishes a restart whose shutdown has outlasted an agent run' do
    state.release
    allow(unit).to receive(:look).and_return(look('deactivating', running: true))
    allow(unit).to receive(:stop) { allow(unit).to receive(:look).and_return(look('inactive')) }
    allow(unit).to receive(:start) do
      allow(unit).to receive(:look).and_return(look('active', running: true))
      allow(server).to receive(:status).and_return(synced)
    end
    apply(made = resource(:galera_member, restart: true, members: 3))
    expect(made.plan_data).to include('started' => true, 'synced' => true)
  end

  it 'touches the data only when an earlier shutdown and an earlier recovery have ended' do
    allow(unit).to receive(:look).and_return(look('failed').tap { |one| one.given_up = 4711 })
    allow(server).to receive(:status).and_return(synced)
    expect(unit).to(receive(:stop).ordered { allow(unit).to receive(:look).and_return(look('inactive')) })
    expect(state).to receive(:await_recovery).ordered
    expect(state).to receive(:withdraw_token).ordered
    allow(unit).to receive(:start) { allow(unit).to receive(:look).and_return(look('active', running: true)) }
    apply(resource(:galera_member))
  end

  it 'does not restart a server that misses others' do
    state.release
    allow(unit).to receive(:look).and_return(look('active', running: true))
    allow(server).to receive(:status).and_return(synced)
    made = resource(:galera_member, restart: true, members: 3)
    expect(apply(made).changed).to be false
    expect(made.plan_data).to include('started' => false,
                                      'reason' => 'its component has 1 of 3 members: it was not restarted')
    expect(unit).not_to have_received(:stop)
  end

  it 'fails in the words of mariadbd' do
    allow(unit).to receive(:look).and_return(look('failed'))
    made = resource(:galera_member)
    expect(apply(made).failed).to be true
    expect(made.plan_data).to include('synced' => false, 'failed' => true, 'reason' => /no such thing/)
  end

  it 'ends well when it found nobody Primary, and says so' do
    allow(unit).to receive_messages(look: look('failed'), journal: [
                                      "[ERROR] WSREP: gcs.cpp:gcs_open():1701: Failed to open channel 'c': -110"
                                    ])
    made = resource(:galera_member)
    expect(apply(made).failed).to be false
    expect(made.plan_data).to include('synced' => false, 'failed' => true, 'reason' => /Failed to open channel/)
  end

  it 'ends well when the transfer outlasts the watch, and shows how far it is' do
    allow(unit).to receive(:start) { allow(unit).to receive(:look).and_return(look('activating', running: true)) }
    made = resource(:galera_member, watch: 0)
    expect(apply(made).failed).to be false
    expect(made.plan_data).to include('synced' => false, 'failed' => false, 'reason' => /activating/,
                                      'progress' => include('unit_state' => 'activating', 'bytes' => Integer))
  end
end
