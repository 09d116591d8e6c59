# frozen_string_literal: true

require 'json'
require 'spec_helper'
require 'puppet_x/galera/member/observation'
require_relative '../../../../support/coordinator_logs'
require_relative '../../../../support/system_table_files'

RSpec.describe PuppetX::Galera::Observation do
  subject(:observation) { described_class.new(unit: unit, datadir: datadir, state: state, server: server) }

  let(:directory) { Dir.mktmpdir }
  let(:datadir) { PuppetX::Galera::Datadir.new(File.join(directory, 'mysql')) }
  let(:state) { PuppetX::Galera::MemberState.new(File.join(directory, 'state'), File.join(directory, 'run')) }
  let(:unit) { instance_double(PuppetX::Galera::Unit, name: 'mariadb.service', look: look, start_position: nil) }
  let(:server) do
    instance_double(PuppetX::Galera::Server, command: command, error_log: 'none', options: [],
                                             configured: nil)
  end
  let(:command) do
    instance_double(PuppetX::Galera::ServerCommand, program: "#{directory}/mariadbd", recovery_wrapper: [])
  end
  let(:look) { PuppetX::Galera::Unit::Look.new(active_state: 'inactive', main_pid: 0, job: false, restarts: 0) }
  let(:uuid) { 'e3c2ec68-e68e-11f1-bda3-a7f5841afcbc' }
  let(:null) { PuppetX::Galera::Server::NULL_UUID }

  before { file('mysql/mysql/user.frm') }
  after { FileUtils.remove_entry(directory) }

  def file(name, content = '')
    FileUtils.mkdir_p(File.join(directory, File.dirname(name)))
    File.write(File.join(directory, name), content)
  end

  def grastate(uuid, seqno)
    file('mysql/grastate.dat', "uuid: #{uuid}\nseqno: #{seqno}\nsafe_to_bootstrap: 0\n")
  end

  def seen(*keys, installed: true)
    allow(observation).to receive(:installed?).and_return(installed)
    observation.to_h.values_at(*keys)
  end

  # A recovery that is not asked for fails the example: nobody stubs it.
  def no_recovery
    expect(datadir).not_to receive(:recover_position)
  end

  it 'is a Hash of JSON with all its keys' do
    no_recovery
    keys = %w[installed running unit_state invocation held sql cluster_status local_state cluster_size state_uuid seqno
              own_seqno replication cluster_name started_by safe_to_bootstrap user_data snapshot transfer_interrupted
              grant boot_id incarnation data_incarnation last_view companions data_found
              sql_reason zero_seqno components kept_copies drained needs_transfer forced restored release needs_upgrade
              verdict rebuilt busy recovery_error
              restore view_record fence_unchecked departures]
    result = observation.to_h
    expect(result.keys).to match_array(keys)
    expect(JSON.parse(JSON.generate(result))).to eq(result)
  end

  it 'asks the program of a stopped server for its version once, and again when it was replaced' do
    versions = %w[10.11.19 11.8.9].flat_map do |version|
      file('mariadbd', "#!/bin/sh\necho >> #{directory}/calls\necho '$0  Ver #{version}-MariaDB for Linux'\n")
      File.chmod(0o755, command.program)
      seen('release') + seen('release')
    end
    expect(versions).to eq(%w[10.11.19 10.11.19 11.8.9 11.8.9])
    expect(File.readlines("#{directory}/calls").size).to eq(2)
  end

  it 'reports the version of a running server, and that its tables are older' do
    SystemTableFiles.write(datadir.path, rewritten: 101_119, kept: 101_119)
    look.main_pid = Process.pid
    allow(server).to receive(:status).and_return(PuppetX::Galera::Server::Status.new(sql: 'ok', version: '11.8.9'))
    expect(seen('release', 'needs_upgrade')).to eq(['11.8.9', true])
  end

  it 'reports a drain until it is ended' do
    marker = PuppetX::Galera::Drain::Marker.new(state)
    marker.write('invocation')
    expect { marker.remove }.to change { observation.to_h['drained'] }.from(true).to(false)
  end

  it 'knows a fresh node without recovering anything' do
    no_recovery
    expect(seen('state_uuid', 'seqno', 'user_data', 'held',
                'transfer_interrupted')).to eq([nil, -1, false, true, false])
  end

  it 'recovers nothing while a server that systemd has given up keeps the data locked, and calls nothing held' do
    no_recovery
    grastate(uuid, -1)
    file('mysql/mysql/x.frm')
    look.given_up = 4711
    expect(seen('running', 'held', 'state_uuid', 'seqno', 'own_seqno')).to eq([false, false, uuid, -1, nil])
  end

  it 'believes a clean stop' do
    no_recovery
    grastate(uuid, 9)
    expect(seen('state_uuid', 'seqno')).to eq([uuid, 9])
  end

  it 'recovers after a crash' do
    grastate(uuid, -1)
    allow(datadir).to receive(:recover_position).and_return(PuppetX::Galera::Datadir::Position.new(uuid, 41))
    expect(seen('state_uuid', 'seqno', 'own_seqno')).to eq([uuid, 41, 41])
  end

  # The spare megabytes and the user's options, beside a chosen pool of 3584 MB
  { [7500] => [], [1500] => %w[640M], [-10] => %w[128M], [1500, '--innodb-buffer-pool-size=3G'] => [] }
    .each do |(spare, *own), pool|
    it "recovers with the pool #{pool.first || 'as it is'} if #{spare} MB are free, with #{own}" do
      grastate(uuid, -1)
      memory = PuppetX::Galera::SpareMemory
      allow(memory).to receive(:new).and_return(instance_double(memory, bytes: spare << 20))
      allow(server).to receive(:options).and_return(['--loose_innodb_buffer_pool_size=3584M', *own])
      expect(command).to receive(:run) do |last:, **|
        expect(last.join(' ').scan(/pool-size=(\S+)/).flatten).to eq(pool)
        PuppetX::Galera::Command::Result.new(status: 0, out: '', err: "WSREP: Recovered position: #{uuid}:41")
      end
      expect(seen('seqno')).to eq([41])
    end
  end

  it 'recovers again only when the redo log has changed' do
    grastate(uuid, -1)
    file('mysql/ib_logfile0')
    logs = [41, 42].map { |seqno| "WSREP: Recovered position: #{uuid}:#{seqno},0-1-3" }
    allow(command).to receive(:run) { PuppetX::Galera::Command::Result.new(status: 0, out: '', err: logs.shift) }
    expect(seen('seqno') + seen('seqno')).to eq([41, 41])
    File.write(File.join(datadir.path, 'ib_logfile0'), 'a commit', mode: 'a')
    expect(seen('seqno')).to eq([42])
  end

  it_behaves_like 'a remover of unused coordinator logs' do
    let(:data) { datadir.path }

    def clean_up(name)
      grastate(uuid, -1)
      allow(server).to receive(:options).and_return([*("--log-tc=#{name}" if name)])
      allow(datadir).to receive(:recover_position)
      seen('seqno')
    end
  end

  it 'does not know the last component when its record is empty, or what Galera makes of an empty one' do
    file('mysql/galera-last-view', "my_uuid: old\n#vwbeg\nmember: old 0\n#vwend\n")
    ['', "my_uuid: 00000000-0000-0000-0001-000000000000\n#vwbeg\nbootstrap: 0\n#vwend\n"].each do |text|
      file('mysql/gvwstate.dat', text)
      expect(seen('companions', 'last_view')).to eq([nil, nil])
    end
  end

  it 'leaves the seqno unknown when it cannot be recovered' do
    grastate(uuid, -1)
    allow(datadir).to receive(:recover_position).and_return(nil)
    expect(seen('state_uuid', 'seqno', 'own_seqno')).to eq([uuid, -1, nil])
  end

  it 'recovers data that came without a grastate, unless it is the snapshot' do
    file('mysql/shop/item.ibd')
    expect(datadir).to receive(:recover_position).once.and_return(PuppetX::Galera::Datadir::Position.new(uuid, 3))
    with_data = seen('state_uuid', 'seqno')
    state.snapshot = { 'sha256' => 'abc' }
    expect([with_data, seen('state_uuid', 'seqno', 'snapshot')]).to eq([[uuid, 3], [nil, -1, 'abc']])
  end

  it 'recovers data that came with the snapshot and was in a cluster since' do
    file('mysql/shop/item.ibd')
    state.snapshot = { 'sha256' => 'abc' }
    file('mysql/galera-incarnation', "#{uuid}\n")
    allow(datadir).to receive(:recover_position).and_return(PuppetX::Galera::Datadir::Position.new(uuid, 3))
    expect(seen('state_uuid', 'seqno')).to eq([uuid, 3])
  end

  it 'does not recover in the middle of a transfer, and says that it was interrupted' do
    no_recovery
    grastate(uuid, -1)
    file('mysql/sst_in_progress')
    expect(seen('seqno', 'transfer_interrupted')).to eq([-1, true])
  end

  it 'takes data without identity for an interrupted transfer' do
    grastate(null, -1)
    file('mysql/shop/item.ibd')
    allow(datadir).to receive(:recover_position).and_return(nil)
    expect(seen('transfer_interrupted')).to eq([true])
  end

  describe 'the zero UUID in grastate.dat' do
    before do
      grastate(null, -1)
      %w[shop/item.ibd galera-ready gvwstate.dat].each { |name| file("mysql/#{name}") }
      allow(datadir).to receive(:recover_position).and_return(PuppetX::Galera::Datadir::Position.new(uuid, 41))
    end

    it 'is interrupted DDL if the server was ready and crashed' do
      expect(seen('state_uuid', 'seqno', 'transfer_interrupted', 'needs_transfer')).to eq([uuid, 41, false, true])
    end

    { 'galera-ready' => 'never became ready', 'gvwstate.dat' => 'left the cluster' }.each do |name, what|
      it "is incomplete data if the server #{what}, also where the cluster began with a snapshot" do
        File.unlink(File.join(datadir.path, name))
        state.snapshot = { 'sha256' => 'abc' }
        file('mysql/galera-incarnation', 'x')
        expect(seen('transfer_interrupted', 'needs_transfer')).to eq([true, false])
      end
    end

    it 'is that of the whole cluster if InnoDB has it, too' do
      result = PuppetX::Galera::Command::Result.new(status: 0, out: '', err: "WSREP: Recovered position: #{null}:9")
      allow(command).to receive(:run).and_return(result)
      allow(datadir).to receive(:recover_position).and_call_original
      expect(seen('state_uuid', 'zero_seqno', 'transfer_interrupted')).to eq([nil, 9, true])
    end
  end

  %w[xtrabackup_info mariadb_backup_info].each do |name|
    it "knows a restored backup by #{name}, and does not take it for the snapshot" do
      state.snapshot = { 'sha256' => 'abc' }
      ['shop/item.ibd', name].each { |one| file("mysql/#{one}") }
      allow(datadir).to receive(:recover_position).and_return(PuppetX::Galera::Datadir::Position.new(uuid, 3))
      expect(seen('restored', 'snapshot', 'seqno')).to eq([true, nil, 3])
      grastate(uuid, 3) # written by hand
      expect(seen('restored')).to eq([true])
      file('mysql/gvwstate.dat') # as after a state transfer
      expect(seen('restored')).to eq([false])
    end
  end

  describe "a last component with Galera's bootstrap flag" do
    before do
      file('mysql/gvwstate.dat', "view_id: 3 a 5\nbootstrap: 1\nmember: a 0\n")
      file('mysql/galera-ready', "view_id: 3 a 4\n")
    end

    it 'is forced, unless the server is still Primary in it' do
      expect(seen('forced')).to eq([true])
      allow(look).to receive(:running?).and_return(true)
      { 'Primary' => false, nil => false, 'non-Primary' => true }.each do |status, forced|
        allow(server).to receive(:status).and_return(PuppetX::Galera::Server::Status.new(cluster_status: status))
        expect(seen('forced')).to eq([forced])
      end
    end

    it 'was restored by Galera if the server became ready in it, or not yet' do
      file('mysql/galera-ready', "view_id: 3 a 5\n")
      expect(seen('forced')).to eq([false])
      File.unlink(File.join(datadir.path, 'galera-ready'))
      expect(seen('forced')).to eq([false])
    end
  end

  describe 'a start that did not become ready' do
    before do
      grastate(uuid, -1)
      file('mysql/galera-joining.log', "view_id: 3 a 4\n")
      allow(datadir).to receive(:recover_position).and_return(PuppetX::Galera::Datadir::Position.new(uuid, 41))
    end

    it 'leaves complete data if Galera has found no Primary component' do
      expect(seen('transfer_interrupted')).to eq([false])
      file('mysql/gvwstate.dat', "view_id: 3 a 4\nbootstrap: 0\n")
      expect(seen('transfer_interrupted')).to eq([false])
    end

    it 'is an interrupted transfer if it has joined one, unless Galera has restored that' do
      file('mysql/gvwstate.dat', "view_id: 3 a 6\nbootstrap: 0\n")
      expect(seen('transfer_interrupted', 'seqno')).to eq([true, 41])
      file('mysql/gvwstate.dat', "view_id: 3 a 6\nbootstrap: 1\n")
      expect(seen('transfer_interrupted')).to eq([false])
    end
  end

  it 'reads the last component from the file whose rename a power cut has undone, if that is complete' do
    file('mysql/galera-last-view', "my_uuid: old\n#vwbeg\nmember: old 0\n#vwend\n")
    file('mysql/gvwstate.dat.tmp', "my_uuid: new\n#vwbeg\nmember: new 0\n")
    expect(seen('companions', 'last_view')).to eq([%w[old], nil])
    file('mysql/gvwstate.dat.tmp', "my_uuid: new\n#vwbeg\nmember: new 0\nmember: b 0\n#vwend\n")
    expect(seen('companions', 'last_view')).to eq([%w[new b], 2])
  end

  it 'does not claim a snapshot whose data directory was made anew' do
    state.snapshot = { 'sha256' => 'abc' }
    expect(seen('snapshot')).to eq([nil])
  end

  it 'knows up to where the rows of a server that runs are its own' do
    allow(look).to receive(:running?).and_return(true)
    allow(server).to receive(:status).and_return(PuppetX::Galera::Server::Status.new(sql: 'ok', state_uuid: uuid))
    { "#{uuid}:112" => 112, "#{uuid}:112,0-1-5" => 112,
      "#{null}:-1" => -1, 'another:7' => -1, nil => nil }.each do |position, own|
      allow(unit).to receive(:start_position).and_return(position)
      expect(seen('own_seqno')).to eq([own])
    end
  end

  it 'knows who was in the last view, also after a stop in order' do
    view = "my_uuid: b\n#vwbeg\nview_id: 3 a 2\nbootstrap: 0\nmember: a 0\nmember: b 0\n#vwend\n"
    expect(seen('last_view', 'companions')).to eq([nil, nil])
    file('mysql/galera-last-view', view)
    expect(seen('last_view', 'companions')).to eq([nil, %w[b a]])
    file('mysql/gvwstate.dat', view.sub('my_uuid: b', 'my_uuid: a'))
    expect(seen('last_view', 'companions')).to eq([2, %w[a b]])
  end

  it 'knows its own name again after a start that followed a crash' do
    file('mysql/gvwstate.dat', <<~VIEW)
      my_uuid: b3dab48c-fcf9-11f1-a9d2-22320e903419
      #vwbeg
      view_id: 3 ae414b85-fcf9-11f1-ade3-4b29d3b27f05 3
      bootstrap: 0
      member: ae414b85-fcf9-11f1-ade3-4b29d3b27f05 0
      member: b3dab48c-fcf9-11f1-a9d1-22320e903419 0
      #vwend
    VIEW
    expect(seen('companions')).to eq([%w[b3dab48c-fcf9-11f1-22320e903419 ae414b85-fcf9-11f1-4b29d3b27f05]])
  end

  it 'asks the server while one runs, and recovers nothing' do
    no_recovery
    allow(look).to receive(:running?).and_return(true)
    grastate(uuid, -1)
    allow(server).to receive(:status).and_return(PuppetX::Galera::Server::Status.new(sql: 'none'))
    expect(seen('running', 'sql', 'state_uuid', 'seqno', 'transfer_interrupted')).to eq([true, 'none', uuid, -1, false])
  end
end
