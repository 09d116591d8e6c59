# frozen_string_literal: true

require 'spec_helper'
require 'etc'
require 'fileutils'
require 'open3'
require 'tmpdir'
require 'puppet'
require_relative '../../../lib/puppet_x/galera/mariadb/datadir'
require_relative '../../support/privileges'
require_relative '../../support/unit_programs'

# The real program. A process that waits in the data directory stands for the server.
RSpec.describe 'galera-unit ready and stopping' do
  around do |example|
    Dir.mktmpdir do |directory|
      @directory = directory
      FileUtils.chmod(0o755, directory)
      FileUtils.mkdir(path('data'))
      IO.popen('cat', 'w', chdir: path('data')) do |server|
        @pid = server.pid.to_s
        example.run
      end
    end
  end

  def path(name)
    File.join(@directory, name)
  end

  def mark(*arguments)
    state = { 'GALERA_STATE_DIR' => @directory, 'GALERA_RUN_DIR' => @directory }
    output, status = Open3.capture2e(state, UnitPrograms.path, *arguments, chdir: path('data'))
    expect([output, status.exitstatus]).to eq(['', 0])
    Dir.children(path('data')).sort
  end

  it 'records that a member is ready and needs no transfer' do
    FileUtils.touch([path('data/grastate.dat'), path('data/galera-needs-transfer'), path('data/galera-joining.log')])
    expect(mark('ready', @pid)).to eq(%w[galera-ready grastate.dat])
  end

  it 'records in which component it became ready' do
    FileUtils.touch(path('data/grastate.dat'))
    File.write(path('data/gvwstate.dat'), "my_uuid: a\nview_id: 3 a 5\nbootstrap: 1\n")
    mark('ready', @pid)
    expect(File.read(path('data/galera-ready'))).to eq("view_id: 3 a 5\n")
    expect(File.read(path('data/galera-last-view'))).to include('my_uuid: a')
  end

  it 'leaves a server without Galera alone' do
    expect([mark('ready', @pid), mark('stopping', @pid)]).to eq([[], []])
  end

  it 'keeps the last component at a stop, and does nothing after a crash' do
    File.write(path('data/gvwstate.dat'), 'view')
    expect(mark('stopping')).to eq(%w[gvwstate.dat])
    mark('stopping', @pid)
    expect(File.read(path('data/galera-last-view'))).to eq("view#stopping\n")
  end

  it 'marks only the copy from the last stop as a record of the last component' do
    datadir = PuppetX::Galera::Datadir.new(path('data'))
    File.write(path('data/grastate.dat'), '')
    records = %w[ready stopping].flat_map do |moment|
      File.write(path('data/gvwstate.dat'), "my_uuid: a\nmember: a 0\n#vwend\n")
      mark(moment, @pid)
      [datadir.view_record, File.delete(path('data/gvwstate.dat')) && datadir.view_record]
    end
    mark('ready', @pid) # as with pc.recovery = false
    expect([*records, datadir.view_record]).to eq(['galera', nil, 'galera', 'stop', nil])
  end

  it "never writes as root through a link of the server's account", skip: Privileges.lack(:root) do
    File.write(path('of-root'), 'untouched')
    File.write(path('data/gvwstate.dat'), 'view')
    File.symlink(path('of-root'), path('data/galera-last-view.new'))
    FileUtils.chown(Etc.getpwnam('nobody').uid, nil, path('data'))
    mark('stopping', @pid)
    expect([File.read(path('of-root')), File.read(path('data/galera-last-view'))]).to match(['untouched', /\Aview/])
  end
end
