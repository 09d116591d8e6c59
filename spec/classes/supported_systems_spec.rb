# frozen_string_literal: true

require 'spec_helper'
require 'rspec-puppet-facts'

# On every system that metadata.json names, with the facts that it really has.
RSpec.describe 'the catalogs of a cluster' do
  extend RspecPuppetFacts
  RSpec.configuration.default_facter_version = '4.10.0' # the newest that knows all of them
  # FacterDB's own search for its files needs Ruby 3.1.
  ENV['FACTERDB_SKIP_DEFAULTDB'] = 'yes'
  ENV['FACTERDB_SEARCH_PATHS'] = File.expand_path('../../facts', $LOADED_FEATURES.grep(%r{/lib/facterdb\.rb\z}).first)
  metadata = File.join(MODULE_ROOT, 'metadata.json')
  supported = JSON.parse(File.read(metadata))['operatingsystem_support']
  nodes = {
    'a member' => "class { 'galera::member': cluster => 'cluster_1' }",
    'a member that leads' => "galera::leader { 'm': cluster => 'cluster_1' }",
    'a member that follows' => "galera::follower { 'm': cluster => 'cluster_1' }",
    'an arbitrator' => "galera::arbitrator { 'a': cluster => 'cluster_1' }",
    "the orchestrator's host" => "galera::cluster { 'cluster_1': } include galera::orchestrator"
  }

  systems = on_supported_os('supported_os' => supported)
  it 'are tried on all of them' do
    expect(systems.length).to eq(supported.sum { |system| system['operatingsystemrelease'].length })
  end

  systems.each do |system, facts|
    describe system, type: :host do
      before { allow(CompilerLibrary.checker).to receive(:check) }
      let(:facts) { facts }
      let(:node) { 'db1.example.com' }

      nodes.each do |name, manifest|
        context name do
          let(:pre_condition) { manifest }

          it { is_expected.to compile.with_all_deps }
        end
      end
    end
  end
end
