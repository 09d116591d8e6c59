# frozen_string_literal: true

require_relative '../../support/acts'

RSpec.describe 'The types of planned work' do
  include_context 'with acts'

  let(:obstacle) { instance_double(PuppetX::Galera::StopObstacle, reason: nil) }

  before do
    %i[galera_stop galera_reboot].each { |name| Puppet::Type.type(name).provider(:mariadb) }
    allow(PuppetX::Galera::StopObstacle).to receive(:new).and_return(obstacle)
    allow(unit).to receive(:look).and_return(look('active', running: true))
    state.release
  end

  def act(type, parameters = {})
    made = Puppet::Type.type(type).new({ name: 'x', run: 'n' }.merge(parameters))
    allow(made.provider).to receive_messages(state: state, server: server, unit: unit)
    made
  end

  describe 'galera_stop' do
    it 'holds the server before it stops it, and gives it time to stop cleanly' do
      allow(unit).to receive(:stop) { expect(state.held?).to be true }
      expect(apply(act(:galera_stop)).changed).to be true
      expect(unit).to have_received(:stop).with(patience: 900)
    end

    it 'changes nothing on a server that is stopped and held' do
      state.hold
      allow(unit).to receive(:look).and_return(look('inactive'))
      expect(apply(act(:galera_stop)).changed).to be false
    end

    it 'reports an obstacle, and leaves the server running' do
      allow(obstacle).to receive(:reason).with(members: 3).and_return('a state transfer is under way')
      made = act(:galera_stop, members: 3)
      expect(apply(made)).to have_attributes(changed: false, failed: false)
      expect([made.plan_data['reason'], state.held?]).to eq(['a state transfer is under way', false])
    end

    it 'stops a server that has all the weight only with the whole cluster' do
      allow(PuppetX::Galera::StopObstacle).to receive(:new).and_call_original
      allow(PuppetX::Galera::Reach).to receive(:connected?).and_return(false)
      heavy = PuppetX::Galera::Server::Status.new(**synced.to_h, cluster_size: 3, weight: 2, cluster_weight: 2)
      allow(server).to receive_messages(status: heavy, execute: '')
      expect([3, 1].map { |members| apply(act(:galera_stop, members: members)).changed }).to eq([false, true])
    end

    it 'does nothing for another agent run' do
      expect(apply(act(:galera_stop, run: 'earlier')).changed).to be false
      expect(state.held?).to be false
    end

    context 'with settle' do
      let(:clock) { [0] }

      before do
        allow(PuppetX::Galera::Command).to receive(:monotonic) { clock[0] }
        allow(Kernel).to receive(:sleep) { |seconds| clock[0] += seconds }
      end

      def stop_time(last_write:)
        allow(server).to receive(:status) { synced.dup.tap { |status| status.seqno = [clock[0], last_write].min * 2 } }
        apply(act(:galera_stop, settle: 30))
        expect(unit).to have_received(:stop)
        clock[0]
      end

      it('waits for two seconds without a write') { expect(stop_time(last_write: 5)).to eq(7) }
      it('stops at the limit if the writes go on') { expect(stop_time(last_write: 99)).to eq(30) }
    end
  end

  describe 'galera_reboot' do
    let(:mark) { File.join(directory, 'rebooted') }

    it 'runs the command' do
      expect(apply(act(:galera_reboot, command: "touch #{mark}")).changed).to be true
      expect(File).to exist(mark)
    end

    it 'does not reboot for another agent run, as after the boot' do
      apply(act(:galera_reboot, run: 'earlier', command: "touch #{mark}"))
      expect(File).not_to exist(mark)
    end

    it 'does not reboot if the file that asked for it is gone' do
      apply(act(:galera_reboot, files: [File.join(directory, 'gone')], command: "touch #{mark}"))
      expect(File).not_to exist(mark)
      apply(act(:galera_reboot, files: [directory], command: "touch #{mark}"))
      expect(File).to exist(mark)
    end

    it 'reports an obstacle instead' do
      allow(obstacle).to receive(:reason).with(members: 3).and_return('too few')
      made = act(:galera_reboot, members: 3, command: "touch #{mark}")
      apply(made)
      expect([made.plan_data['reason'], File.exist?(mark)]).to eq(['too few', false])
    end

    it 'fails with the message of the command' do
      status = apply(act(:galera_reboot, command: 'echo inhibited >&2; exit 1'))
      expect(status.events.first.message).to include('reboot_command failed: inhibited')
    end

    it 'accepts that the shutdown ends the command' do
      expect(apply(act(:galera_reboot, command: 'kill -TERM $$')).failed).to be false
    end

    it 'is refused in a catalog' do
      expect { Puppet::Type.type(:galera_reboot).new(name: 'x') }.to raise_error(/see the class galera::reboot/)
    end
  end
end
