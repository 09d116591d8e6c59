# frozen_string_literal: true

require 'fileutils'
require 'json'
require 'open3'
require 'tmpdir'
require_relative '../../support/fake_mariadbd'
require_relative '../../support/unit_programs'

# With fakes of the programs that it calls. The log's lines are from MariaDB 10.11.
RSpec.describe 'a start after failed state transfers' do
  let(:folder) { Dir.mktmpdir }
  let(:request) do
    "[Note] WSREP: Member 1.0 (db2) requested state transfer from 'db1'. Selected 0.0 (db1)(SYNCED) as donor.\n" \
      "[Note] WSREP: Shifting PRIMARY -> JOINER (TO: 7)\n"
  end

  before do
    @environment = FakeMariadbd.install(folder, "--datadir=#{folder}", '--log-error=own')
    File.write("#{folder}/bin/journalctl", "#!/bin/sh\n[ $1 = --sync ] || cat #{folder}/journal\n", perm: 0o755)
    FileUtils.touch("#{folder}/galera-joining.log")
    File.write("#{folder}/journal", request)
  end

  after { FileUtils.remove_entry(folder) }

  def call(*command, result: 'signal')
    Open3.capture2e(@environment.merge('SERVICE_RESULT' => result, 'INVOCATION_ID' => '1'), UnitPrograms.path,
                    *command).first
  end

  def record(command = %w[stopped], result: 'signal')
    call(*command, result: result)
    path = "#{folder}/status/transfer.json"
    JSON.parse(File.read(path)) if File.exist?(path)
  end

  it 'doubles the delay up to ten minutes, and waits only until the plan stops the member' do
    expect(Array.new(9) { record['delay_seconds'] }).to eq([0, 15, 30, 60, 120, 240, 480, 600, 600])
    Open3.popen2e(@environment, UnitPrograms.path, 'start') do |_, log|
      expect(log.gets[/next attempt waits (\d+) s/, 1].to_i).to be_between(500, 600)
      File.unlink("#{folder}/released")
      expect(log.read).to include('has stopped this member')
    end
  end

  { 'a start' => [['ready', Process.pid.to_s], 'signal'], 'a stop' => [%w[stopped], 'success'] }
    .each do |event, (command, result)|
    it "forgets the failures after #{event}" do
      3.times { record }
      expect { expect(record(command, result: result)).to be_nil }
        .to change { call('explain').include?('transfers have failed') }.to(false)
    end
  end

  it "quotes the donor's error once, whatever characters it has" do
    Dir.mkdir("#{folder}/.sst")
    File.binwrite("#{folder}/.sst/galera-schema-changed", "\"a\\b\"\xFF\nToo many open files")
    expect(record).to include('side' => 'donor', 'donor' => 'db1', 'cause' => 'open_files',
                              'error' => '"a\b"  Too many open files')
    expect(record).to include('error' => '')
  end

  it "finds the donor's error after the script has removed its folder" do
    File.write("#{folder}/galera-schema-changed", 'Access denied')
    expect(record).to include('side' => 'donor', 'cause' => 'account')
  end

  it 'reads the last start in an error log, and quotes no row' do
    File.write("#{folder}/journal", '')
    start = "Starting MariaDB 10.11.19 as process 7\n"
    File.write("#{folder}/own.err", "#{start}#{request}#{start}")
    expect(record).to be_nil
    File.write("#{folder}/own.err", "#{request}[ERROR] Duplicate entry 'a'\nWSREP_SST: [ERROR] no key\n", mode: 'a')
    expect(record).to include('side' => 'joiner', 'error' => 'WSREP_SST: [ERROR] no key')
  end
end
