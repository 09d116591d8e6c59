# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/mariadb/datadir'
require 'puppet_x/galera/mariadb/server_command'

RSpec.describe PuppetX::Galera::Datadir do
  subject(:datadir) { described_class.new(directory) }

  let(:directory) { Dir.mktmpdir }
  let(:uuid) { 'e3c2ec68-e68e-11f1-bda3-a7f5841afcbc' }
  let(:zero) { '00000000-0000-0000-0000-000000000000' }

  after { FileUtils.remove_entry(directory) }

  def make(*names)
    names.each do |name|
      FileUtils.mkdir_p(File.join(directory, File.dirname(name)))
      File.write(File.join(directory, name), '')
    end
  end

  def grastate(uuid, seqno, safe = 0)
    File.write(File.join(directory, 'grastate.dat'),
               "# GALERA saved state\nversion: 2.1\nuuid:    #{uuid}\nseqno:   #{seqno}\nsafe_to_bootstrap: #{safe}\n")
  end

  it 'says where user data is, and knows an installation without any' do
    make('mysql/user.frm', 'test/db.opt', 'ibdata1')
    expect([datadir.user_data?, datadir.initialised?]).to eq([false, true])
    make('test/customers.ibd')
    expect([datadir.user_data?, datadir.user_schemas]).to eq([true, ['test']])
  end

  it 'is without data where there is no directory' do
    expect([described_class.new('/nonexistent').user_data?, described_class.new('/nonexistent').exist?])
      .to eq([false, false])
  end

  it 'reads the position of a clean stop' do
    grastate(uuid, 12, 1)
    expect([datadir.recorded_position.to_a, datadir.safe_to_bootstrap?]).to eq([[uuid, 12], true])
  end

  it 'takes a null UUID for unknown, whatever stands beside it' do
    grastate(zero, 12)
    expect(datadir.recorded_position.to_a).to eq([nil, -1])
  end

  it 'takes a damaged file for unknown' do
    File.binwrite(File.join(directory, 'grastate.dat'), "\x00\xFFuuid: nonsense\nseqno: many\n")
    expect(datadir.recorded_position.to_a).to eq([nil, -1])
  end

  it 'allows a bootstrap by changing that line only' do
    grastate(uuid, 12)
    before = File.read(File.join(directory, 'grastate.dat'))
    datadir.allow_bootstrap
    expect(File.read(File.join(directory, 'grastate.dat')))
      .to eq(before.sub('safe_to_bootstrap: 0', 'safe_to_bootstrap: 1'))
  end

  it 'tells data its UUID again that lost its grastate.dat, and nothing to a first start' do
    datadir.allow_bootstrap
    expect(datadir.grastate?).to be false
    datadir.allow_bootstrap(uuid)
    expect(datadir.state).to include('uuid' => uuid, 'seqno' => -1, 'safe_to_bootstrap' => true)
  end

  # A start that failed leaves such a file.
  it 'tells it that as well when its grastate.dat knows of none' do
    ["uuid:    #{zero}\nseqno:   -1\nsafe_to_bootstrap: 1\n", "\x00\xFF"].each do |text|
      File.binwrite(File.join(directory, 'grastate.dat'), text)
      datadir.allow_bootstrap(uuid)
      expect(datadir.state).to include('uuid' => uuid, 'seqno' => -1, 'safe_to_bootstrap' => true)
    end
  end

  it 'knows its witness' do
    datadir.leave_witness('abc', Etc.getpwuid)
    expect([datadir.witness?('abc'), datadir.witness?('abd')]).to eq([true, false])
  end

  describe 'recovering' do
    def recovered(text, status: 0)
      result = PuppetX::Galera::Command::Result.new(status: status, out: '', err: text, timed_out: false)
      command = instance_double(PuppetX::Galera::ServerCommand)
      wanted = { last: include("--datadir=#{directory}", '--wsrep-recover'), timeout: PuppetX::Galera::Command::Stall }
      allow(command).to receive(:run).with(hash_including(wanted)).and_return(result)
      datadir.recover_position(command)&.to_a
    end

    it 'reads the line mariadbd writes' do
      expect(recovered("x\n2026-11-22 [Note] WSREP: Recovered position: #{uuid}:41\n")).to eq([uuid, 41])
    end

    it 'tells the whole position, with the GTID that may follow' do
      found = nil
      command = instance_double(PuppetX::Galera::ServerCommand)
      said = "[Note] WSREP: Recovered position: #{uuid}:41,0-1-17\n"
      allow(command).to receive(:run)
        .and_return(PuppetX::Galera::Command::Result.new(status: 0, out: '', err: said, timed_out: false))
      expect(datadir.recover_position(command) { |position| found = position }.to_a).to eq([uuid, 41])
      expect(found).to eq("#{uuid}:41,0-1-17")
    end

    # mariadbd opens its socket even for this. The one of its configuration may be in a directory of /run that its unit
    # makes, or in use by clients.
    it 'needs no directory but this one, and serves nobody' do
      command = instance_double(PuppetX::Galera::ServerCommand)
      allow(command).to receive(:run) do |last:, **|
        expect(last).to include('--skip-networking', '--socket=galera-recovery.sock')
        File.write(File.join(directory, 'galera-recovery.sock'), '')
        PuppetX::Galera::Command::Result.new(status: 0, out: '', timed_out: false,
                                             err: "[Note] WSREP: Recovered position: #{uuid}:41\n")
      end
      expect(datadir.recover_position(command).to_a).to eq([uuid, 41])
      expect(Dir.children(directory)).not_to include('galera-recovery.sock')
    end

    it 'is unknown, and says so, when mariadbd fails' do
      expect(Puppet).to receive(:warning).with(/could not be recovered/)
      expect(recovered("WSREP: Recovered position: #{uuid}:41\n", status: 1)).to be_nil
    end
  end
end
