# frozen_string_literal: true

require 'spec_helper'
require_relative '../support/site_catalog'

RSpec.describe 'parameters as people type them' do
  include_context "with a site's catalog"

  backup = "galera::backup { 'b': cluster => 'c', key => Sensitive('sixteen letters!'), binlogs => true,"
  member = "class { 'galera::member': cluster => 'c',"
  orchestrator = "class { 'galera::orchestrator':"
  of_members = %w[datadir config_file wsrep_provider kept_copies_directory orchestrator_url]

  def error_of(manifest)
    compile(manifest)
    'no error'
  rescue Puppet::Error => e
    e.message
  end

  def show_a_form_of(name)
    match(/#{name}\S* must be .*such as /).and(satisfy { |message| !message.match?(/Pattern|\\A|hush/) })
  end

  { 'keep_for' => { '30 days' => 2_592_000, '1 Year' => 31_622_400 }, 'max_age' => { '90 min' => 5400 },
    'rehearse_every' => { '12H' => 43_200, '1h30m' => 5400, '90s' => 90 },
    'upload_rate' => { '20MB' => '20M', '500 KiB/s' => '500K' },
    'restore_memory' => { '16g' => '16G', "512\u00A0MB" => '512M' },
    'repository' => { '/mnt/données' => '/mnt/données' } }.each do |name, values|
    values.each do |text, value|
      it "takes #{name} => '#{text}'" do
        catalog = compile("#{member} } #{backup} #{name} => '#{text}' }")
        expect(catalog.resource('Galera_backup[b]')[:settings]).to include(name => value)
      end
    end
  end

  it "takes an orchestrator's URL with a final slash" do
    catalog = compile("#{member} orchestrator_url => ['https://a:8146/', 'https://b:8146'] }")
    expect(catalog.resources.filter_map { |one| one[:orchestrator] }).to eq([%w[https://a:8146 https://b:8146]])
  end

  { backup => %w[on_calendar repository keep_for max_age rehearse_every upload_rate restore_memory work_directory
                 s3_endpoint],
    member => [*of_members, 'snapshot_source'],
    orchestrator => %w[ssldir certificate private_key ca crl],
    "galera::leader { 'm': cluster => 'c'," => of_members,
    "galera::follower { 'm': cluster => 'c'," => of_members,
    "galera::arbitrator { 'm': cluster => 'c'," => %w[config_file orchestrator_url],
    "galera::haproxy { 'c':" => %w[orchestrator_url],
    "class { 'galera':" => %w[libexec_directory mariadbd config_file wsrep_provider],
    "class { 'galera::store_copies':" => %w[directory on_calendar orchestrator_url] }.each do |start, names|
    names.each do |name|
      it "shows a valid #{name} of #{start[/galera(::\w+)?/]}" do
        expect(error_of("#{start} #{name} => '~/a' }")).to show_a_form_of(name)
      end
    end
  end

  { [backup, 'keep_for'] => [30, '30', '6M', '1 month', '0 days', 0],
    [backup, 'upload_rate'] => [20, '20Mb', '20 Mbit/s', '1,5M'],
    [backup, 'restore_memory'] => %w[16m 512KB],
    [backup, 'repository'] => ['sftp://user:hush@nas/a', 'nas:/backup', "/a\n"],
    ["galera::haproxy { 'c':", 'bind'] => [3306, '3306', '192.0.2.1'],
    ["galera::haproxy { 'c':", 'read_bind'] => [3307], ["galera::haproxy { 'c':", 'metrics_bind'] => [8405],
    ["galera::haproxy { 'c':", 'connect_wait'] => %w[1h 0s soon],
    [orchestrator, 'listen'] => [8146], [orchestrator, 'status_listen'] => [8147],
    ["class { 'galera::watcher':", 'health_address'] => %w[192.0.2.999 192.0.2.01 1::2::3],
    [member, 'wait'] => ['2h'],
    [member, 'datadir'] => ['/mnt/données', '/a b'],
    ["class { 'galera::reboot':", 'files'] => [['/tmp/reboot']],
    [orchestrator, 'postgresql'] => ['postgresql://user:hush@pg/db', 'host=pg password=hush', { 'hosts' => 'pg' },
                                     { 'hosts' => ['postgres://user:hush@pg/db'] },
                                     { 'hosts' => ['pg'], 'sslkey' => 'key.pem' }] }.each do |(start, name), values|
    values.each do |value|
      it "refuses #{name} => #{value.inspect}" do
        expect(error_of("#{start} #{name} => #{value.inspect} }")).to show_a_form_of(name)
      end
    end
  end

  [backup, "class { 'galera::store_copies':"].each do |start|
    it "shows how to write the time that YAML has converted for #{start[/galera::\w+/]}" do
      expect(error_of("#{start} on_calendar => #{YAML.safe_load('02:30')} }")).to include("write '02:30' with")
    end
  end

  { "galera::haproxy { 'c':" => %w[connect_wait], "class { 'galera::watcher':" => %w[handover_timeout],
    "#{member} snapshot_source => '/a.sql', snapshot_sha256 => '#{'a' * 64}'," =>
      %w[wait drain_timeout snapshot_timeout],
    "galera::leader { 'm': cluster => 'c'," => %w[wait drain_timeout],
    "galera::follower { 'm': cluster => 'c'," => %w[wait drain_timeout],
    "galera::arbitrator { 'm': cluster => 'c'," => %w[wait] }.each do |start, names|
    it "takes #{names.join(', ')} of #{start[/galera::\w+/]} with a unit" do
      applied = [97, "'1m37s'"].map do |value|
        resources = compile("#{start} #{names.map { |name| "#{name} => #{value}" }.join(', ')} }").resources
        resources.select(&:builtin_type?).map { |one| one.to_hash.inspect.scan(/\b(?:1m37s|97)/) }
      end
      expect(applied.last).to eq(applied.first)
    end
  end

  { %w[0.0.0.0:3306 0.0.0.0:3306] => true, %w[:3306 192.0.2.1:3306] => true, %w[[::]:3306 192.0.2.1:3306] => true,
    %w[[fd00::1]:3306 [FD00::1]:3306] => true, %w[0.0.0.0:3306 0.0.0.0:3316] => false,
    %w[192.0.2.1:3306 192.0.2.2:3306] => false, %w[0.0.0.0:3306 [fd00::1]:3306] => false }.each do |binds, collide|
    one, other = binds
    it "#{collide ? 'refuses' : 'takes'} two proxies on #{one} and #{other}" do
      errors = ["bind => '#{other}'", "bind => ':1', metrics_bind => '#{other}'"].map do |second|
        error_of("galera::haproxy { 'shop': bind => '#{one}'; 'wiki': #{second} }")
      end
      expect(errors).to all(match(collide ? /bind of 'shop' and \w*bind of 'wiki' both use port 3306/ : /no error/))
    end
  end

  it 'lets a proxy take the port of an absent one' do
    expect(error_of("galera::haproxy { 'shop': ensure => absent; 'wiki': }")).to eq('no error')
  end

  replica = "class { 'galera::replica': cluster => 'c', key => Sensitive('k'),"
  cluster = "#{orchestrator} } galera::cluster { 'c':"
  { "#{replica} delay => 0, max_lag => '90s', health_address => '0.0.0.0' }" => /no error/,
    "#{orchestrator} authorization => [{ name => 'a', routes => '*', deny => '/*.a/' }] }" => /no valid regular/,
    "class { 'galera::watcher': health_address => 'db1' }" => /must be an IP address/,
    "#{replica} health_address => 'a:1' }" => /must be an address without a port/,
    "#{orchestrator} } file { '/usr/local/share/man/man1/planctl.1': ensure => file }" => /no error/,
    "#{replica} override_options => { mysqld => { port => 3316 } } } galera::haproxy { 'c': }" => /no error/,
    "#{cluster} accept => [{ code => 'accounts_differ', table => 'mysql.proc' }] }" => /no error/,
    "#{cluster} accept => [{ code => 'primary_key' }] }" => /did you mean 'primary_keys'/,
    "#{cluster} accept => [{ code => 'cluster_down' }] }" => /cannot be accepted/,
    "#{cluster} accept => [{ code => 'room', host => 'a' }] }" => /key 'host'/ }.each do |manifest, error|
    it("gives #{error.source} for #{manifest}") { expect(error_of(manifest)).to match(error) }
  end

  { "#{cluster} accept => [{ code => 'room', member => 'db1' }] }" => /whole certname/,
    "#{replica} } galera::haproxy { 'c': }" => /is a replica, which needs port 3306/,
    "#{replica} } #{backup} ensure => absent }" => /keeps its server from starting/,
    "#{member} ensure => absent } #{replica} }" => /keeps its server from starting/,
    "#{cluster} key_version => 2, own_keys => false }" => /key_version has no effect/,
    "#{cluster} own_keys => true, replication_tls => false }" => /own_keys has no effect/,
    "#{member} } #{backup} replicas => true, fenced => true }" => /that both sites share/,
    "#{member} } galera::haproxy { 'c': bind => '127.0.0.1:3306' }" => /bind-address/ }.each do |manifest, warning|
    it "warns of #{manifest}" do
      logs = []
      Puppet::Util::Log.with_destination(Puppet::Test::LogCollector.new(logs)) { compile(manifest) }
      expect(logs.select { |log| log.level == :warning }.map(&:message)).to include(warning)
    end
  end

  it 'names an unknown key of postgresql' do
    expect(error_of("#{orchestrator} postgresql => { hosts => ['pg'], url => 'a' } }")).to include("key 'url'")
  end
end
