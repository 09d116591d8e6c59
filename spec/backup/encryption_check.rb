# frozen_string_literal: true

# Run by tools/test-backup: a backup of a real server with encryption at rest, on a member with other keys.
require_relative '../support/archived_cluster'

RSpec.describe 'a backup of encrypted tables' do
  backup = ArchivedCluster::BACKUP
  quiet = ArchivedCluster::QUIET
  config = backup::Config.new('name' => 'nightly', 'cluster' => 'c1', 'member' => 'db1', 'repository' => '/srv/backups',
                              'key' => 'sixteen letters!', 'verify' => false)
  settings = [*ArchivedCluster::SETTINGS, 'plugin_load_add = file_key_management',
              'loose_file_key_management_filename = /srv/keys']

  def write_keys(digits)
    File.write('/srv/keys', digits.map { |id, digit| "#{id};#{digit * 64}\n" }.join)
  end

  # Only the first backup has changes of the table in its redo log.
  before(:context) do
    write_keys(1 => 'a', 7 => 'b')
    galera = Rig.server(*settings)
    galera.sql('DROP DATABASE IF EXISTS sys; CREATE DATABASE shop; USE shop; CREATE TABLE t (id INT KEY) ' \
               'ENCRYPTED = YES ENCRYPTION_KEY_ID = 7; FLUSH TABLES t FOR EXPORT; UNLOCK TABLES; INSERT t VALUES (5)')
    @busy = backup::Run.new(config, quiet).call.fetch('id')
    galera.stop
    galera.bootstrap
    backup::Run.new(config, quiet).call
    galera.stop
  end

  let(:repository) { backup::Repository.new(config) }

  define_method(:restore) do |request = {}|
    backup::Preparation.new(repository, backup::Target.resolve(repository, request), quiet)
                       .examine(ArchivedCluster::RESTORED) { |session| session.query('CHECK TABLE shop.t').last.last }
  end

  it 'is restored with its keys' do
    write_keys(1 => 'a', 7 => 'b')
    expect(restore).to eq('OK')
  end

  it 'names a key that is missing, and does not count as damaged', :aggregate_failures do
    write_keys(1 => 'a')
    expect { restore('backup' => @busy) }.to raise_error(/give this member the keys/)
    expect { backup::Verification.new(repository, quiet, record: false).call(repository.backups.last) }
      .to raise_error(an_instance_of(backup::Error).and(having_attributes(message: /needs the encryption key 7/)))
  end

  it 'names it without a file of keys' do
    FileUtils.rm_f('/srv/keys')
    expect { restore }.to raise_error(/needs the encryption key 7.*file_key_management_filename/)
  end

  it 'names a key that is another one' do
    write_keys(1 => 'a', 7 => 'c')
    expect { restore }.to raise_error(/`shop`.`t` with the encryption key 7/)
  end
end
