# frozen_string_literal: true

require 'spec_helper'

RSpec.describe 'galera::member' do
  let(:params) { { cluster: 'cluster_1' } }
  let(:trusted_facts) { { 'certname' => 'db1.example.com' } }
  let(:post_condition) do
    "notify { 'needs the database': require => Class['galera::synced'] }
     notify { 'opens a port': require => Class['galera::member'] }"
  end

  before { allow(CompilerLibrary.checker).to receive(:check) }

  it 'is complete before the database starts, since members may need what comes then to reach each other' do
    is_expected.not_to contain_event('synced').that_comes_before('Notify[opens a port]')
    is_expected.to contain_event('install_complete').that_comes_before('Notify[opens a port]')
  end

  it 'has what needs the database wait until the member is Synced' do
    is_expected.to compile.with_all_deps
    is_expected.to contain_event('synced').with_from('Galera::Host[member]')
                                          .that_comes_before('Notify[needs the database]')
  end
end
