# frozen_string_literal: true

require 'spec_helper'

RSpec.describe 'galera::haproxy' do
  let(:title) { 'cluster_1' }
  # What puppetlabs-haproxy declares, and a second cluster
  let(:post_condition) do
    <<~PUPPET
      define site::haproxy {
        package { 'haproxy': ensure => latest, alias => 'haproxy' }
        file { ['/etc/haproxy/haproxy.cfg', '/etc/default/haproxy']: }
        service { 'haproxy': ensure => running }
      }
      site::haproxy { 'web': }
      galera::haproxy { 'cluster_2': bind => '[::]:3316' }
    PUPPET
  end

  it "runs beside the site's own HAProxy" do
    expect(subject).to compile.with_all_deps
    expect(subject).to contain_package('haproxy').with(ensure: 'latest')
    expect(subject).to contain_service('galera-haproxy-cluster_1.service').with(ensure: 'running')
  end

  context 'with SELinux' do
    let(:facts) { { 'os' => { 'name' => 'Rocky', 'family' => 'RedHat', 'selinux' => { 'enabled' => true } } } }

    it 'lets HAProxy enter its domain, and use its ports and its state there' do
      expect(subject).to compile.with_all_deps
      expect(subject).to contain_file('/etc/systemd/system/galera-haproxy-cluster_1.service')
        .without_content(/NoNewPrivileges/)
      expect(subject).to contain_file('/var/lib/galera-haproxy-cluster_1/writer').with_seltype('haproxy_var_lib_t')
      expect(subject).to contain_class('galera::haproxy_selinux')
        .that_comes_before('Service[galera-haproxy-cluster_1.service]')
    end
  end

  context 'with needrestart' do
    let(:facts) { { 'galera_needrestart' => true } }

    it 'is reloaded instead of restarted' do
      expect(subject).to contain_file('/etc/needrestart/restart.d/galera-haproxy-cluster_1.service')
        .with(mode: '0755', content: /systemctl reload galera-haproxy-cluster_1/)
    end
  end

  context 'with all addresses as HAProxy spells them' do
    let(:params) { { bind: '*:3306', read_bind: ':3307' } }

    it { is_expected.to compile }
  end

  context 'with one port for both' do
    let(:params) { { read_bind: '127.0.0.1:3306' } }

    it { is_expected.to compile.and_raise_error(/both use port 3306/) }
  end

  ["class { 'galera::member': cluster => 'cluster_1' }",
   "galera::host { 'm': cluster => 'cluster_1' }"].each do |member|
    context "with a later #{member}" do
      let(:post_condition) { member }

      it { is_expected.to compile.and_raise_error(/is a member, which needs port 3306/) }
    end
  end
end
