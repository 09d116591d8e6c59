# frozen_string_literal: true

# Run by tools/test-backup: restores from the repositories in spec/fixtures/backups, and continues their replica.
# The examples about the newest of them have the tag `last_release`.
# 0.8.0 and 0.9.0 have no fixture, since they write what 0.7.0 writes.
$LOAD_PATH.unshift(File.expand_path('../../lib', __dir__))
require 'puppet'
require 'puppet_x/galera/backup/preparation'
require 'puppet_x/galera/backup/run'
require 'puppet_x/galera/backup/sites/guard'
require 'puppet_x/galera/backup/target'
require_relative '../support/loopback_replica'

RSpec.describe 'a repository of a released version' do
  backup = PuppetX::Galera::Backup
  config = backup::Config.new('name' => 'nightly', 'cluster' => 'cluster_1', 'member' => 'db1',
                              'repository' => '/srv/released', 'key' => 'a throwaway key for tests only')
  usual = { 'backup' => {}, 'latest' => { 'latest' => true } }
  requests = {
    '0.3.0' => usual.merge('seqno-40' => { 'until_seqno' => 40 }),
    '0.4.0' => usual.merge('long-term' => { 'backup' => '20261229T030807Z' }, 'seqno-39' => { 'until_seqno' => 39 },
                           'skip-71' => { 'latest' => true, 'skip' => '71' }),
    '0.5.0' => usual.merge('first' => { 'backup' => '20261231T101928Z' }, 'seqno-65' => { 'until_seqno' => 65 },
                           'skip-101' => { 'latest' => true, 'skip' => '101' }),
    '0.6.0' => JSON.parse(File.read('spec/fixtures/backups/0.6.0/requests.json')),
    '0.7.0' => JSON.parse(File.read('spec/fixtures/backups/0.7.0/requests.json'))
  }
  tags = ->(version) { version == requests.keys.last ? { last_release: true } : {} }

  after { FileUtils.rm_rf(['/srv/released', '/var/lib/restored']) }

  requests.each do |version, named|
    fixture = File.expand_path("../fixtures/backups/#{version}", __dir__)

    named.each do |name, request|
      it "gives the rows of #{version}/expected-#{name}.tsv", tags[version] do
        FileUtils.cp_r(fixture, '/srv/released')
        repository = backup::Repository.new(config)
        preparation = backup::Preparation.new(repository, backup::Target.resolve(repository, request), ->(_) {})
        found = nil
        preparation.into('/var/lib/restored') { |sql| found = sql.query(File.read("#{fixture}/checksums.sql")) }
        expected = File.readlines("#{fixture}/expected-#{name}.tsv", chomp: true)
        expect(found).to eq(expected.map { |row| row.split("\t") })
      end
    end
  end

  shared_context 'with a second site' do |version|
    let(:fixture) { File.expand_path("../fixtures/backups/#{version}", __dir__) }
    let(:marks) { backup::Sites::Marks.new('nightly', spools: '/srv/released/moved/members/db1') }
    let(:guard) { backup::Sites::Guard.new(config, marks) }

    before { FileUtils.cp_r(fixture, '/srv/released') }

    after do
      @replica&.remove
      FileUtils.rm_f('/srv/backups')
    end

    def add_records(stage)
      FileUtils.cp_r("#{fixture}/moved/#{stage}/sites", '/srv/released/cluster_1')
      FileUtils.cp_r(Dir["#{fixture}/moved/#{stage}/members"], '/srv/released/moved')
    end

    # Later stages have the drill's data.
    def start_released_replica(stage = 'replica')
      folder = "/srv/released/#{stage}"
      FileUtils.cp(%W[#{fixture}/drill/data.tar.zst #{fixture}/replica/_replica.json], folder) unless stage == 'replica'
      @replica = LoopbackReplica.new.tap do |replica|
        File.symlink('/srv/released', '/srv/backups')
        replica.start_from(folder)
      end
    end

    def expect_rows(replica, name)
      found = replica.sql(File.read("#{fixture}/checksums.sql"))
      expect(found).to eq(File.read("#{fixture}/expected-#{name}.tsv").chomp)
    end

    it 'lets a demoted member start while no replica is promoted' do
      add_records('demoted')
      expect { guard.fence.pass }.to change { guard.fields['site'] }.from('demoted').to(nil)
    end

    it 'starts no member after the promotion' do
      add_records('promoted')
      expect { guard.fence.pass }.to raise_error(/the replica db4 was promoted/)
    end
  end

  describe 'with the second site of 0.5.0', tags['0.5.0'] do
    include_context 'with a second site', '0.5.0'

    it 'continues the replica without a seed, and promotes it after the demotion' do
      replica = start_released_replica
      expect_rows(replica, 'replica')
      Dir['/srv/released/cluster_1/backups/*/data.*'].each { |file| File.write(file, 'no seed can read this', 100) }
      # The archive is old, and 0.5.0 has noted two statements that a replay may not repeat exactly.
      expect(replica.follow - %w[source_silent]).to eq(%w[logs_incomplete]), -> { replica.problems.inspect }
      expect_rows(replica, 'latest')
      add_records('demoted')
      replica.command('promote', yes: true)
      expect_rows(replica, 'latest')
      expect { guard.fence.pass }.to raise_error(/the replica db4 was promoted/)
      FileUtils.cp("#{fixture}/moved/promoted/state.json", LoopbackReplica::REPLICA::Host::DIRECTORY)
      expect(replica.command('status')).to include('state' => 'promoted', 'position' => '102')
    end
  end

  # +settings+: the values that the promoted server must have
  shared_examples 'a second site with drills' do |version, settings|
    include_context 'with a second site', version

    it "continues the replica without a seed, and promotes it with the members' settings and its own" do
      replica = start_released_replica
      expect_rows(replica, 'replica')
      Dir['/srv/released/cluster_1/backups/*/data.*'].each { |file| File.write(file, 'no seed can read this', 100) }
      replica.follow
      add_records('demoted')
      replica.command('promote', yes: true)
      expect_rows(replica, 'latest')
      expect(settings.to_h { |name, _| [name, replica.sql("SELECT @@global.#{name}").to_i] }).to eq(settings)
    end

    it 'keeps an open drill' do
      replica = start_released_replica('drill/open')
      expect(replica.follow).to include('in_drill')
      expect_rows(replica, 'drill')
    end

    it 'keeps a promotion' do
      add_records('promoted')
      expect(start_released_replica('moved/promoted').command('status')).to include('state' => 'promoted')
    end

    it 'seeds after a drill, and keeps no copy' do
      expect_rows(start_released_replica('drill/ended').tap(&:follow), 'latest')
      expect(Dir.glob('data.*', base: LoopbackReplica::DISK)).to eq([])
    end

    it 'lets the members start after an undone promotion, seeds, and keeps a copy' do
      add_records('undone')
      expect { guard.fence.pass }.not_to raise_error
      expect_rows(start_released_replica('moved/undone').tap(&:follow), 'latest')
      expect(Dir.glob('data.*', base: LoopbackReplica::DISK).size).to eq(1)
    end
  end

  describe 'with the second site of 0.6.0', tags['0.6.0'] do
    include_examples 'a second site with drills', '0.6.0', { max_connections: 300, wait_timeout: 600 }
  end

  describe 'with the second site of 0.7.0', tags['0.7.0'] do
    include_examples 'a second site with drills', '0.7.0',
                     { max_connections: 300, wait_timeout: 600, div_precision_increment: 7 }

    it 'reports nothing again that the operator has accepted, nor a local DROP that found no table' do
      replica = start_released_replica
      expect(replica.follow - %w[source_silent]).to eq([]), -> { replica.problems.inspect } # the archive is old
      expect_rows(replica, 'latest')
    end
  end
end
