# frozen_string_literal: true

require 'spec_helper'
require 'tmpdir'
require 'puppet_x/galera/mariadb/session'
require_relative '../../support/acts'
require_relative '../../support/fake_tunable_server'

RSpec.describe 'galera_settings' do
  include_context 'with acts'

  let(:server) { FakeTunableServer.new(write('my.cnf', "!includedir #{directory}/conf.d/\n")) }
  let(:file) { File.join(directory, 'conf.d/80-galera.cnf') }
  let(:logs) { [] }

  before do
    allow(PuppetX::Galera::Session).to receive(:new) { server.connect }
    Dir.mkdir(File.join(directory, 'conf.d'))
    write('conf.d/80-galera.cnf', "[mysqld]\nwait_timeout = 5\n")
  end

  def write(name, text)
    File.join(directory, name).tap { |path| File.write(path, text) }
  end

  # Applies the lines as a change. Returns the data for the plan, and whether the resource has changed or failed.
  def tune(*lines, section: 'mysqld', **more)
    settings = { content: "[#{section}]\n#{lines.join("\n")}\n", config_file: file, apply: true,
                 changed: lines.map { |line| "#{section}/#{line.split.first}" }, needs_start: '\Aserver_id\z' }
    made = Puppet::Type.type(:galera_settings).new(name: 'override_options', **settings, **more)
    allow(made.provider).to receive(:server).and_return(server)
    catalog = Puppet::Resource::Catalog.new.tap { |one| one.add_resource(made) }
    report = catalog.apply.report
    logs.concat(report.logs.map(&:message))
    status = report.resource_statuses[made.ref]
    made.plan_data.merge('changed' => status.changed, 'failed' => status.failed)
  end

  it 'sets dynamic variables by any spelling, once, and leaves the files alone' do
    lines = ['loose-max-conn = 300', 'slow_query_log', 'optimizer_switch = mrr', "init_connect = '; DROP é \\ "]
    expect(tune(*lines)).to include('applied' => true, 'pending' => [], 'changed' => true)
    expect(server.statements).to eq([%w[max_connections 300], %w[slow_query_log ON],
                                     %w[optimizer_switch index_merge=off,mrr=on], ['init_connect', "'; DROP é \\ "]])
    expect(tune(*lines)).to include('applied' => true, 'changed' => false)
    expect(Dir.children(File.dirname(file))).to eq(['80-galera.cnf'])
    expect(File.read(file)).to eq("[mysqld]\nwait_timeout = 5\n")
  end

  it 'leaves what the appliers would miss to a restart, even if somebody has set it already' do
    expect(tune('div_precision_increment = 4')).to include('pending' => [])
    %w[4 7].each do |value|
      server.values['div_precision_increment'] = value
      expect(tune('div_precision_increment = 7')).to include('pending' => ['mysqld/div_precision_increment'])
    end
    expect(server.statements).to eq([])
  end

  context 'with a fake probe that is refused while init_connect has a typo' do
    before do
      Puppet::Type.type(:galera_settings).provider(:mariadb)
      duties = instance_double(PuppetX::Galera::Duties)
      refused = PuppetX::Galera::ClientProbe.new('refused', 'it fails')
      allow(duties).to receive(:failed_probe) { refused if server.values['init_connect'] == 'typo' }
      allow(PuppetX::Galera::Duties).to receive(:new).and_return(duties)
    end

    it 'takes all of such a change back, and keeps a good one' do
      expect(tune('wait_timeout = 7', 'init_connect = typo', probe: true))
        .to include('failed' => true, 'applied' => false, 'lockout' => 'it fails', 'restored' => true)
      expect(server.values).to include('wait_timeout' => '28800')
      expect(tune('init_connect = DO 1', probe: true)).to include('failed' => false, 'applied' => true)
    end

    it 'takes a limit back that lets no new connection in' do
      expect(tune('max_connections = 4', 'wait_timeout = 7', probe: true))
        .to include('failed' => true, 'lockout' => 'ERROR 1040', 'restored' => true)
      expect(server.values).to include('max_connections' => '151', 'wait_timeout' => '28800')
    end

    it 'takes a change back after any other failure' do
      failures = [Puppet::Error]
      allow(server).to receive(:answer).and_wrap_original do |answer, *sql|
        server.statements.any? && failures.any? ? raise(failures.pop, 'ERROR 2013') : answer.call(*sql)
      end
      expect(tune('wait_timeout = 7')).to include('failed' => true, 'restored' => true)
      expect(server.values).to include('wait_timeout' => '28800')
    end

    it 'blames the change if the server ends with it' do
      allow(server).to receive(:answer).and_call_original
      allow(server).to receive(:answer).with(/SET GLOBAL/) do
        allow(server).to receive(:answer).and_raise(Puppet::Error, 'ERROR 2002')
        allow(server).to receive(:status).and_return(PuppetX::Galera::Server::Status.new(sql: 'none'))
        ''
      end
      expect(tune('wait_timeout = 7', probe: true)).to include('failed' => true, 'lockout' => 'the server has ended')
    end

    it 'asks for a restart if a killed run has left the value' do
      tune('init_connect = typo')
      expect(tune('init_connect = typo', probe: true)).to include('failed' => true, 'restored' => false)
    end
  end

  it 'gives a removed setting the value of an earlier file, or else of `defaults`' do
    write('conf.d/50-server.cnf', "[mysqld]\nwait_timeout = 60\n")
    tune(changed: %w[mysqld/wait_timeout mysqld/max_connections], defaults: "wait_timeout = 1\nmax_connections = 9\n")
    expect(server.values).to include('wait_timeout' => '60', 'max_connections' => '9')
  end

  it 'warns of a later file that overrides the setting, and does not set it' do
    write('conf.d/99-own.cnf', "[mysqld]\nwait_timeout = 28800\n")
    expect(tune('wait_timeout = 7')).to include('pending' => [], 'changed' => false)
    expect(logs).to include(/wait_timeout has no effect, because .*99-own\.cnf sets it later/)
  end

  ['back_log = 200', 'server_id = 2', 'replicate-do-db = a', 'innodb_buffer_pool_size = 201', 'max_connections = 501',
   'init_connect = a\nb'].each do |line|
    it "leaves #{line} to a start, and sets the rest" do
      expect(tune(line, 'wait_timeout = 7')).to include('applied' => true, 'pending' => ["mysqld/#{line.split.first}"])
      expect(server.statements).to eq([%w[wait_timeout 7]])
    end
  end

  it 'needs no start for a value that the server has, or for a section that it does not read' do
    results = [tune('back_log = 80'), *%w[client mariadb-11.8].map { |name| tune('back_log = 9', section: name) }]
    expect(results).to all(include('applied' => true, 'pending' => []))
    expect(tune('back_log = 9', section: 'mariadb-10.11')).to include('pending' => ['mariadb-10.11/back_log'])
  end

  it 'restores a variable that the server takes only in part, or not now, and leaves it to a start' do
    server.reactions.merge!('innodb_buffer_pool_size' => '128', 'wait_timeout' => 1231)
    expect(tune('innodb_buffer_pool_size = 150', 'wait_timeout = 7'))
      .to include('failed' => false, 'pending' => %w[mysqld/innodb_buffer_pool_size mysqld/wait_timeout])
    expect(server.values).to include('innodb_buffer_pool_size' => '100')
  end

  it 'fails for a misspelt setting or a wrong value, names it, and sets nothing' do
    results = ['max_conections = 3', 'max-connections = many'].map { |line| tune('wait_timeout = 7', line) }
    expect(results).to all(include('failed' => true, 'applied' => false, 'has_file' => true))
    expect(logs).to include(/does not accept max_conections: unknown variable/, /does not accept max-connections: Err/)
    expect(server.statements).to be_empty
  end

  it 'undoes the change if the running server refuses a text, unless a start may make it valid' do
    server.reactions['slow_query_log_file'] = 1231
    lines = ['wait_timeout = 7', 'slow_query_log_file = /nowhere/a']
    expect(tune(*lines)).to include('failed' => true, 'applied' => false)
    expect(logs).to include(/refuses the value of slow_query_log_file \(ERROR 1231\)/)
    expect(server.values).to include('wait_timeout' => '28800')
    expect(tune(*lines, 'back_log = 9')).to include('pending' => %w[mysqld/back_log mysqld/slow_query_log_file])
  end

  it 'keeps secrets out of statements, messages, and files that others can read' do
    secret = %w[mysqld/init_connect mysqld/wait_timeout mysqld/pasword]
    expect(tune('init_connect = hunter2', secret: secret)).to include('pending' => ['mysqld/init_connect'])
    expect(%w[wait_timeout pasword].map { |name| tune("#{name} = hunter2", secret: secret) })
      .to all(include('failed' => true))
    expect([logs, server.statements].to_s).not_to include('hunter2')
    expect(server.modes.select { |text, _| text.include?('hunter2') }.values).to eq([0o640] * 3)
  end

  it 'sets options of the library, and refuses a value that is no number' do
    expect(tune(provider_options: { 'gcs.fc_limit' => '1K' })).to include('pending' => [], 'changed' => true)
    expect(server.statements).to eq([%w[wsrep_provider_options gcs.fc_limit=1K]])
    server.reactions['wsrep_provider_options'] = 1210
    expect(tune(provider_options: { 'gcs.fc_limit' => '5' })).to include('pending' => ['wsrep_provider_options'])
    expect(tune(provider_options: { 'gcs.fc_limit' => 'many' })).to include('failed' => true)
  end

  it 'only checks with noop, without `apply`, and while the server is not Synced' do
    results = [tune('wait_timeout = 7', noop: true), tune('wait_timeout = 7', apply: false)]
    server.state = 'Donor/Desynced'
    expect(results << tune('wait_timeout = 7')).to all(include('applied' => false, 'failed' => false))
    expect(results.map { |result| result['postponed'] }).to match([be_falsey, be_falsey, true])
    expect(server.statements).to be_empty
  end

  it 'checks a file that does not exist yet, and removes the copy that a killed run has left' do
    File.delete(file)
    Dir.mkdir(File.join(directory, 'conf.d/.80-galera.cnf.draft'))
    write('conf.d/.80-galera.cnf.draft/1.cnf', '')
    expect(tune('nonsense = 1')).to include('failed' => true, 'has_file' => false)
    expect(Dir.children(File.dirname(file))).to be_empty
  end
end
