# frozen_string_literal: true

require 'open3'
require 'tmpdir'
require_relative '../../support/unit_programs'

# The real script. Server and client are fakes; the lab scenario replica-takes-transfer has real ones.
RSpec.describe 'guard-replica' do
  let(:directory) { Dir.mktmpdir }

  before do
    Dir.mkdir("#{directory}/mysql")
    { 'my_print_defaults' => ':', 'mariadb' => '[ ! -e denied ] && cat > statements' }.each do |name, body|
      File.write("#{directory}/#{name}", "#!/bin/sh\n#{body}\n", perm: 0o755)
    end
  end

  after { FileUtils.rm_rf(directory) }

  def guard(*arguments)
    environment = { 'PATH' => "#{directory}:#{ENV.fetch('PATH')}", 'GALERA_STATE_DIR' => directory }
    Open3.capture2e(environment, UnitPrograms.path('guard-replica'), *arguments, chdir: directory).last.success?
  end

  # Whether the channels were started, and the status files
  def start(option = '--loose-skip-slave-start=ON')
    guard('joining')
    IO.popen(['sh', '-c', 'read -r _', 'sh', option], 'w', chdir: directory) { |one| guard('ready', one.pid.to_s) }
    [File.exist?("#{directory}/statements"), Dir.glob('*', base: "#{directory}/status")]
  end

  it 'starts the channels, unless the site has set skip_slave_start' do
    expect([start('--other'), start]).to eq([[false, []], [true, []]])
  end

  it 'keeps them stopped after a transfer and a crash, until the status file is removed' do
    guard('joining')
    FileUtils.rm(Dir["#{directory}/mysql/*"])
    expect([start, start]).to all(eq([false, ['replica-stopped.json']]))
    FileUtils.rm("#{directory}/status/replica-stopped.json")
    expect(start).to eq([true, []])
  end

  it 'reports that it cannot start them, until it can' do
    FileUtils.touch("#{directory}/denied")
    expect(start).to eq([false, ['replica-failed.json']])
    FileUtils.rm("#{directory}/denied")
    expect(start).to eq([true, []])
  end
end
