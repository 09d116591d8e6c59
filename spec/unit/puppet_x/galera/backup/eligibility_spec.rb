# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/backup/config'
require 'puppet_x/galera/backup/eligibility'
require 'puppet_x/galera/mariadb/server'
require_relative '../../../../support/recorded_reports'

# The server is a fake, the files are real.
RSpec.describe PuppetX::Galera::Backup::Eligibility do
  galera = PuppetX::Galera

  let(:directory) { Dir.mktmpdir }
  let(:status) { galera::Server::Status.new(sql: 'ok', cluster_status: 'Primary', local_state: 'Synced') }
  let(:config) { galera::Backup::Config.new('cluster' => 'c', 'member' => 'db1', 'agent_statedir' => directory) }
  let(:server) { instance_double(galera::Server, status: status, datadir: directory, execute: "2\n") }
  let(:eligibility) { described_class.new(server, config, state: galera::MemberState.new(directory)) }

  after { FileUtils.rm_rf(directory) }

  it 'lets all others go before the writer, however many clients they have' do
    stub_const('PuppetX::Galera::WatcherReport::DIRECTORY', directory)
    delays = { 'candidate' => 5000, 'writer' => 0 }.map do |role, count|
      allow(galera::Drain::Sessions).to receive(:new).and_return(instance_double(galera::Drain::Sessions, count: count))
      File.write("#{directory}/member.status", JSON.generate(seen: { writer: role }))
      eligibility.delay
    end
    expect(delays.last).to be > delays.first
  end

  it 'follows the duties that its watcher reports' do
    stub_const('PuppetX::Galera::WatcherReport::DIRECTORY', directory)
    report = lambda { |code|
      File.write("#{directory}/member.status", RecordedReports.read('11.8', code)[0][:details].to_json)
    }
    report.call('comparison_failed')
    expect(eligibility).to have_attributes(check: status, fault: 'comparison_failed',
                                           delay: be > described_class::WRITER_DELAY)
    report.call('accounts_lost')
    expect { eligibility.check }.to raise_error(galera::Backup::Ineligible, /accounts_lost/)
  end

  def self.plan(seen, shared)
    variables = { 'host' => 'one', 'seen' => seen, 'the_outlook' => { 'shared' => shared } }
    { 'galera/member.json' => JSON.generate(
      plan: 'galera::host', process: { certname: 'db1', resource: 'r' }, conversation: { cluster: 'c', received: 1 },
      engine: { processes: [{ variables: variables.transform_values { |value| { value: value } } }] }
    ) }
  end

  missed = { 'seqno' => 4 }
  {
    'is drained' => [{ 'drained' => '' }, /db1 is drained/],
    'was made Primary by hand' => [{ 'gvwstate.dat' => "view_id: 3\nbootstrap: 1\n", 'galera-ready' => '' },
                                   /other rows/],
    'ran without Galera' => [{ 'galera-ran-outside' => '' }, /other rows/],
    'has reported rows of its own' => [plan({ 'has_own_rows' => true, 'shared' => missed }, 'one' => missed),
                                       /own_rows/],
    'has just learned that it missed a start' => [plan({}, 'one' => missed), /own_rows/],
    'missed a start without rows of its own' => [plan({ 'shared' => missed }, 'one' => missed), nil],
    'knows that another one missed a start' => [plan({}, 'two' => missed), nil]
  }.each do |situation, (files, refusal)|
    it "#{refusal ? 'refuses' : 'accepts'} a member that #{situation}" do
      FileUtils.mkdir(File.join(directory, 'galera'))
      files.each { |name, text| File.write(File.join(directory, name), text) }
      next expect(eligibility.check).to eq(status) unless refusal

      expect { eligibility.check }.to raise_error(galera::Backup::Ineligible, refusal)
    end
  end

  it "accepts the backup's own desync, and gives way to a full state transfer" do
    status.local_state = 'Donor/Desynced'
    expect { eligibility.check }.to raise_error(%r{is Primary/Donor/Desynced, not Synced})
    command_line = File.join(directory, 'cmdline')
    allow(Dir).to receive(:glob).and_call_original
    allow(Dir).to receive(:glob).with(%r{\A/proc}).and_return([command_line])
    File.write(command_line, %w[bash /usr/bin/wsrep_sst_rsync --role donor --bypass].join("\0"))
    expect(eligibility.check_during_backup).to eq(status)
    File.write(command_line, %w[bash /usr/bin/wsrep_sst_rsync --role donor].join("\0"))
    expect { eligibility.check_during_backup }.to raise_error(/is the donor of a state transfer/)
  end
end
