# frozen_string_literal: true

require 'spec_helper'

RSpec.describe 'galera::backup' do
  let(:title) { 'nightly' }
  let(:member) { "class { 'galera::member': cluster => 'cluster_1', service_name => 'mariadb@1' }" }
  let(:pre_condition) { member }
  let(:trusted_facts) { { 'certname' => 'db1.example.com' } }
  let(:more) { {} }
  let(:params) { { cluster: 'cluster_1', key: sensitive('sixteen letters!') }.merge(more) }

  before { allow(CompilerLibrary.checker).to receive(:check) }

  context 'beside a site that declares its packages, and beside another backup' do
    let(:more) do
      { on_calendar: 'Mon..Fri 02:30 UTC', keep_for: '30d', max_age: '90m', upload_rate: '20M', keep_monthly: 12 }
    end
    let(:post_condition) do
      <<~PUPPET
        define site::tools { package { 'zstd': ensure => latest } }
        site::tools { 'all': }
        galera::backup { 'offsite': cluster => 'cluster_1', key => Deferred('join', [['key']]), repository => '/mnt' }
      PUPPET
    end

    it 'declares the settings, the packages and a timer' do
      is_expected.to compile.with_all_deps
      backup = catalogue.resource('galera_backup', 'nightly')
      expect(backup[:settings]).to include('keep_for' => 2_592_000, 'max_age' => 5400, 'service' => 'mariadb@1',
                                           'keep_monthly' => 12)
      expect(backup[:settings]).to include('upload_rate' => '20M')
      expect(backup[:schedule]).to be_nil # a metaparameter, which all resources of the define would inherit
      expect(backup.sensitive_parameters).to eq([:key])
      is_expected.to contain_package('zstd').with_ensure('latest')
      is_expected.to contain_package('mariadb-backup').that_requires('Package[mariadb-server]')
      is_expected.to contain_file('/etc/systemd/system/galera-backup-nightly.timer')
        .with_content(/^OnCalendar=Mon\.\.Fri 02:30 UTC$/).that_requires('Galera_backup[nightly]')
      is_expected.to contain_service('galera-backup-nightly.timer').with_ensure('running').with_enable(true)
    end
  end

  context 'with binlogs, beside a backup without them' do
    let(:more) { { binlogs: true } }
    let(:post_condition) { "galera::backup { 'old': cluster => 'cluster_1', ensure => absent }" }

    it 'runs an archiver, and restarts the members for the settings' do
      is_expected.to compile.with_all_deps
      is_expected.to contain_galera_binlog_settings('/etc/mysql/mariadb.conf.d/70-galera-binlogs.cnf')
        .with(archiving: 'on', service: 'mariadb@1')
        .that_comes_before('Service[mariadb@1]').that_notifies('Event[service_refreshed]')
      is_expected.to contain_service('galera-archive-nightly.service')
        .with_ensure('running').that_subscribes_to('Galera_backup[nightly]')
      is_expected.to contain_service('galera-archive-old.service').with_ensure('stopped')
    end
  end

  { '6min' => 360, '4w' => 28 * 86_400, '1y' => 366 * 86_400 }.each do |duration, seconds|
    context "with keep_for => #{duration}" do
      let(:more) { { keep_for: duration } }

      it { expect(catalogue.resource('galera_backup', 'nightly')[:settings]).to include('keep_for' => seconds) }
    end
  end

  ['6m', '6 m ', '1y6m', '3m15d'].each do |duration|
    context "with keep_for => '#{duration}'" do
      let(:more) { { keep_for: duration } }

      it { is_expected.to compile.and_raise_error(/could mean minutes or months.*180d/) }
    end
  end

  context 'with replicas and rehearse_rate' do
    let(:more) { { binlogs: true, replicas: true, rehearse_rate: '80 MB' } }

    it 'hands them to the archiver and to systemd' do
      expect(catalogue.resource('Galera_backup[nightly]')[:settings]).to include('replicas' => true)
      expect(catalogue.resource('Galera::Timer[galera-rehearsal-nightly]')[:service])
        .to include(*%w[Read Write].map { |way| "\nIO#{way}BandwidthMax=/var/lib/galera-backup 80M\n" })
    end
  end

  context 'on SUSE' do
    let(:facts) { { os: { family: 'Suse' } } }

    it 'takes mariadb-backup from the package of the server' do
      is_expected.to contain_package('rclone')
      is_expected.not_to contain_package('mariadb-backup')
    end
  end

  context 'with settings for the storage' do
    let(:more) do
      { delete: false, s3_proxy: sensitive('http://u:p@proxy'), s3_session_token: sensitive('token'),
        rclone_options: { 'transfers' => 2, 's3-sse-customer-key' => sensitive('secret') } }
    end

    it 'stores them for all units' do
      resource = catalogue.to_ral.resource('galera_backup', 'nightly')
      expect_any_instance_of(PuppetX::Galera::Backup::Declaration).to receive(:write).with(
        include('delete' => false, 's3_proxy' => 'http://u:p@proxy', 's3_session_token' => 'token',
                'rclone_options' => { 'transfers' => 2, 's3-sse-customer-key' => 'secret' })
      )
      resource.provider.create
    end
  end

  context 'with ensure => absent, which needs no key' do
    let(:params) { { cluster: 'cluster_1', ensure: 'absent' } }

    it 'stops the units before it removes the settings' do
      is_expected.to compile.with_all_deps
      is_expected.to contain_service('galera-backup-nightly.service').that_comes_before('Galera_backup[nightly]')
      is_expected.not_to contain_package('rclone')
    end
  end

  {
    { key: 1_234_567_890_123_456 } => /parameter 'key' expects/,
    { on_calendar: "daily\nUnit=other.service" } => /on_calendar must be/,
    { cluster: 'other' } => /is for the cluster other, but this node is a member of cluster_1/,
    { repository: 's3://backups', s3_access_key_id: 'id' } => /needs s3_endpoint, s3_secret_access_key/,
    { repository: 'sftp://backup@nas/a' } => /needs sftp_host_keys, sftp_private_key or sftp_password/
  }.each do |wrong, message|
    context "with #{wrong}" do
      let(:more) { wrong }

      it { is_expected.to compile.and_raise_error(message) }
    end
  end

  context 'with the output of ssh-keyscan' do
    let(:keys) { ["# nas:22 SSH-2.0\r[nas]:22 ssh-rsa AAAAB3\r\n|1|a=|b= ssh-ed25519 AAAAC3\n", 'ssh-rsa AAAAB4 a@b'] }
    let(:more) { { repository: 'sftp://backup@nas/a', sftp_password: sensitive('p'), sftp_host_keys: keys } }

    it 'takes the keys' do
      expect(catalogue.resource('galera_backup', title)[:settings]['sftp_host_keys'])
        .to eq(['ssh-rsa AAAAB3', 'ssh-ed25519 AAAAC3', 'ssh-rsa AAAAB4 a@b'])
    end

    it 'trusts no revoked key' do
      keys << '@revoked nas ssh-rsa AAAAB5'
      expect { catalogue }.to raise_error(/sftp_host_keys: line 5 is not/)
    end
  end
end
