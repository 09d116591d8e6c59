# frozen_string_literal: true

# Run by tools/test-backup: restores from the repositories in spec/fixtures/backups.
$LOAD_PATH.unshift(File.expand_path('../../lib', __dir__))
require 'puppet'
require 'puppet_x/galera/backup/preparation'
require 'puppet_x/galera/backup/run'
require 'puppet_x/galera/backup/target'

RSpec.describe 'a repository that 0.3.0 has written' do
  backup = PuppetX::Galera::Backup
  fixture = File.expand_path('../fixtures/backups/0.3.0', __dir__)
  config = backup::Config.new('name' => 'nightly', 'cluster' => 'cluster_1', 'member' => 'db1',
                              'repository' => '/srv/released', 'key' => 'a throwaway key for tests only')

  before { FileUtils.cp_r(fixture, '/srv/released') }
  after { FileUtils.rm_rf(['/srv/released', '/var/lib/restored']) }

  { 'backup' => {}, 'seqno-40' => { 'until_seqno' => 40 }, 'latest' => { 'latest' => true } }.each do |name, request|
    it "gives the rows of expected-#{name}.tsv" do
      repository = backup::Repository.new(config)
      preparation = backup::Preparation.new(repository, backup::Target.resolve(repository, request), ->(_) {})
      found = nil
      preparation.into('/var/lib/restored') { |sql| found = sql.query(File.read("#{fixture}/checksums.sql")) }
      expect(found).to eq(File.readlines("#{fixture}/expected-#{name}.tsv", chomp: true).map { |row| row.split("\t") })
    end
  end
end
