# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/member/kept_copies'
require 'puppet_x/galera/member/member_state'
require 'puppet_x/galera/restore/swap'
require_relative '../../../../support/privileges'

RSpec.describe "Links of the server's account to root's files", skip: Privileges.lack(:root) do
  galera = PuppetX::Galera

  let(:top) { File.realpath(Dir.mktmpdir).tap { |path| File.chmod(0o755, path) } }
  let(:data) { "#{top}/mysql" }
  let(:datadir) { galera::Datadir.new(data) }
  let(:dummy) { "#{top}/root/mysql.restore/dummy" }

  before do
    FileUtils.mkdir_p(["#{data}/shop", File.dirname(dummy)])
    FileUtils.chown_R('nobody', nil, data)
    File.write(dummy, "seqno: 7\n", perm: 0o600)
  end

  after { FileUtils.rm_r(top) }

  { 'grastate.dat' => %i[recorded_position forget_seqno], 'galera-incarnation' => [:incarnation],
    'gvwstate.dat' => [:companions] }.each do |name, readers|
    it "are not read as #{name}" do
      File.symlink(dummy, "#{data}/#{name}")
      readers.each { |reader| expect { datadir.public_send(reader) }.to raise_error(Errno::EACCES) }
    end
  end

  it 'are not read as the place of a table' do
    File.rename(dummy, "#{top}/root/a.isl")
    File.symlink("#{top}/root", "#{data}/linked")
    expect { galera::Gate::ExternalFiles.of(data, nil) }.to raise_error(Errno::EACCES)
  end

  it 'are not removed as tc.log' do
    File.write("#{top}/root/tc.log", '')
    File.symlink("#{top}/root", "#{data}/logs")
    expect { galera::Datadir.new(data).remove_unused_coordinator_log(['--log-tc=logs/tc.log']) }
      .to raise_error(Errno::EACCES)
  end

  it "do not keep root's own files out of a kept copy, where they stay root's" do
    FileUtils.cp(dummy, data)
    copy = galera::KeptCopies.new(datadir).make
    expect(File.stat("#{copy}/dummy")).to have_attributes(uid: 0, mode: 0o100600, size: 9)
    expect(Dir.children(copy)).to match_array(%w[dummy shop])
  end

  context 'when the data directory is a volume' do
    let(:workspace) { galera::Restore::Workspace.new(data) }
    let(:state) { galera::MemberState.new("#{top}/state") }

    before do
      allow(galera::Command).to receive(:run).and_call_original
      allow(galera::Command).to receive(:run).with('mountpoint', '-q', data).and_return(double(ok?: true))
    end

    define_method(:swap) do |more = {}|
      state.swapping = { 'datadir' => data, 'staging' => workspace.staging, 'sha256' => 'abc',
                         'kept' => workspace.path_for_old_data(Time.now) }.merge(more)
      galera::Restore::Swap.new(state).finish
    end

    { 'removed' => proc { workspace.discard }, 'moved in' => proc { swap('emptied' => true) },
      'added to' => proc { workspace.create(workspace.path_for_old_data(Time.now)) } }.each do |effect, step|
      it "are not #{effect} by a restore" do
        File.symlink("#{top}/root", "#{data}/.snapshot")
        expect { instance_exec(&step) }.to raise_error(Errno::EACCES)
        expect(Dir.glob("#{top}/root/**/*")).to eq([File.dirname(dummy), dummy])
      end
    end

    it "do not keep a swap from moving root's own folder" do
      Dir.mkdir("#{data}/dumps", 0o700)
      workspace.create(workspace.staging)
      File.write("#{workspace.staging}/ibdata1", 'new')
      swap
      expect(Dir.children(workspace.old_data.first)).to match_array(%w[dumps shop])
      expect(File.read("#{data}/ibdata1")).to eq('new')
    end
  end
end
