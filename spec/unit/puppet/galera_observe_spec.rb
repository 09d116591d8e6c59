# frozen_string_literal: true

require_relative '../../support/acts'

RSpec.describe 'The type galera_observe' do
  include_context 'with acts'

  it 'tells where the node has the files that the catalog guesses' do
    made = resource(:galera_observe, config_file: '/srv/own.cnf', wsrep_provider: '/opt/galera.so')
    expect(made.plan_data).to include('config_file' => '/srv/own.cnf', 'wsrep_provider' => '/opt/galera.so',
                                      'error_log' => '/a/b.log')
    expect(resource(:galera_observe).plan_data).to include('config_file' => nil, 'wsrep_provider' => nil)
  end

  it 'tells whether rsync could be encrypted' do
    allow(PuppetX::Galera::Command).to receive(:which).and_call_original
    found = ['/usr/bin/stunnel', nil].map do |program|
      allow(PuppetX::Galera::Command).to receive(:which).with('stunnel').and_return(program)
      resource(:galera_observe).plan_data['stunnel']
    end
    expect(found).to eq([true, false])
  end

  context 'with an installed server' do
    let(:pem) { File.join(state.path, 'tls/self-signed.pem') }

    def self_signed
      resource(:galera_observe).plan_data['self_signed']
    end

    before do
      allow(Etc).to receive(:getpwnam).and_return(Etc.getpwuid)
      allow(PuppetX::Galera::ServerProgram).to receive(:installed?).and_return(true)
    end

    it 'asks for the self-signed certificate until its resource has created it, and again if it is damaged' do
      made = Puppet::Type.type(:galera_self_signed_certificate).new(name: 'clients')
      allow(made.provider).to receive_messages(state: state, server: server)
      expect { apply(made) }.to change { self_signed }.from('missing').to(nil)
      expect { File.truncate(pem, 3000) }.to change { self_signed }.to('missing')
    end

    it "does not ask for it if root's CA would refuse it" do
      server.client.admitted.options << '--ssl-ca=/ca.pem'
      expect(self_signed).to be_nil
    end

    { [0, []] => true, [1, []] => false, [nil, []] => false,
      [0, ['--wsrep_provider_options=gcs.vote_policy=0']] => false }.each do |(policy, options), lacks|
      it "reports lacks_vote_policy #{lacks} for the policy #{policy.inspect} and the options #{options}" do
        allow(server).to receive_messages(options: options, status: synced.dup.tap { |one| one.vote_policy = policy })
        allow(unit).to receive(:look).and_return(look('active', running: true))
        expect(resource(:galera_observe).plan_data).to include('lacks_vote_policy' => lacks)
      end
    end

    it "leaves the site's bind-address to a new member, and warns where the plan's line overrides it" do
      file = File.join(directory, 'galera.cnf')
      allow(server).to receive(:options).and_return(['--bind-address=192.0.2.1'])
      expect(resource(:galera_observe, config_file: file).plan_data).to include('own_bind_address' => true)
      File.write(file, "bind-address             = 0.0.0.0\n")
      allow(server).to receive_messages(options: %w[--bind-address=192.0.2.1 --bind-address=0.0.0.0], status: synced)
      allow(unit).to receive(:look).and_return(look('active', running: true))
      allow(Puppet).to receive(:warning)
      expect(resource(:galera_observe, config_file: file).plan_data).to include('own_bind_address' => false)
      expect(Puppet).to have_received(:warning).with(/192.0.2.1: move that line into override_options/)
    end
  end

  it "reports needrestart's request until the server has been restarted" do
    FileUtils.mkdir_p(state.run_path)
    File.write("#{state.run_path}/restart-request", "first\n")
    found = ['first', 'second', nil].map do |id|
      allow(unit).to receive(:look).and_return(look('active', running: true).tap { |one| one.invocation = id })
      resource(:galera_observe).plan_data['restart_requested']
    end
    expect(found).to eq([true, false, false])
  end

  # From a joiner of MariaDB 10.11.19, whose position then went from 2541 to 2548 without those rows
  failed = "[ERROR] WSREP: Receiving IST failed, node restart required: IST didn't contain all write sets"
  skipped = '[Warning] WSREP: trx protocol version: 6 does not match certification protocol version: -1'
  joined = '[Note] WSREP: Synchronized with group, ready for connections'
  logs = { [failed, skipped] => true, [failed] => false, [skipped, joined, failed] => false }
  logs.to_a.product([true, false]).each do |(log, incomplete), hold|
    it "takes data for incomplete only if a joiner has skipped write sets (#{log.size} lines, hold: #{hold})" do
      allow(unit).to receive_messages(look: look('active', running: true), journal: log)
      allow(server).to receive(:status)
        .and_return(PuppetX::Galera::Server::Status.new(sql: 'ok', cluster_status: 'Disconnected'))
      apply(resource(:galera_observe, hold: hold))
      expect(%w[sst_in_progress galera-needs-transfer].map { |name| File.exist?(File.join(directory, name)) })
        .to eq([incomplete] * 2)
    end
  end

  it 'gives the plan no data if skipped writes cannot be marked' do
    allow(unit).to receive_messages(look: look('active', running: true), journal: [failed, skipped])
    allow(server).to receive(:status)
      .and_return(PuppetX::Galera::Server::Status.new(sql: 'ok', cluster_status: 'Disconnected'))
    allow_any_instance_of(PuppetX::Galera::DataMarks).to receive(:note_incomplete).and_raise(Errno::ENOSPC)
    expect { data_after(resource(:galera_observe)) }.to raise_error(Puppet::Error, /not marked as incomplete/)
  end

  it "passes on the watcher's duties, and does without a damaged report" do
    stub_const('PuppetX::Galera::WatcherReport::DIRECTORY', directory)
    found = ['{"duties":{"donor":{"level":"last","code":"disk_full"}}}', '{"dut'].map do |text|
      File.write(File.join(directory, 'member.status'), text)
      resource(:galera_observe).plan_data['duties']
    end
    expect(found).to eq([{ 'donor' => { 'level' => 'last', 'code' => 'disk_full' } }, nil])
  end

  it 'only looks unless it is told to hold' do
    status = apply(resource(:galera_observe))
    expect([status.changed, status.failed]).to eq([false, false])
    expect(unit).not_to have_received(:stop)
  end

  it 'stops a server that systemd has given up, though the member is held' do
    state.hold
    allow(unit).to receive(:look).and_return(look('failed').tap { |one| one.given_up = 4711 })
    apply(resource(:galera_observe, hold: true))
    expect(unit).to have_received(:stop)
  end

  it 'continues a hold that was interrupted while the service was starting' do
    state.hold
    allow(unit).to receive(:look).and_return(look('activating'))
    apply(resource(:galera_observe, hold: true))
    expect(unit).to have_received(:stop)
  end

  it 'holds before it stops, so that nothing starts behind it' do
    state.release
    allow(unit).to receive(:stop) { expect(state.held?).to be true }
    expect(apply(resource(:galera_observe, hold: true)).changed).to be true
    expect(unit).to have_received(:stop).with(patience: 60)
    expect(apply(resource(:galera_observe, hold: true)).changed).to be false
  end

  it 'stops one that runs without Primary, or is on its way to be' do
    lost = PuppetX::Galera::Server::Status.new(sql: 'ok', cluster_status: 'non-Primary')
    { 'active' => lost, 'activating' => no_answer }.each do |active, status|
      state.release
      allow(unit).to receive(:look).and_return(look(active, running: true))
      allow(server).to receive(:status).and_return(status)
      expect(apply(resource(:galera_observe, hold: true)).changed).to be true
    end
    expect(unit).to have_received(:stop).twice
  end

  it 'leaves a server alone that is Primary, or may be' do
    state.release
    allow(unit).to receive(:look).and_return(look('active', running: true))
    [synced, PuppetX::Galera::Server::Status.new(sql: 'refused'), no_answer].each do |status|
      allow(server).to receive(:status).and_return(status)
      expect(apply(resource(:galera_observe, hold: true)).events.map(&:property)).not_to include('hold')
    end
    expect(state.held?).to be false
    expect(unit).not_to have_received(:stop)
  end

  it 'leaves a server alone that is being sent its data' do
    state.release
    allow(unit).to receive(:look).and_return(look('activating', running: true))
    allow(PuppetX::Galera::Reach).to receive(:transferring?).with(4567).and_return(true)
    holding = resource(:galera_observe, hold: true)
    expect(apply(holding).changed).to be false
    expect(holding.plan_data).to include('held' => false, 'spared' => true)
  end

  it 'stops one that waits for a donor, or starts over what an interrupted transfer left' do
    state.release
    File.write(File.join(directory, 'sst_in_progress'), '')
    allow(unit).to receive(:look).and_return(look('activating', running: true))
    expect(apply(resource(:galera_observe, hold: true)).changed).to be true
  end

  it 'tells the incarnation, and leaves it with the data once it is Synced' do
    id = data_after(resource(:galera_observe))['incarnation']
    expect(data_after(resource(:galera_observe))).to include('incarnation' => /\A\h{8}-/, 'data_incarnation' => nil)
    allow(unit).to receive(:look).and_return(look('active', running: true))
    allow(server).to receive(:status).and_return(synced)
    expect(data_after(resource(:galera_observe)))
      .to include('incarnation' => id, 'data_incarnation' => id, 'held' => false)
    expect(state.held?).to be false
    expect(File.read(File.join(directory, 'galera-incarnation'))).to eq("#{id}\n")
  end

  it 'touches nothing in a simulation' do
    state.release
    apply(resource(:galera_observe, hold: true, noop: true))
    expect(state.held?).to be false
  end
end
