# frozen_string_literal: true

require 'spec_helper'

RSpec.describe 'galera::replica' do
  let(:more) { { delay: '2 hours' } }
  let(:params) { { cluster: 'cluster_1', key: sensitive('sixteen letters!') }.merge(more) }

  it 'installs a plain server, and a service that deletes nothing in the repository' do
    is_expected.to compile.with_all_deps
    is_expected.not_to contain_class('galera')
    is_expected.to contain_package('rclone').that_requires('Package[mariadb-server]')
    is_expected.to contain_service('galera-replica.service').that_subscribes_to('Galera_backup[_replica]')
    resource = catalogue.resource('galera_backup', '_replica')
    expect(resource[:settings]).to include('delete' => false, 'replica' => include('delay' => 7200, 'max_lag' => 300))
    expect(resource.sensitive_parameters).to eq([:key])
  end

  context 'with AppArmor, needrestart and a certificate' do
    let(:facts) { { galera_apparmor: true, galera_needrestart: true } }
    let(:more) { { client_tls: { certificate: '/db.pem', key: '/db.key', names: ['db'] } } }

    it 'is set up as a member is' do
      is_expected.to compile.with_all_deps
      is_expected.to contain_file('/var/lib/galera-member/apparmor').with_content(%r{/var/lib/mysql\.\{restore})
      is_expected.to contain_file('/etc/needrestart/conf.d/galera-replica.conf').with_content(/\|mariadb\\.service/)
      is_expected.to contain_galera_client_certificate('replica').that_comes_before('Galera_backup[_replica]')
    end
  end

  %i[pre_condition post_condition].each do |place|
    context "with a member as its #{place}" do
      let(place) { "class { 'galera::member': cluster => 'c2' }" }

      it { is_expected.to compile.and_raise_error(/cannot be a replica and a member/) }
    end
  end

  context 'without the credentials for S3' do
    let(:more) { { repository: 's3://backups/databases' } }

    it { is_expected.to compile.and_raise_error(/galera::replica .* needs s3_endpoint, s3_access_key_id/) }
  end

  context 'when it is absent from a server that has become a fenced member' do
    let(:more) { { ensure: 'absent' } }
    let(:post_condition) { <<~PUPPET }
      class { 'galera::member': cluster => 'c2' }
      galera::backup { 'b': cluster => 'c2', key => Sensitive('k'), binlogs => true, replicas => true, fenced => true }
    PUPPET

    it 'leaves the server to the member' do
      allow(CompilerLibrary.checker).to receive(:check)
      is_expected.to compile.with_all_deps
      is_expected.to contain_service('galera-replica.service').with_ensure('stopped')
      is_expected.to contain_file('/etc/systemd/system/mariadb.service.d/60-galera-fence-b.conf').with_ensure('file')
    end
  end
end
