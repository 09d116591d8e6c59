# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/member/places'
require 'tmpdir'

RSpec.describe PuppetX::Galera::Places do
  subject(:places) { described_class.new(command) }

  let(:directory) { Dir.mktmpdir }
  let(:command) { instance_double(PuppetX::Galera::ServerCommand, first_files: [path('my.cnf'), '/nowhere']) }
  let(:debian) { path('mysql/mariadb.conf.d/80-galera.cnf') }
  let(:redhat) { path('my.cnf.d/zz-galera.cnf') }
  let(:former) { path('my.cnf.d/80-galera.cnf') }

  before { stub_const("#{described_class}::SETTINGS", [debian, redhat, former]) }
  after { FileUtils.remove_entry(directory) }

  def path(name)
    File.join(directory, name)
  end

  def write(name, text = '')
    FileUtils.mkdir_p(File.dirname(path(name)))
    File.write(path(name), text)
  end

  it 'takes the guess where there is such a folder, without asking the server' do
    write('mysql/mariadb.conf.d/50-server.cnf')
    expect(places.settings(debian)).to eq(debian)
    expect(command).not_to have_received(:first_files)
  end

  # As an imitation of Enterprise Linux on another system has it.
  it 'takes the last folder that the server reads, where the guess has none' do
    write('my.cnf', "[client-server]\n!includedir #{path('conf.d')}\n!includedir #{path('my.cnf.d')}\n")
    write('conf.d/a.cnf')
    write('my.cnf.d/galera.cnf', "[mysqld]\nwsrep_on=0\n")
    expect(places.settings(debian)).to eq(redhat)
  end

  it 'goes on with the file that it wrote before' do
    write('my.cnf.d/80-galera.cnf')
    expect([places.settings(redhat), places.settings(debian)]).to eq([former, former])
  end

  it "leaves a file of the user's own where it is to be, and every guess where MariaDB is not installed" do
    expect([places.settings('/srv/own.cnf'), places.settings(debian)]).to eq(['/srv/own.cnf', debian])
  end

  it "finds the file that garbd's package brought" do
    stub_const("#{described_class}::ARBITRATOR", [path('default/garb'), path('sysconfig/garb')])
    expect(places.settings(path('default/garb'))).to eq(path('default/garb'))
    write('sysconfig/garb')
    expect([places.settings(path('default/garb')), places.settings('/srv/garb')])
      .to eq([path('sysconfig/garb'), '/srv/garb'])
  end

  it 'finds the library in the folder of the package that is installed' do
    stub_const("#{described_class}::LIBRARIES", [path('galera/g.so'), path('galera-4/g.so')])
    expect(places.library(path('galera/g.so'))).to eq(path('galera/g.so'))
    write('galera-4/g.so')
    expect([places.library(path('galera/g.so')), places.library('/opt/g.so')])
      .to eq([path('galera-4/g.so'), '/opt/g.so'])
  end
end
