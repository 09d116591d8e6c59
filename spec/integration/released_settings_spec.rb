# frozen_string_literal: true

require 'json'
require 'puppet'
require 'tmpdir'
require_relative '../../lib/puppet_x/plan/compiler/bundler'
require_relative '../support/native_library'
require_relative '../support/node'

# The first agent run after an upgrade of the module, in the real engine, on the recorded state of a Synced member to
# which one setting is added as that release stored it. The server is a fake that refuses every change.
RSpec.describe 'the settings of a member whose state an earlier release has stored' do
  let(:options) { { 'mysqld' => { 'max_connections' => 300 } } }
  let(:directory) { Dir.mktmpdir }
  let(:orchestrator) { Node::Port.new }

  before(:all) do
    require NativeLibrary.path
    @bundle = PuppetX::Plan::Bundler.bundle('galera::host', { 'galera' => NativeLibrary::ROOT })
  end

  after do
    orchestrator.close
    FileUtils.remove_entry(directory)
  end

  def stored(release)
    text = File.read(File.join(NativeLibrary::ROOT, "native/tests/testdata/released/#{release}/healthy/db1.json"))
    state = JSON.parse(text.gsub(/= 0\.0\.0\.0(?!\\n)/) { |last| "#{last}\\n[mysqld]\\nmax_connections = 300\\n" })
    process = state['engine']['processes'].first
    process['given']['override_options'] = process['variables']['override_options']['value'] = options
    state
  end

  def open_session(state, wanted)
    File.write(file = File.join(directory, 'state.json'), JSON.generate(state))
    name = state['process']['certname']
    Certificates.write(directory, name)
    tls = { certificate: "certs/#{name}.pem", private_key: "private_keys/#{name}.pem", ca: 'certs/ca.pem' }
    settings = { process: state['process'].merge(title: 'cluster_member', plan: 'galera::host'), bundle: @bundle,
                 parameters: state['engine']['processes'].first['given'].merge('override_options' => wanted),
                 cluster: 'cluster_1', state_file: file, orchestrator: "https://127.0.0.1:#{orchestrator.number}",
                 tls: tls.transform_values { |path| File.join(directory, path) } }
    PlanEngine::Session.open(JSON.generate(settings))
  end

  # The types that the run requests, and the plan's variables after it
  def run(release, wanted)
    state = stored(release)
    seen = state['engine']['processes'].first['variables']['seen']['value'].merge('run' => 'now', 'sql' => 'ok')
    session = open_session(state, wanted)
    session.start
    session.catalog_done(JSON.generate(run: 'now'))
    types = []
    types.concat(answer(session, seen)) until types.include?('Galera_observe')
    session.close
    [types, JSON.parse(File.read(File.join(directory, 'state.json')))['engine']['processes'].first['variables']]
  ensure
    session&.close
  end

  def answer(session, seen)
    batch = JSON.parse(session.wait(30))
    results = batch.fetch('resources').map do |one|
      { reference: "#{one['type']}[#{one['title']}]", failed: one['type'] == 'Galera_settings',
        data: one['type'] == 'Galera_observe' ? seen : { has_file: true } }
    end
    session.synced(batch['id'], JSON.generate(results))
    batch['resources'].map { |one| one['type'] }
  end

  { '0.1.0' => 'b896a25', '0.2.0' => 'e3c8b93' }.each do |version, release|
    it "are not checked again after #{version}" do
      types, variables = run(release, options)
      expect(types).not_to include('Galera_settings')
      expect(variables.dig('proven', 'value')).to eq(options)
    end

    it "stay in the file if the catalog that upgrades #{version} has a refused setting" do
      types, variables = run(release, { 'mysqld' => { 'max_conections' => 400 } })
      expect(types).to include('Galera_settings')
      expect(variables.dig('server', 'value', 'started_with')).to include('max_connections = 300')
      expect(variables.fetch('in_use').fetch('value')).to be_nil # keeps_file()
    end
  end
end
