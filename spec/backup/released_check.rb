# frozen_string_literal: true

# Run by tools/test-backup: restores from the repositories in spec/fixtures/backups.
$LOAD_PATH.unshift(File.expand_path('../../lib', __dir__))
require 'puppet'
require 'puppet_x/galera/backup/preparation'
require 'puppet_x/galera/backup/run'
require 'puppet_x/galera/backup/target'

RSpec.describe 'a repository of a released version' do
  backup = PuppetX::Galera::Backup
  config = backup::Config.new('name' => 'nightly', 'cluster' => 'cluster_1', 'member' => 'db1',
                              'repository' => '/srv/released', 'key' => 'a throwaway key for tests only')
  usual = { 'backup' => {}, 'latest' => { 'latest' => true } }
  requests = {
    '0.3.0' => usual.merge('seqno-40' => { 'until_seqno' => 40 }),
    '0.4.0' => usual.merge('long-term' => { 'backup' => '20261229T030807Z' }, 'seqno-39' => { 'until_seqno' => 39 },
                           'skip-71' => { 'latest' => true, 'skip' => '71' })
  }

  after { FileUtils.rm_rf(['/srv/released', '/var/lib/restored']) }

  requests.each do |version, named|
    fixture = File.expand_path("../fixtures/backups/#{version}", __dir__)

    named.each do |name, request|
      it "gives the rows of #{version}/expected-#{name}.tsv" do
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
end
