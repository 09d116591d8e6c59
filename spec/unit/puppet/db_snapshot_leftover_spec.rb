# frozen_string_literal: true

require 'spec_helper'
require 'puppet'
require 'puppet_x/galera/member/member_state'
require 'puppet_x/galera/snapshot/installation'
require 'puppet_x/galera/mariadb/unit'

RSpec.describe 'The type db_snapshot_leftover' do
  let(:directory) { Dir.mktmpdir }
  let(:datadir) { File.join(directory, 'mysql') }
  let(:state) { PuppetX::Galera::MemberState.new(File.join(directory, 'state'), File.join(directory, 'run')) }
  let(:running) { +'' }

  before do
    %i[statedir statefile transactionstorefile].each { |name| Puppet[name] = File.join(directory, name.to_s) }
    FileUtils.mkdir_p([File.join(datadir, 'mysql'), File.join(datadir, 'shop')])
    File.write(File.join(datadir, 'shop/half.ibd'), 'rows')
    File.write(File.join(datadir, 'galera-snapshot-begun'), "token\n")
    state.installing = { 'datadir' => datadir, 'token' => 'token', 'sha256' => 'ab' * 32 }
    allow(PuppetX::Galera::Command).to receive(:run) do |program, *|
      FileUtils.mkdir_p(File.join(datadir, 'mysql')) if program == 'mariadb-install-db'
      PuppetX::Galera::Command::Result.new(status: 0, out: '', err: '', timed_out: false)
    end
    look = instance_double(PuppetX::Galera::Unit::Look, given_up: nil)
    allow(look).to receive(:running?) { running == 'yes' }
    allow(PuppetX::Galera::Unit).to receive(:new).and_return(instance_double(PuppetX::Galera::Unit, look: look))
  end

  after { FileUtils.remove_entry(directory) }

  def apply(*others)
    made = Puppet::Type.type(:db_snapshot_leftover).new(name: 'data directory', user: Etc.getpwuid.name)
    allow(made.provider).to receive(:state).and_return(state)
    catalog = Puppet::Resource::Catalog.new
    catalog.add_resource(made, *others)
    allow(others.first.provider).to receive(:sha256).and_return('ab' * 32) if others.any?
    status = catalog.apply.report.resource_statuses[made.ref]
    [status.changed, status.failed]
  end

  it 'makes the directory anew, on which a cluster can begin' do
    expect(apply).to eq([true, false])
    expect([Dir.children(datadir), state.installing]).to eq([['mysql'], nil])
    expect(apply).to eq([false, false])
  end

  it 'leaves nothing where the package was removed meanwhile, which makes the directory when it comes back' do
    allow(PuppetX::Galera::Command).to receive(:run) do |program, *|
      PuppetX::Galera::Command::Result.new(status: program == 'mariadb-install-db' ? 127 : 0, err: '', timed_out: false)
    end
    expect(apply).to eq([true, false])
    expect([Dir.children(datadir), state.installing]).to eq([[], nil])
  end

  it 'leaves it to a snapshot that is declared' do
    snapshot = Puppet::Type.type(:db_snapshot_install).new(name: 'shop', source: '/a.sql', sha256: 'ab' * 32,
                                                           datadir: datadir)
    expect(apply(snapshot)).to eq([false, false])
    expect(state.installing).to include('token' => 'token')
  end

  it 'removes no data of another origin, and says so' do
    File.write(File.join(datadir, 'galera-snapshot-begun'), "another\n")
    allow(Puppet).to receive(:warning)
    expect(apply).to eq([false, false])
    expect(Puppet).to have_received(:warning).with(/nothing was deleted/).at_least(:once)
    expect(File.exist?(File.join(datadir, 'shop/half.ibd'))).to be true
  end

  it 'touches nothing where a server runs' do
    running << 'yes'
    expect([apply, Dir.children(datadir).length]).to eq([[false, false], 3])
  end

  it 'has nothing to do after an installation that came to its end' do
    state.installing = nil
    expect(apply).to eq([false, false])
  end
end
