# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/tuning/help'
require 'puppet_x/galera/tuning/relocation'
require 'puppet_x/galera/tuning/variables'

# The lab's scenario `places` has real servers.
RSpec.describe PuppetX::Galera::Tuning::Relocation do
  tuning = PuppetX::Galera::Tuning

  let(:root) { Dir.mktmpdir }
  let(:running) { { 'datadir' => "#{root}/data/", 'innodb_undo_directory' => './', 'port' => '3306' } }
  let(:provider) { { 'base_dir' => "#{root}/data/", 'base_port' => '4567' } }

  before { FileUtils.touch("#{FileUtils.mkdir("#{root}/data").first}/undo001") }
  after { FileUtils.remove_entry(root) }

  define_method(:relocation) do |changes|
    help = instance_double(tuning::Help)
    allow(help).to receive(:value) { |name| running.merge(changes)[name] }
    variables = instance_double(tuning::Variables, provider_options: provider)
    allow(variables).to receive(:[]) { |name| tuning::Variables::Variable.new(name, nil, false, running[name]) }
    described_class.new(help, variables, changes.keys)
  end

  it 'refuses another folder only for files that exist' do
    expect(relocation('innodb_undo_directory' => '/srv/undo').refusal).to include("behind in #{root}/data:")
    expect(relocation('innodb_log_group_home_dir' => '/srv/redo').refusal).to be_nil
  end

  it 'accepts another name of the same folder, and a new data directory' do
    File.symlink("#{root}/data", "#{root}/link")
    changes = [{ 'innodb_undo_directory' => "#{root}/link" }, { 'innodb_undo_directory' => nil, 'datadir' => '/new' }]
    expect(changes.map { |change| relocation(change).refusal }).to all(be_nil)
  end

  it "refuses another place for Galera's state or another port, unless the server has that already" do
    changes = [{ 'wsrep_provider_options' => 'a=1; base_dir = /srv' }, { 'wsrep_node_address' => '[::1]:5567' }]
    expect(changes.map { |change| relocation(change).refusal }).to match([/grastate.dat/, /port 5567/])
    expect(relocation('wsrep_node_address' => '2001:db8::5567').refusal).to be_nil
    provider.merge!('base_dir' => '/srv/', 'base_port' => '5567')
    expect(changes.map { |change| relocation(change).refusal }).to all(be_nil)
  end

  it 'finds each way to switch unix_socket off' do
    refusals = [%w[--skip-unix-socket], %w[--unix_socket=off], %w[--unix-socket=OFF --unix-socket], []].map do |options|
      relocation('unix_socket' => 'ON').refusal_without_password { options }
    end
    expect(refusals).to match([String, String, nil, nil])
  end

  it 'warns of another port for clients' do
    expect(%w[3307 3306].map { |port| relocation('port' => port).warnings }).to match([[/member_port/], []])
  end
end
