# frozen_string_literal: true

require_relative '../support/site_catalog'

# The modules as Debian 12 packages them. They are too old for Puppet 8, so this runs with this machine's Puppet only.
RSpec.describe 'the module beside common modules' do
  include_context "with a site's catalog"

  packaged = '/usr/share/puppet/modules'
  before do
    missing = %w[apt firewall mysql systemd].reject { |name| File.directory?(File.join(packaged, name)) }
    raise "#{packaged} lacks #{missing.join(', ')}: run tools/install-dependencies" unless missing.empty?

    site_facts['os']['distro'] = { 'codename' => 'bookworm', 'id' => 'Debian' }
    site_facts.merge!('osfamily' => 'Debian', 'operatingsystem' => 'Debian', 'operatingsystemrelease' => '12.9',
                      'operatingsystemmajrelease' => '12', 'lsbdistcodename' => 'bookworm', 'root_home' => '/root',
                      'puppetversion' => Puppet.version, 'systemd_internal_services' => {})
  end

  define_method(:modulepath) { [SITE_MODULES, packaged] }

  base = <<~PUPPET
    class repository {
      include apt
      apt::source { 'mariadb': location => 'https://mirror.example.com/debian', repos => 'main' }
    }
    class ports {
      include firewall
      firewall { '100 galera': dport => [4444, 4567, 4568], proto => 'tcp' }
    }
    class base {
      contain repository, ports
      ensure_packages(['openssl', 'socat'], { 'ensure' => 'latest' })
    }
  PUPPET
  member = <<~PUPPET
    class { 'galera::member':
      cluster       => 'c',
      packages      => ['mariadb-server', 'mariadb-backup', 'openssl', 'socat'],
      prerequisites => ['repository', 'ports'],
    }
    contain galera::member
  PUPPET
  dropin = lambda do |unit, more = ''|
    "systemd::dropin_file { '#{unit}': filename => 'limits.conf', unit => '#{unit}.service', content => '', #{more} }"
  end
  hosts = {
    'a member' => [member, <<~PUPPET],
      #{dropin.call('mariadb', "require => Package['mariadb-server'], notify => Service['mariadb']")}
      #{dropin.call('galera-watch')}
      class { 'mysql::server': package_name => 'mariadb-server', service_name => 'mariadb', service_manage => false }
      Class['apt::update'] -> Package['mariadb-server']
    PUPPET
    'an arbitrator' => ["galera::arbitrator { 'a': cluster => 'c' }", <<~PUPPET],
      package { 'galera-arbitrator-4': } -> service { 'garb': ensure => stopped }
      #{dropin.call('garb')}
      include mysql::client
    PUPPET
    "the orchestrator's host" => ["contain galera::orchestrator galera::cluster { 'c': }", <<~PUPPET]
      #{dropin.call('plan-orchestrator')}
      include mysql::server
    PUPPET
  }

  hosts.each do |host, (ours, theirs)|
    %w[base,others,ours ours,others,base].each do |order|
      it "compiles for #{host} without a cycle: include #{order}" do
        catalog = agent_catalog("#{base} class ours { #{ours} } class others { #{theirs} }
                                 include #{order} Class['base'] -> Class['ours']")
        expect(catalog.resources.map(&:type)).to include(:firewall)
      end
    end
  end

  server = "class { 'mysql::server': service_name => 'mariadb' }"
  { 'first' => server + member, 'last' => member + server }.each do |place, classes|
    it "names service_manage if mysql::server, declared #{place}, would start the database" do
      expect { compile(base + classes) }.to raise_error(Puppet::Error, /Service\[mysqld\].*service_manage => false/)
    end
  end
end
