# frozen_string_literal: true

require 'spec_helper'
require 'puppet'

# systemd and SQL are doubles; the error log is a real file.
RSpec.describe 'What a failed start wrote at once to the error log' do
  let(:directory) { Dir.mktmpdir }
  let(:boot_id) { '6ccbd2e1-52e0-4556-997b-db403b6cfe72' }
  let(:state) { PuppetX::Galera::MemberState.new(File.join(directory, 'state'), File.join(directory, 'run')) }
  let(:log) { File.join(directory, 'mariadb.err') }
  let(:server) do
    instance_double(PuppetX::Galera::Server, options: [], status: PuppetX::Galera::Server::Status.new(sql: 'none'),
                                             datadir: directory, error_log: log, missing_folders: [],
                                             command: PuppetX::Galera::ServerCommand.new('mariadb'))
  end
  let(:unit) do
    instance_double(PuppetX::Galera::Unit, name: 'mariadb.service', stop: nil, prepares?: false, journal: [],
                                           makes_new_cluster?: true, start_position: nil, look: look('inactive'))
  end

  before do
    Puppet[:statedir] = directory
    %i[galera_bootstrap galera_member galera_observe].each { |name| Puppet::Type.type(name).provider(:mariadb) }
    allow(PuppetX::Galera::Observation).to receive(:boot_id).and_return(boot_id)
    allow(PuppetX::Plan::RunId).to receive(:of).and_return('n')
    allow(PuppetX::Galera::ServerProgram).to receive(:installed?).and_return(false) # whatever this machine has
    File.write(log, "[ERROR] of an earlier start\n")
    allow(unit).to receive(:start) do
      File.write(log, "[ERROR] unknown variable 'x'\n", mode: 'a')
      allow(unit).to receive(:look).and_return(look('failed'))
    end
  end

  after { FileUtils.remove_entry(directory) }

  def look(active, running: false)
    PuppetX::Galera::Unit::Look.new(active_state: active, sub_state: active, main_pid: running ? 1 : 0,
                                    job: false, restarts: 0, load_state: 'loaded', result: 'x')
  end

  def provider(type, parameters = {})
    made = Puppet::Type.type(type).new({ name: 'x', datadir: directory }.merge(parameters)).provider
    allow(made).to receive_messages(state: state, server: server, unit: unit)
    made
  end

  it 'is quoted for a member that joins' do
    member = provider(:galera_member, watch: 0)
    member.synced
    expect { member.synced = :true }
      .to raise_error(Puppet::Error) { |error| expect(error.message).to quote_this_start }
  end

  it 'is quoted for the first member of a cluster' do
    first = provider(:galera_bootstrap, watch: 0, grant: 'g', boot_id: boot_id, nonce: 'n', user: Etc.getpwuid.name)
    expect { first.used = :true }
      .to raise_error(Puppet::Error) { |error| expect(error.message).to quote_this_start }
  end

  it 'tells a look that came later whether there was nobody to join' do
    state.release
    allow(unit).to receive(:look).and_return(look('failed'))
    allow(PuppetX::Galera::Places).to receive(:new).and_return(instance_double(PuppetX::Galera::Places))
    said = ['[ERROR] WSREP: gcs connect failed: Operation timed out', "[ERROR] unknown variable 'x'"].map do |line|
      File.write(log, "[Note] Starting MariaDB 11\n#{line}\n")
      provider(:galera_observe).plan_data.values_at('ended', 'nobody_reached')
    end
    expect(said).to match([[/connect failed/, true], [/unknown variable/, false]])
  end

  it 'is no failure of a server that was stopped while it started, to be held' do
    allow(unit).to receive(:look).and_return(look('activating', running: true))
    allow(unit).to receive(:stop) { allow(unit).to receive(:look).and_return(look('failed')) }
    allow(PuppetX::Galera::Places).to receive(:new).and_return(instance_double(PuppetX::Galera::Places))
    File.write(log, "[Note] Starting MariaDB 11\n[Note] WSREP: Failed to establish connection: Connection refused\n")
    observer = provider(:galera_observe, hold: true)
    observer.hold = :true
    expect(observer.plan_data.values_at('held', 'unit_state', 'ended')).to eq([true, 'failed', nil])
  end

  context 'when Galera has refused its protocol' do
    before do
      state.release
      allow(unit).to receive(:look).and_return(look('activating').tap { |now| now.sub_state = 'auto-restart' })
      allow(unit).to receive(:stop) { allow(unit).to receive(:look).and_return(look('inactive')) }
      allow(PuppetX::Galera::Places).to receive(:new).and_return(instance_double(PuppetX::Galera::Places))
      File.write(log, <<~LOG)
        [Note] Starting MariaDB 10.11.19 as process 7
        [ERROR] WSREP: an earlier error
        [ERROR] WSREP: Group requested appl_proto_ver: 5, max supported by this node: 4.
        #{"[Note] WSREP: Failed to establish connection\n" * 6}
      LOG
    end

    def observed(parameters = {})
      observer = provider(:galera_observe, parameters)
      %i[statedir statefile transactionstorefile].each { |name| Puppet[name] = File.join(directory, name.to_s) }
      Puppet::Resource::Catalog.new.tap { |catalog| catalog.add_resource(observer.resource) }.apply
      observer.plan_data.values_at('protocol_refused', 'running', 'held', 'ended')
    end

    it "ends systemd's retries, and names the way out once" do
      expect([observed, observed]).to match([[true, false, true, /upgrade MariaDB and Galera here/],
                                             [true, false, true, nil]])
    end

    it 'stops nothing with noop' do
      expect(observed(noop: true).first(3)).to eq([true, true, false])
    end

    it 'lets systemd retry after a later start has failed otherwise' do
      File.write(log, "[Note] Starting MariaDB 11.8.10 as process 8\n[ERROR] out of memory\n", mode: 'a')
      expect(observed).to eq([false, true, false, nil])
    end
  end

  def quote_this_start
    satisfy('quote this start alone') do |message|
      message.include?('unknown variable') && !message.include?('of an earlier start')
    end
  end
end
