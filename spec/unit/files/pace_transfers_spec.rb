# frozen_string_literal: true

require 'fileutils'
require 'json'
require 'open3'
require 'tmpdir'

# With fakes of the programs that it calls. The log's lines are from MariaDB 10.11.
RSpec.describe 'files/pace-transfers' do
  let(:folder) { Dir.mktmpdir }
  let(:request) do
    "[Note] WSREP: Member 1.0 (db2) requested state transfer from 'db1'. Selected 0.0 (db1)(SYNCED) as donor.\n" \
      "[Note] WSREP: Shifting PRIMARY -> JOINER (TO: 7)\n"
  end

  before do
    { my_print_defaults: "echo --datadir=#{folder}; echo --log-error=own", setpriv: 'shift 4; exec "$@"',
      journalctl: "[ $1 = --sync ] || cat #{folder}/journal", sleep: 'echo slept' }
      .each { |name, text| File.write("#{folder}/#{name}", "#!/bin/sh\n#{text}\n", perm: 0o755) }
    FileUtils.touch(%w[galera-joining.log released].map { |name| "#{folder}/#{name}" })
    File.write("#{folder}/journal", request)
  end

  after { FileUtils.remove_entry(folder) }

  def call(verb, result = 'signal')
    environment = { 'PATH' => "#{folder}:#{ENV.fetch('PATH')}", 'GALERA_STATE_DIR' => folder,
                    'GALERA_RUN_DIR' => folder, 'SERVICE_RESULT' => result, 'INVOCATION_ID' => '1' }
    Open3.capture3(environment, 'bash', File.expand_path('../../../files/pace-transfers', __dir__), verb).first
  end

  def record(verb = 'stopped', *result)
    call(verb, *result)
    path = "#{folder}/status/transfer.json"
    JSON.parse(File.read(path)) if File.exist?(path)
  end

  it 'doubles the delay up to ten minutes, and does not delay a member that the plan has stopped' do
    expect(Array.new(9) { record['delay_seconds'] }).to eq([0, 15, 30, 60, 120, 240, 480, 600, 600])
    expect(call('wait').lines.size).to be_between(500, 600)
    File.unlink("#{folder}/released")
    expect(call('wait')).to eq('')
  end

  [%w[ready], %w[stopped success]].each do |arguments|
    it "forgets the failures after '#{arguments.join(' ')}'" do
      3.times { record }
      expect([record(*arguments), call('wait')]).to eq([nil, ''])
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
