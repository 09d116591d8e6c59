# frozen_string_literal: true

# Run by tools/test-backup: the archiver around a stop of its real server. systemd's unit is a fake.
require_relative '../support/archived_cluster'

RSpec.describe 'the archive of a cluster that stops' do
  backup = ArchivedCluster::BACKUP

  let(:settings) do
    { 'name' => 'nightly', 'cluster' => 'c1', 'member' => 'db1', 'key' => 'sixteen letters!', 'verify' => false,
      'repository' => "/srv/#{SecureRandom.hex(4)}", 'binlogs' => true }
  end
  let(:config) { backup::Config.new(settings) }
  let(:repository) { backup::Repository.new(config) }
  let(:spool) { backup::Logs::Spool.new('nightly') }
  let(:warnings) { [] }

  before do
    FileUtils.rm_rf([backup::Logs::Spool::DIRECTORY, '/var/lib/galera-member'])
    FileUtils.mkdir_p([backup::Config::DIRECTORY, '/var/lib/galera-member'])
    File.write(backup::Config.path('nightly'), JSON.generate(settings))
    @galera = Rig.server(*ArchivedCluster::SETTINGS, backup::Logs::Settings.new([], '', [], 'db1').content)
    @galera.sql('DROP DATABASE IF EXISTS sys; CREATE OR REPLACE DATABASE shop; CREATE TABLE shop.t (id INT KEY)')
  end

  after { @galera.stop }

  define_method(:archiving) do |&block|
    archiver = backup::Archiver.new(config)
    thread = Thread.new { archiver.run }.tap { |one| one.abort_on_exception = true }
    block.call
  ensure
    archiver.stop
    thread.join
  end

  define_method(:uploaded) { backup::Archive.new(repository).index_files.map(&:last_seqno).max.to_i }

  def wait_until
    Timeout.timeout(90) { sleep(0.5) until yield }
  end

  def seqno
    @galera.sql("SHOW STATUS LIKE 'wsrep_last_committed'").split.last.to_i
  end

  # Yields just before the server gets its signal.
  def planned_stop
    resource = Puppet::Type.type(:galera_stop).new(name: 'server', archive: true)
    fake_unit = instance_double(PuppetX::Galera::Unit)
    allow(fake_unit).to receive(:stop) do
      yield if block_given?
      @galera.stop
    end
    allow(resource.provider).to receive(:unit).and_return(fake_unit)
    allow(resource).to receive(:warning) { |text| warnings << text }
    resource.provider.stopped = :true
  end

  it 'has the last DDL when a planned stop returns, and no later one is acknowledged' do
    target = archiving do
      wait_until { spool.read('uploaded') }
      backup::Run.new(config, ArchivedCluster::QUIET).call
      @galera.sql('INSERT INTO shop.t VALUES (1); RENAME TABLE shop.t TO shop.last')
      planned_stop { @late = system('mariadb', '-eCREATE TABLE shop.late (id INT KEY)', err: File::NULL) }
      backup::Target.resolve(repository, 'latest' => true)
    end
    found = backup::Preparation.new(repository, target, ArchivedCluster::QUIET)
                               .examine(ArchivedCluster::RESTORED) { |sql| sql.query('SHOW TABLES FROM shop') }
    expect([found, @late, warnings]).to eq([[['last']], false, []])
  end

  it 'stops with a warning while the archiver is down, which uploads the rest without a server' do
    archiving { wait_until { spool.read('uploaded') } }
    @galera.sql('INSERT INTO shop.t VALUES (1)')
    last = seqno
    stub_const("#{backup}::LastWrites::SECONDS", 0)
    planned_stop
    archiving { wait_until { uploaded >= last } }
    expect(warnings).to match([/may not be archived.*journalctl -u galera-archive-nightly/])
  end

  it 'uploads nothing without a server into a repository that was replaced' do
    archiving { wait_until { spool.read('uploaded') } }
    @galera.sql('INSERT INTO shop.t VALUES (1)')
    @galera.stop
    repository.write(backup::Repository::IDENTITY, JSON.generate(format: 1, id: 'another', cluster: 'c1'))
    stub_const("#{backup}::Archiver::LAST_UPLOAD_SECONDS", 90)
    expect { archiving { wait_until { spool.segments(1).any? } } }.not_to(change { uploaded })
  end

  it 'archives markers for replicas while nobody writes' do
    settings['replicas'] = true
    %w[ROUND IDLE].each { |name| stub_const("#{backup}::Archiver::#{name}_SECONDS", 1) }
    archiving { wait_until { spool.read('uploaded') } }
    before = seqno
    archiving { wait_until { uploaded >= before + 4 } }
  end
end
