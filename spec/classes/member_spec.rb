# frozen_string_literal: true

require 'spec_helper'

RSpec.describe 'galera::member' do
  let(:params) { { cluster: 'cluster_1' } }
  let(:trusted_facts) { { 'certname' => 'db1.example.com' } }

  before { allow(CompilerLibrary.checker).to receive(:check) }

  it { is_expected.to compile.with_all_deps }

  it 'holds the server before its package comes, and tells the plan when all is there' do
    is_expected.to contain_galera__host('member').with_cluster('cluster_1').that_comes_before('Package[mariadb-server]')
    is_expected.to contain_service('mariadb').with_ensure('stopped').that_requires('Package[mariadb-server]')
    is_expected.to contain_event('install_complete').with_fire('immediately').that_requires('Service[mariadb]')
    is_expected.to contain_event('service_refreshed').with_fire('on_notify').that_subscribes_to('Service[mariadb]')
    expect(catalogue.resources.map(&:type)).not_to include('Db_snapshot_install')
  end

  context 'when it has left the cluster' do
    before { params[:ensure] = 'absent' }

    it { is_expected.to contain_service('mariadb').with_ensure('stopped').with_enable(false) }
  end

  context 'with everything that may be said' do
    let(:pre_condition) { 'class repository { } class firewall { }' }
    let(:params) do
      { cluster: 'cluster_1', packages: %w[mariadb-server mariadb-backup], prerequisites: %w[repository firewall],
        snapshot: { 'source' => '/srv/shop.sql', 'sha256' => 'a' * 64 },
        parameters: { 'wsrep_sst_method' => 'mariabackup', 'service_name' => 'other' } }
    end

    it { is_expected.to compile.with_all_deps }

    it 'puts each in its place' do
      is_expected.to contain_class('repository').that_comes_before('Package[mariadb-backup]')
      is_expected.to contain_db_snapshot_install('member').with_source('/srv/shop.sql')
                                                          .that_requires('Package[mariadb-server]')
                                                          .that_comes_before('Service[other]')
      is_expected.to contain_galera__host('member').with_wsrep_sst_method('mariabackup')
    end
  end

  context 'with typed parameters' do
    for_host = { host: 'db', address: '192.0.2.7', desired_role: 0, orchestrator_url: 'https://puppet:8146', wait: 0,
                 service_name: 'other', datadir: '/data', config_file: '/etc/a.cnf', wsrep_sst_method: 'mariabackup',
                 wsrep_provider: '/a.so', wsrep_provider_options: 'gcache.size=1G', sst_tls: false,
                 override_options: { 'mysqld' => { 'port' => 1 } }, package_ensure: 'latest', package_name: 'server',
                 drain_timeout: 5, drain_command: 'off', undrain_command: 'on', reboot_command: 'reboot',
                 kept_copies_directory: '/srv/kept', replace_without_copy: true,
                 extra_options: { 'mysqld' => { 'max_connections' => 9 } },
                 client_tls: { 'certificate' => '/a.pem', 'key' => '/a.key', 'names' => ['db'] } }
    for_snapshot = { source: '/srv/shop.sql', sha256: 'a' * 64, schema: 'shop', format: 'sql', timeout: 9, user: 'db' }

    it 'passes on all that galera::host and the snapshot have' do
      params.merge!(for_host, for_snapshot.transform_keys { |name| :"snapshot_#{name}" })
      is_expected.to contain_galera__host('member').with(for_host)
      is_expected.to contain_db_snapshot_install('member').with(for_snapshot).with_service('other')
                                                          .that_comes_before('Service[other]')
      names = catalogue.resource('Galera::Host[member]').resource_type.arguments.keys.map(&:to_sym)
      expect(for_host.keys).to match_array(names - %i[cluster ensure sst_packages])
    end

    it 'prefers them to the hashes, and takes the rest from there' do
      params.merge!(sst_tls: false, parameters: { 'sst_tls' => true, 'wait' => 7 },
                    snapshot_source: '/new.sql', snapshot: { 'source' => '/old.sql', 'sha256' => 'a' * 64 })
      is_expected.to contain_galera__host('member').with_sst_tls(false).with_wait(7).with_desired_role('any')
      is_expected.to contain_db_snapshot_install('member').with_source('/new.sql').with_sha256('a' * 64)
    end

    it 'refuses a snapshot without a checksum' do
      params[:snapshot_source] = '/srv/shop.sql'
      is_expected.to compile.and_raise_error(/needs both snapshot_source and snapshot_sha256/)
    end
  end

  { 'by default' => [{}, %w[mariadb-backup socat openssl]],
    'with its own packages' => [{ packages: %w[mariadb-server-10.11] }, []],
    'with a pinned version' => [{ package_ensure: '1:10.11.6-0' }, []],
    "with the site's pinned package" => [{}, [], "package { 'db': name => 'mariadb-server', ensure => '1:10.11.6-0' }"],
    'with a pin inside a define' => [{}, [], "define inner { package { 'mariadb-server-core': ensure => '10.11.6' } }
                                              define outer { inner { 'a': } } outer { 'a': }"],
    'with a held server' => [{}, [], "package { 'mariadb-server': mark => hold }"],
    'with a server that was held by hand' => [{}, [], nil, { galera_server_held: true }],
    'where socat is not wanted' => [{}, [], "package { 'socat': ensure => absent }"],
    'with the two packages of MariaDB 12.3' => [{ packages: %w[mariadb-server mariadb-server-galera] },
                                                %w[mariadb-backup socat openssl]],
    'with a method' => [{ wsrep_sst_method: 'rsync' }, nil],
    'with a method among its options' => [{ override_options: { 'mysqld' => { 'wsrep-sst-method' => 'rsync' } } },
                                          nil] }
    .each do |what, (given, packages, site, more_facts)|
    context what do
      let(:post_condition) { site }
      let(:facts) { more_facts.to_h }

      it "has the sst_packages #{packages.inspect}" do
        params.merge!(given)
        expect(catalogue.resource('Plan_process', 'Galera::Host[member]')[:parameters]['sst_packages']).to eq(packages)
      end
    end
  end

  { 'by default' => [nil, {}, 'stunnel4'], 'with SELinux' => [nil, { 'selinux' => { 'enforced' => true } }, nil],
    'where it is not wanted' => ["package { 'stunnel4': ensure => purged }", {}, nil] }.each do |what, (site, os, name)|
    context "with rsync #{what}" do
      let(:post_condition) { site }
      let(:facts) { { os: { 'family' => 'Debian', **os } } }

      it "installs #{name || 'no stunnel'}" do
        expect(catalogue.resource('Plan_process', 'Galera::Host[member]')[:parameters]['stunnel_package']).to eq(name)
      end
    end
  end

  context 'with settings of the database' do
    let(:for_the_host) do
      { 'mysqld' => { 'max_connections' => 1, 'replicate-do-db' => %w[a b] }, 'mysqldump' => { 'quick' => true } }
    end
    let(:params) do
      { cluster: 'cluster_1', parameters: { 'wait' => 7, 'override_options' => for_the_host },
        override_options: { 'mysqld' => { 'max_connections' => 500 }, 'client' => { 'port' => 1 } } }
    end

    it 'adds them to those that are for the host' do
      is_expected.to contain_galera__host('member').with_wait(7).with_override_options(
        'mysqld' => { 'max_connections' => 500, 'replicate-do-db' => %w[a b] }, 'mysqldump' => { 'quick' => true },
        'client' => { 'port' => 1 }
      )
    end

    it 'takes them alone' do
      params[:parameters] = {}
      is_expected.to contain_galera__host('member').with_override_options(params[:override_options])
    end
  end

  context 'when on Enterprise Linux 8' do
    let(:facts) { { 'os' => { 'name' => 'Rocky', 'family' => 'RedHat', 'release' => { 'major' => '8' } } } }

    it 'installs tar' do
      is_expected.to contain_package('tar').that_comes_before('Service[mariadb]')
    end

    it 'does not install the default MariaDB 10.3' do
      is_expected.to compile.with_all_deps
      is_expected.to contain_exec('select a MariaDB with Galera 4').that_comes_before('Package[mariadb-server-galera]')
    end
  end

  # What a system of this family calls things.
  { 'Debian' => %w[mariadb-server /etc/mysql/mariadb.conf.d/80-galera.cnf],
    'RedHat' => %w[mariadb-server-galera /etc/my.cnf.d/zz-galera.cnf],
    'Suse' => %w[mariadb-galera /etc/my.cnf.d/zz-galera.cnf] }.each do |family, names|
    context "when on #{family}" do
      let(:facts) { { 'os' => { 'name' => family, 'family' => family, 'release' => { 'major' => '9' } } } }

      it 'knows packages and paths' do
        package, config_file = names
        is_expected.to contain_package(package)
        expect(catalogue.resource('Plan_process[Galera::Host[member]]')[:parameters])
          .to include('config_file' => config_file)
      end
    end
  end

  it 'refuses what galera::host does not know' do
    params[:parameters] = { 'roll' => 1 }
    is_expected.to compile.and_raise_error(/no parameter named 'roll'/)
  end
end
