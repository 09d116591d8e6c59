# frozen_string_literal: true

# Run by tools/test-backup, which starts spec/support/swift_server.py beside it.
require_relative '../support/archived_cluster'
require 'socket'

RSpec.describe "a repository in OpenStack Swift's S3" do
  backup = ArchivedCluster::BACKUP
  quiet = ArchivedCluster::QUIET

  let(:settings) do
    { 'name' => 'nightly', 'cluster' => 'c1', 'member' => 'db1', 'key' => 'sixteen letters!', 'verify' => false,
      'repository' => 's3://backups/databases', 's3_endpoint' => 'http://127.0.0.1:8080',
      's3_access_key_id' => 'test:backup', 's3_secret_access_key' => 'testing' }
  end

  def listening?
    Socket.tcp('127.0.0.1', 8080) { true }
  rescue Errno::ECONNREFUSED
    false
  end

  before do
    @galera = Rig.server(*ArchivedCluster::SETTINGS, 'innodb_log_file_size = 48M',
                         backup::Logs::Settings.new([], '', [], 'db1').content)
    Timeout.timeout(120) { sleep(0.1) until listening? }
  end

  after { @galera.stop('KILL') }

  it 'restores a backup of several parts, and the logs after it' do
    config = backup::Config.new(settings)
    source = backup::Logs::Source.new('mariadb')
    spool = backup::Logs::Spool.new('nightly')
    collector = backup::Logs::Collector.new(spool, source, 'db1').tap(&:poll)
    @galera.sql('DROP DATABASE IF EXISTS sys; CREATE DATABASE shop; CREATE TABLE shop.t (id INT KEY, v LONGBLOB); ' \
                "INSERT INTO shop.t VALUES (1, X'#{SecureRandom.hex(6 << 20)}')")
    backup::Run.new(config, quiet).call
    @galera.sql("INSERT INTO shop.t VALUES (2, 'later')")
    collector.tap(&:poll).seal
    backup::Logs::Uploader.new(config, source, spool, nil).call(backup::Logs::Uploader::Round.new(source.state))

    query = 'SELECT id, MD5(v) FROM shop.t'
    repository = backup::Repository.new(config)
    found = backup::Preparation.new(repository, backup::Target.resolve(repository, 'latest' => true), quiet)
                               .examine(ArchivedCluster::RESTORED) { |session| session.query(query) }
    expect(found).to eq(@galera.sql(query).lines.map(&:split))
    expect { backup::Repository.new(backup::Config.new(settings.merge('s3_secret_access_key' => 'wrong'))).backups }
      .to raise_error(backup::Error, /check s3_access_key_id/)
  end
end
