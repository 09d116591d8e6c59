# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/mariadb/server_command'
require 'puppet_x/galera/system/detached'
require 'tmpdir'
require_relative '../../../../support/unit_programs'

RSpec.describe PuppetX::Galera::ServerCommand do
  subject(:command) { described_class.new('mariadb') }

  let(:files) { [] }
  let(:environment) { 'GALERA_MARIADBD=/usr/sbin/mariadbd' }
  let(:unit_file) { '/nowhere' }
  let(:start) { '/usr/local/lib/galera/start-mariadbd $MYSQLD_OPTS $_WSREP_START_POSITION' }

  def result(out)
    PuppetX::Galera::Command::Result.new(status: 0, out: out, err: '', timed_out: false)
  end

  before do
    unit = <<~TEXT
      User=nobody
      FragmentPath=#{unit_file}
      #{files.map { |file| "EnvironmentFiles=#{file} (ignore_errors=yes)\n" }.join}Environment=#{environment}
      ExecStart={ path=#{start.split.first} ; argv[]=#{start} ; ignore_errors=no ; start_time=[n/a] ; pid=0 }
    TEXT
    allow(PuppetX::Galera::Command).to receive(:run).and_return(result(''))
    allow(PuppetX::Galera::Command).to receive(:run).with('systemctl', 'show', any_args).and_return(result(unit))
  end

  # The words with which the server itself is called, without the account.
  def called(*first, **last)
    command.arguments
    seen = nil
    allow(PuppetX::Galera::Command).to receive(:run).with(any_args) do |*words, **more|
      seen = [words.drop_while { |word| !word.end_with?('mariadbd') }, more[:env]] unless words.first == 'systemctl'
      result('')
    end
    command.run(*first, **last)
    seen
  end

  context "with the module's scripts" do
    let(:start) { UnitPrograms.path('start-mariadbd') }

    it "ends an agent's recovery that spins after it has found the position" do
      fake = ['sh', '-c', 'echo WSREP: Recovered position: U:7; while :; do :; done']
      result = Dir.mktmpdir do |folder|
        PuppetX::Galera::Detached.new("#{folder}/log", wrapper: command.recovery_wrapper)
                                 .run(*fake, timeout: PuppetX::Galera::Command::Stall.new(60))
      end
      expect([result.ok?, result.err]).to match([true, /U:7.*was killed/m])
    end
  end

  it 'gives the server no arguments where nobody sets any' do
    expect(command.arguments).to eq([])
  end

  context 'with variables of the unit' do
    let(:environment) { 'GALERA_MARIADBD=/opt/mariadbd MYSQL_HOME=/srv "MYSQLD_OPTS=--defaults-file=/srv/a.cnf --b=1"' }

    it 'takes them apart as systemd does' do
      expect(command.arguments).to eq(%w[--defaults-file=/srv/a.cnf --b=1])
    end

    it 'asks the server that is started, with the variables that it is started with' do
      words, variables = called(last: %w[--help])
      expect(words).to eq(%w[/opt/mariadbd --defaults-file=/srv/a.cnf --b=1 --help])
      expect(variables)
        .to include('MYSQL_HOME' => '/srv', 'MYSQL_GROUP_SUFFIX' => nil, 'HOME' => Etc.getpwnam('nobody').dir)
    end

    # After --print-defaults the server takes --defaults-file for a setting.
    it 'asks for all options, those that say which files are read in front' do
      allow(PuppetX::Galera::ServerProgram).to receive(:installed?).and_return(true)
      command.arguments
      seen = nil
      allow(PuppetX::Galera::Command).to receive(:run).with(any_args) do |*words, **_|
        seen = words.drop_while { |word| word != '/opt/mariadbd' }
        result("/opt/mariadbd would have been started with the following arguments:\n--socket=/a b --b=1 \n")
      end
      expect(command.options).to eq(['--socket=/a b', '--b=1'])
      expect(seen).to eq(%w[/opt/mariadbd --defaults-file=/srv/a.cnf --print-defaults --b=1])
    end

    it 'leaves the arguments out when other option files are asked for' do
      expect(called('--defaults-file=/x', last: %w[--help]).first).to eq(%w[/opt/mariadbd --defaults-file=/x --help])
    end
  end

  context 'with a file of variables' do
    let(:files) { [File.join(Dir.mktmpdir, 'mariadb'), '/nowhere'] }

    it 'reads it' do
      File.write(files.first, "# options\nMYSQLD_OPTS=\"--wsrep-on=OFF --port=3307\"\n")
      expect(command.arguments).to eq(%w[--wsrep-on=OFF --port=3307])
    ensure
      FileUtils.remove_entry(File.dirname(files.first))
    end
  end

  context 'with another program to start' do
    let(:environment) { '' }
    let(:start) { '/usr/sbin/mariadbd --defaults-file=/etc/other.cnf --datadir=${DATA}/1' }

    it 'is that server' do
      expect(called(last: []).first).to eq(%w[/usr/sbin/mariadbd --defaults-file=/etc/other.cnf --datadir=/1])
    end
  end

  context 'with a unit whose shell recovers the position first' do
    let(:environment) { '"MYSQLD_OPTS=--port=3307"' }
    let(:start) do
      '/bin/sh -c set -f; [ ! -e /usr/bin/galera_recovery ] && VAR= ||  VAR=`/usr/bin/galera_recovery`; ' \
        '[ $? -eq 0 ] || exit 1;  exec /usr/sbin/mariadbd $MYSQLD_OPTS $_WSREP_NEW_CLUSTER $VAR'
    end

    it 'calls the server as the shell does' do
      expect(called(last: %w[--help]).first).to eq(%w[/usr/sbin/mariadbd --port=3307 --help])
    end
  end

  context 'with a program of the distribution that starts the server' do
    let(:start) { '/usr/lib/mysql/mysql-systemd-helper start --port=3307' }

    it 'passes none of its words on' do
      expect(command.arguments).to eq(%w[--port=3307])
    end
  end

  context 'when nobody says which server is started' do
    let(:environment) { '' }
    let(:unit_file) { File.join(Dir.mktmpdir, 'mariadb.service') }

    after { FileUtils.remove_entry(File.dirname(unit_file)) }

    it "is the one in the unit's own file" do
      program = File.join(File.dirname(unit_file), 'mariadbd')
      File.write(program, '', perm: 0o755)
      File.write(unit_file, "[Service]\nExecStart=#{program} --basedir=/usr $MYSQLD_OPTS\n")
      expect(called(last: []).first).to eq([program])
    end
  end
end
