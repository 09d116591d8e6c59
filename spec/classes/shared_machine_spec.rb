# frozen_string_literal: true

require_relative '../support/site_catalog'

RSpec.describe "galera::member beside a site's own resources" do
  include_context "with a site's catalog"

  folder = '/etc/systemd/system/mariadb.service.d'
  member = "class { 'galera::member': cluster => 'c', packages => ['mariadb-server', 'openssl'] }"
  profile = "class database { #{member} contain galera::member }"

  { 'before it' => ->(site) { "#{site}\n#{member}" },
    'after it' => ->(site) { "#{member}\n#{site}" },
    'in nested defines' => lambda { |site|
      "define inner { #{site} } define outer { inner { 'x': } } #{member} outer { 'x': }"
    } }.each do |place, arrange|
    context "when they are declared #{place}" do
      define_method(:beside) { |site| agent_catalog(arrange.call(site)) }

      it "uses the site's directories" do
        catalog = beside("file { '#{folder}': ensure => directory, recurse => true, purge => true }
                          file { 'programs': path => '/usr/local/lib/galera', mode => '0711' }")
        expect(catalog.resource("File[#{folder}]").purge?).to be true
        expect(catalog.resource('File[programs]').should(:ensure)).to eq(:directory)
        expect(ordered?(catalog, "File[#{folder}]", "File[#{folder}/50-galera.conf]")).to be true
      end

      it "uses the site's packages, whatever their title, and virtual ones" do
        catalog = beside("@package { 'openssl': ensure => latest }
                          package { 'server': name => 'mariadb-server' }
                          notify { 'user': require => Package['mariadb-server'] }")
        expect(catalog.resource('Package[openssl]').should(:ensure)).to eq(:latest)
        expect(ordered?(catalog, 'Package[server]', 'Service[mariadb]')).to be true
        expect(ordered?(catalog, 'Package[server]', 'Notify[user]')).to be true
      end

      it "uses the site's service, and keeps it stopped for the cluster" do
        catalog = beside("service { 'db': name => 'mariadb' } notify { 'change': notify => Service['mariadb'] }")
        expect(catalog.resource('Service[db]').should(:ensure)).to eq(:stopped)
        expect(ordered?(catalog, 'Package[openssl]', 'Service[db]')).to be true
        expect(ordered?(catalog, 'Notify[change]', 'Event[service_refreshed]')).to be true
      end

      { "service { 'mariadb': ensure => running }" => /Service\[mariadb\] has ensure => running.*service_manage/,
        "package { 'openssl': ensure => purged }" => /Package\[openssl\] has ensure => purged.*out of `packages`/,
        "file { '#{folder}': ensure => absent }" => /has ensure => absent.*ensure => directory/ }.each do |site, text|
        it "refuses #{site}" do
          expect { beside(site) }.to raise_error(Puppet::Error, text)
        end
      end
    end
  end

  it 'still reports a duplicate among the resources of the site' do
    expect { compile("#{member} package { 'openssl': } package { 'openssl': }") }
      .to raise_error(Puppet::Error, /Duplicate declaration: Package\[openssl\]/)
  end

  it "keeps its resources visible to the site's code" do
    catalog = agent_catalog(<<~PUPPET)
      #{member}
      unless defined(Package['openssl']) { fail('not defined') }
      Package <| title == 'mariadb-server' |> { ensure => '1:10.11' }
      notify { 'user': require => File['#{folder}'] }
    PUPPET
    expect(catalog.resource('Package[mariadb-server]').should(:ensure)).to eq('1:10.11')
  end

  { 'base -> database' => "Class['site'] -> Class['database']",
    'database -> site' => "Class['database'] -> Class['site']" }.each do |order, arrow|
    it "has no cycle with a drop-in, its directory and a package in another profile: #{order}" do
      site = "file { '#{folder}': } file { '#{folder}/limits.conf': content => '' } package { 'openssl': }"
      catalog = agent_catalog("class site { #{site} } #{profile} include database, site #{arrow}")
      expect(ordered?(catalog, "File[#{folder}/50-galera.conf]", 'Package[mariadb-server]')).to be true
    end
  end

  it 'has no cycle with a drop-in in an earlier stage' do
    catalog = agent_catalog("class site { file { '#{folder}/limits.conf': content => '' } } #{member}
                             stage { 'early': before => Stage['main'] } class { 'site': stage => 'early' }")
    expect(ordered?(catalog, "File[#{folder}]", "File[#{folder}/limits.conf]")).to be true
  end

  it 'does not purge a directory that the site declares in a noop define' do
    catalog = agent_catalog("define tuning { file { '#{folder}': recurse => true, purge => true } }
                             #{member} tuning { 'x': noop => true }")
    expect(catalog.resource("File[#{folder}]").noop?).to be true
  end

  it "completes the installation after its drop-ins and prerequisites, though all else is the site's" do
    catalog = agent_catalog("class firewall { notify { 'port': } } package { 'mariadb-server': } service { 'mariadb': }
                             class { 'galera::member': cluster => 'c', prerequisites => ['firewall'] }")
    expect(ordered?(catalog, "File[#{folder}/50-galera.conf]", 'Event[install_complete]')).to be true
    expect(ordered?(catalog, 'Notify[port]', 'Package[mariadb-server]')).to be true
  end

  %w[contain require].each do |function|
    it "has no cycle with a prerequisite that an earlier profile declares with `#{function}`" do
      catalog = agent_catalog(<<~PUPPET)
        class firewall { notify { 'port': } }
        class base { #{function} firewall }
        class database { class { 'galera::member': cluster => 'c', prerequisites => ['firewall'] } contain galera::member }
        include base, database
        Class['base'] -> Class['database']
      PUPPET
      expect(ordered?(catalog, 'Notify[port]', 'Package[mariadb-server]')).to be true
    end
  end
end
