# frozen_string_literal: true

require_relative '../../support/acts'
require_relative '../../support/privileges'

# `directory` is the one that the server's configuration has so far.
RSpec.describe "A data directory that is not in the server's configuration yet" do
  include_context 'with acts'

  let(:wanted) { Dir.mktmpdir.tap { |path| File.chown(Etc.getpwnam('nobody').uid, nil, path) if Process.uid.zero? } }

  # Hidden, or it would count as a schema.
  let(:state) { PuppetX::Galera::MemberState.new(File.join(directory, '.state'), File.join(directory, '.run')) }

  after { FileUtils.rm_rf(wanted) }

  def observed(how = :datadir, **more)
    resource(:galera_observe, { datadir: '/var/lib/mysql', how => wanted, **more }).plan_data
  end

  def add_table(path)
    FileUtils.mkdir(File.join(path, 'shop'))
    FileUtils.touch(File.join(path, 'shop/orders.ibd'))
  end

  def add_position(path, seqno)
    File.write(File.join(path, 'grastate.dat'), "uuid: #{boot_id}\nseqno: #{seqno}\n")
  end

  def run_server(status)
    allow(unit).to receive(:look).and_return(look('active', running: true))
    allow(server).to receive(:status).and_return(status)
  end

  it 'is the one that is checked on a new member' do
    expect(observed).to include('datadir' => wanted, 'sets_datadir' => true)
  end

  it 'is the one that is checked if override_options set it' do
    expect(observed(:overridden_datadir)).to include('datadir' => wanted, 'sets_datadir' => false)
  end

  it 'is the one that is checked after the data was copied there' do
    add_position(directory, 7)
    add_position(wanted, 9)
    expect(observed).to include('datadir' => wanted, 'seqno' => 9)
  end

  it "stays in the cluster's option file once it is there" do
    allow(server).to receive(:datadir).and_return(wanted)
    File.write(file = File.join(directory, 'galera.cnf'), "[galera]\n")
    expect(observed(config_file: file)).to include('sets_datadir' => false)
    File.write(file, "[mysqld]\n# The parameter datadir\ndatadir = #{wanted}\n")
    expect(observed(config_file: file)).to include('sets_datadir' => true)
  end

  %i[datadir overridden_datadir].each do |how|
    it "is refused as #{how} while the data of a stopped member is elsewhere" do
      add_position(directory, 7)
      expect { observed(how) }.to raise_error(Puppet::Error, /data is in #{directory}.*move it to #{wanted}/)
    end

    it "is refused as #{how} while a server in production runs elsewhere" do
      [directory, wanted].each { |path| add_table(path) }
      run_server(PuppetX::Galera::Server::Status.new(sql: 'ok', cluster_status: 'Disconnected'))
      expect { observed(how) }.to raise_error(Puppet::Error, /data is in #{directory}/)
    end
  end

  it 'waits for the restart of a running member if override_options set it' do
    add_position(directory, -1)
    run_server(synced)
    expect(observed(:overridden_datadir)).to include('datadir' => directory, 'local_state' => 'Synced')
  end

  it 'must exist' do
    FileUtils.rmdir(wanted)
    expect { observed }.to raise_error(Puppet::Error, /#{wanted} is missing or belongs to root: declare/)
  end

  it 'must not belong to root', skip: Privileges.lack(:root) do
    File.chown(0, 0, wanted)
    expect { observed }.to raise_error(Puppet::Error, /belongs to root/)
  end

  it 'must not be given in two ways that differ' do
    expect { observed(overridden_datadir: '/srv/other') }.to raise_error(Puppet::Error, %r{/srv/other.*remove one})
  end

  it 'gets the snapshot, after the resource that creates it' do
    [{ 'datadir' => wanted }, { 'override_options' => { 'mysqld' => { 'datadir' => wanted } } }].each do |parameters|
      snapshot = resource(:db_snapshot_install, datadir: '/var/lib/mysql', source: '/srv/a.sql', sha256: 'a' * 64)
      process = Puppet::Type.type(:plan_process).new(name: 'Galera::Host[x]', plan: 'galera::host',
                                                     bundle: { 'files' => [] }, parameters: parameters)
      Puppet::Resource::Catalog.new.add_resource(snapshot, process, Puppet::Type.type(:file).new(path: wanted))
      expect(snapshot.provider.datadir.path).to eq(wanted)
      expect(snapshot.autorequire.map { |edge| edge.source.ref }).to eq(["File[#{wanted}]"])
    end
  end

  it 'does not make a server in production look unused, which the catalog would stop' do
    add_table(directory)
    run_server(PuppetX::Galera::Server::Status.new(sql: 'ok', cluster_status: 'Disconnected'))
    allow(PuppetX::Galera::Server).to receive(:new).and_return(server)
    expect(Puppet::Type.type(:galera_member).plan_acted?('datadir' => wanted)).to be true
  end
end
