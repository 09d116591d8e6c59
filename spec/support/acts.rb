# frozen_string_literal: true

require 'spec_helper'
require 'puppet'
require 'puppet_x/galera/drain/shutdown_limits'

# The types with which plans look and act, with their real providers; systemd, SQL and the clock are doubles.
RSpec.shared_context 'with acts' do
  let(:directory) { Dir.mktmpdir }
  let(:state) { PuppetX::Galera::MemberState.new(File.join(directory, 'state'), File.join(directory, 'run')) }
  let(:server) do
    instance_double(PuppetX::Galera::Server, status: no_answer, datadir: directory, execute: '', error_log: '/a/b.log',
                                             command: PuppetX::Galera::ServerCommand.new('mariadb'),
                                             options: [], missing_folders: [], client: client)
  end
  let(:client) { instance_double(PuppetX::Galera::Client, admitted: PuppetX::Galera::Client::Login.new(options: [])) }
  let(:unit) do
    instance_double(PuppetX::Galera::Unit, name: 'mariadb.service', start: nil, stop: nil, prepares?: false)
  end
  let(:boot_id) { '6ccbd2e1-52e0-4556-997b-db403b6cfe72' }
  let(:no_answer) { PuppetX::Galera::Server::Status.new(sql: 'none') }
  let(:synced) do
    PuppetX::Galera::Server::Status.new(sql: 'ok', cluster_status: 'Primary', local_state: 'Synced', cluster_size: 1,
                                        state_uuid: 'U', with_data: 1)
  end

  before do
    %i[statedir statefile transactionstorefile].each { |name| Puppet[name] = File.join(directory, name.to_s) }
    # The providers are loaded with their types.
    %i[galera_observe galera_bootstrap galera_member].each { |name| Puppet::Type.type(name).provider(:mariadb) }
    allow(PuppetX::Galera::Observation).to receive(:boot_id).and_return(boot_id)
    allow(PuppetX::Plan::RunId).to receive(:of).and_return('n')
    stub_const('PuppetX::Galera::Drain::ShutdownLimits::SYSTEMD', File.join(directory, 'systemd'))
    allow(PuppetX::Galera::ServerProgram).to receive(:installed?).and_return(false) # whatever this machine has
    allow(Kernel).to receive(:sleep)
    allow(unit).to receive_messages(look: look('inactive'), makes_new_cluster?: true, start_position: nil,
                                    journal: ['[ERROR] no such thing'])
  end

  after { FileUtils.remove_entry(directory) }

  def look(active, running: false, job: false, loaded: 'loaded')
    PuppetX::Galera::Unit::Look.new(active_state: active, sub_state: active, main_pid: running ? Process.pid : 0,
                                    job: job, restarts: 0, load_state: loaded, result: 'x')
  end

  def resource(type, parameters = {})
    made = Puppet::Type.type(type).new({ name: 'x', datadir: directory }.merge(parameters))
    allow(made.provider).to receive_messages(state: state, server: server, unit: unit)
    made
  end

  def other_file_says(what)
    settings = instance_double(PuppetX::Galera::ServerSettings, contradiction: what, bad_settings?: false)
    allow(PuppetX::Galera::ServerSettings)
      .to receive(:new).with('/etc/mysql/own.cnf', service: 'mariadb', server: server, state: state)
      .and_return(settings)
  end

  # What a plan gets from it.
  def data_after(made)
    apply(made)
    made.plan_data
  end

  # Applies it as a catalog of its own and gives its status in the report.
  def apply(made)
    catalog = Puppet::Resource::Catalog.new
    catalog.add_resource(made)
    catalog.apply.report.resource_statuses[made.ref]
  end
end
