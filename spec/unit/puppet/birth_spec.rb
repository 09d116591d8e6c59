# frozen_string_literal: true

require 'spec_helper'
require 'puppet'

# A first start of a cluster that fails, and one of a server that was in service before. systemd and SQL are doubles.
RSpec.describe 'The type galera_bootstrap at the birth of a cluster' do
  let(:directory) { Dir.mktmpdir }
  let(:config_file) { File.join(directory, '80-galera.cnf') }
  let(:state) { PuppetX::Galera::MemberState.new(File.join(directory, 'state'), File.join(directory, 'run')) }
  let(:server) do
    instance_double(PuppetX::Galera::Server, datadir: directory, status: alone, error_log: nil, missing_folders: [],
                                             options: [])
  end
  let(:alone) { PuppetX::Galera::Server::Status.new(sql: 'ok', galera: false, cluster_status: 'Disconnected') }
  let(:unit) { instance_double(PuppetX::Galera::Unit, name: 'mariadb.service', journal: ['[ERROR] no such thing']) }
  let(:boot_id) { '6ccbd2e1-52e0-4556-997b-db403b6cfe72' }
  let(:grastate) { File.join(directory, 'grastate.dat') }
  let(:settings) { instance_double(PuppetX::Galera::ServerSettings, contradiction: nil, bad_settings?: false) }
  let(:done) { [] }

  before do
    %i[statedir statefile transactionstorefile].each { |name| Puppet[name] = File.join(directory, name.to_s) }
    Puppet::Type.type(:galera_bootstrap).provider(:mariadb)
    allow(PuppetX::Galera::Observation).to receive(:boot_id).and_return(boot_id)
    allow(PuppetX::Plan::RunId).to receive(:of).and_return('n')
    allow(PuppetX::Galera::ServerSettings).to receive(:new).and_return(settings)
    File.write(config_file, '')
    runs(false)
    allow(unit).to receive(:stop) do
      done << 'stop'
      runs(false)
    end
    allow(unit).to receive(:start) { start_fails }
  end

  after { FileUtils.remove_entry(directory) }

  def runs(yes, active: yes ? 'active' : 'inactive')
    look = PuppetX::Galera::Unit::Look.new(active_state: active, sub_state: active, restarts: 0, load_state: 'loaded',
                                           main_pid: yes ? Process.pid : 0)
    allow(unit).to receive(:look).and_return(look)
  end

  # The first start consumes the token, and Galera writes its state before mariadbd gives up. A later one is plain.
  def start_fails
    done << (File.exist?(config_file) ? 'start' : 'start as before')
    return runs(true) unless state.token

    File.unlink(File.join(state.path, 'token/bootstrap'))
    File.write(grastate, "uuid: #{boot_id}\nseqno: -1\n")
    runs(false, active: 'failed')
  end

  def systemd_says(began, ready)
    out = "InactiveExitTimestampMonotonic=#{began}\nActiveEnterTimestampMonotonic=#{ready}\n"
    result = PuppetX::Galera::Command::Result.new(status: 0, out: out, err: '', timed_out: false)
    allow(PuppetX::Galera::Command).to receive(:run).and_call_original
    allow(PuppetX::Galera::Command).to receive(:run).with('systemctl', 'show', any_args).and_return(result)
  end

  def bootstrap(**parameters)
    @act = Puppet::Type.type(:galera_bootstrap).new(
      { name: 'x', datadir: directory, grant: 'g1', nonce: 'n', boot_id: boot_id, user: Etc.getpwuid.name,
        config_file: config_file }.merge(parameters)
    )
    allow(@act.provider).to receive_messages(state: state, server: server, unit: unit)
    catalog = Puppet::Resource::Catalog.new
    catalog.add_resource(@act)
    catalog.apply.report.resource_statuses[@act.ref]
  end

  it 'is no birth when the server never became ready: what Galera wrote is removed, and the node is held' do
    systemd_says(PuppetX::Galera::FirstStart.now * 2, 0)
    expect(bootstrap.failed).to be true
    expect(@act.plan_data).to include('started' => false, 'reason' => /no such thing/)
    expect([File.exist?(grastate), state.held?]).to eq([false, true])
  end

  it 'is one when the server was ready, for however short' do
    systemd_says(PuppetX::Galera::FirstStart.now * 2, PuppetX::Galera::FirstStart.now * 2)
    bootstrap
    expect(@act.plan_data).to include('started' => true)
    expect(File.exist?(grastate)).to be true
  end

  it 'keeps the data of a cluster that fails to start again' do
    File.write(grastate, "uuid: #{boot_id}\nseqno: 5\n")
    systemd_says(PuppetX::Galera::FirstStart.now * 2, 0)
    bootstrap(state_uuid: boot_id)
    expect(@act.plan_data).to include('started' => true)
    expect(File.exist?(grastate)).to be true
  end

  describe 'with a server in service' do
    before { runs(true) }

    it 'restarts it, with the token written before it stops' do
      allow(unit).to receive(:start) do
        done << state.token
        runs(true)
        allow(server).to receive(:status)
          .and_return(PuppetX::Galera::Server::Status.new(sql: 'ok', cluster_status: 'Primary', local_state: 'Synced'))
      end
      allow(server).to receive(:note_start)
      bootstrap(restart: true, new_history: true)
      expect(done).to eq(%w[stop g1])
      expect(@act.plan_data).to include('started' => true, 'synced' => true)
    end

    it 'starts it as it was before when the cluster does not start' do
      systemd_says(PuppetX::Galera::FirstStart.now * 2, 0)
      expect(bootstrap(restart: true, new_history: true).failed).to be true
      expect(done).to eq(['stop', 'start', 'stop', 'start as before'])
      expect([state.held?, File.exist?(grastate), @act.plan_data['started']]).to eq([false, false, false])
    end

    it 'does not stop it before its settings are known to be good' do
      allow(settings).to receive(:contradiction).and_return('unknown variable')
      bootstrap(restart: true, new_history: true)
      expect(done).to eq([])
      expect(@act.plan_data).to include('started' => false, 'reason' => 'unknown variable')
    end

    it 'leaves one alone that runs with Galera, or does not say' do
      [['ok', true], ['refused', false]].each do |sql, galera|
        allow(server).to receive(:status).and_return(PuppetX::Galera::Server::Status.new(sql: sql, galera: galera))
        bootstrap(restart: true, new_history: true)
        expect(@act.plan_data).to include('started' => false, 'reason' => /is running/)
      end
      expect(done).to eq([])
    end
  end
end
