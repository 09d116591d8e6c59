# frozen_string_literal: true

require 'spec_helper'

RSpec.describe 'galera::watcher' do
  program = '/usr/local/sbin/galera-watch'
  unit = '/etc/systemd/system/galera-watch.service'
  digest = 'a' * 64

  let(:facts) { { 'os' => { 'family' => 'Debian', 'architecture' => 'amd64' } } }

  # A release has the checksum of its program.
  around do |example|
    Dir.mktmpdir('release') do |directory|
      @checksum = File.join(directory, 'sha256')
      File.write(@checksum, "#{digest}\n")
      example.run
    end
  end

  before do
    allow(Puppet::Parser::Files).to receive(:find_file).and_call_original
    allow(Puppet::Parser::Files).to receive(:find_file).with('galera/bin/galera-watch.sha256', anything)
                                                       .and_return(@checksum)
  end

  it { is_expected.to compile.with_all_deps }

  context 'with a member, or with an arbitrator' do
    let(:pre_condition) { 'include galera' }

    it 'is not what others wait for' do
      is_expected.to compile.with_all_deps
      is_expected.not_to contain_class('galera').that_requires('Class[galera::watcher]')
    end
  end

  # A run with a cached catalog must not fail because the server is down.
  it 'has the checksum of the program in the catalog' do
    is_expected.to contain_file(program).with(mode: '0755', checksum: 'sha256', checksum_value: digest)
  end

  it 'has the file that makes agent runs quick in the catalog' do
    is_expected.to contain_file('/var/lib/galera-watch/quick_autoload.rb').with_content(/module QuickAutoload/)
  end

  it 'starts the service anew for another program or other options' do
    is_expected.to contain_service('galera-watch')
      .with(ensure: 'running', enable: true)
      .that_subscribes_to(["File[#{program}]", 'Exec[reload systemd for galera-watch]'])
      .that_requires('File[/var/lib/galera-watch]')
    is_expected.to contain_file(unit).that_notifies('Exec[reload systemd for galera-watch]')
  end

  it 'answers no health checks unless a port is given' do
    is_expected.to contain_file(unit).with_content(/^ExecStart=#{program}$/)
  end

  context 'with a port, and all else than usual' do
    let(:params) do
      { agent_runs: false, health_port: 9200, available_when_donor: true, available_when_read_only: false }
    end

    it 'gives them to the program' do
      is_expected.to contain_file(unit).with_content(
        /^ExecStart=#{program} --no-agent-runs --health-port 9200 --available-when-donor --unavailable-when-read-only$/
      )
    end
  end

  context 'with ensure => absent' do
    let(:params) { { ensure: 'absent' } }

    it 'stops the service before its files go' do
      is_expected.to compile.with_all_deps
      is_expected.to contain_service('galera-watch').with(ensure: 'stopped', enable: false)
      [program, unit, '/var/lib/galera-watch'].each do |path|
        is_expected.to contain_file(path).with_ensure('absent').that_requires('Service[galera-watch]')
      end
    end
  end

  %w[aarch64 arm64].each do |architecture|
    context "with #{architecture} and a release that was built for it" do
      let(:facts) { { 'os' => { 'family' => 'Debian', 'architecture' => architecture } } }

      it 'installs the program for that processor' do
        allow(Puppet::Parser::Files).to receive(:find_file).with('galera/bin/aarch64/galera-watch.sha256', anything)
                                                           .and_return(@checksum)
        is_expected.to contain_file(program).with(source: 'puppet:///modules/galera/bin/aarch64/galera-watch',
                                                  checksum_value: digest)
      end
    end
  end

  { 'arm64 and a release without a program for it' => 'aarch64', 'another processor' => 's390x' }.each do |name, cpu|
    context "with #{name}" do
      let(:facts) { { 'os' => { 'family' => 'Debian', 'architecture' => cpu }, 'context' => name } } # uncached

      it 'installs nothing' do
        is_expected.to compile.with_all_deps
        is_expected.not_to contain_service('galera-watch')
        is_expected.not_to contain_file(program)
      end
    end
  end
end
