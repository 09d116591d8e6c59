# frozen_string_literal: true

require 'spec_helper'

RSpec.describe 'galera::reboot' do
  let(:pre_condition) { "class { 'galera::member': cluster => 'cluster_1', reboot_command => 'shutdown -r now' }" }
  let(:trusted_facts) { { 'certname' => 'db1.example.com' } }

  before { allow(CompilerLibrary.checker).to receive(:check) }

  it 'asks the member for a reboot when the file of unattended-upgrades exists' do
    is_expected.to contain_exec('ask for a reboot because of /run/reboot-required')
      .with_onlyif('test -e /run/reboot-required').that_notifies('Event[reboot_files]')
    is_expected.to contain_event('reboot_files').with_fire('on_notify').with_data(['/run/reboot-required'])
    is_expected.to contain_event('reboot_required').with_fire('on_notify').with_to('Galera::Host[member]')
    expect(catalogue.resource('plan_process', 'Galera::Host[member]')[:parameters])
      .to include('reboot_command' => 'shutdown -r now')
  end

  context 'with a file that survives a reboot' do
    let(:params) { { files: ['/etc/hostname'] } }

    it { is_expected.to compile.and_raise_error(/files must be paths in/) }
  end
end
