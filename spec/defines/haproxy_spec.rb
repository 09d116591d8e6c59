# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/resources/haproxy_config'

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

  before do
    fake_config = instance_double(PuppetX::Galera::HaproxyConfig)
    allow(fake_config).to receive(:fill) { |template| template }
    allow(PuppetX::Galera::HaproxyConfig).to receive(:new).and_return(fake_config)
  end

  it "runs beside the site's own HAProxy" do
    expect(subject).to compile.with_all_deps
    expect(subject).to contain_package('haproxy').with(ensure: 'latest')
    expect(subject).to contain_service('galera-haproxy-cluster_1.service').with(ensure: 'running')
  end
end
