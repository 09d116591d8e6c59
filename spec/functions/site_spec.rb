# frozen_string_literal: true

require 'spec_helper'
require_relative '../support/site_catalog'

RSpec.describe 'the Hiera key galera::site' do
  include_context "with a site's catalog"

  # The node of these specs has each role in turn.
  example = File.read(File.expand_path('../../examples/production/data/common.yaml', __dir__))
  let(:site) { YAML.safe_load(example.gsub(/(standby|proxy2)\./, 'member.')).fetch('galera::site') }
  let(:urls) { %w[https://puppet.example.com:8146 https://member.example.com:8146] }

  def catalog(manifest)
    Dir.mktmpdir do |folder|
      File.write("#{folder}/site.yaml", { 'galera::site' => site, 'secrets::backup_key' => 'hush-hush' }.to_yaml)
      level = { 'name' => 'site', 'data_hash' => 'yaml_data', 'datadir' => folder, 'path' => 'site.yaml' }
      File.write(Puppet[:hiera_config] = "#{folder}/hiera.yaml", { 'version' => 5, 'hierarchy' => [level] }.to_yaml)
      compile(manifest)
    end
  end

  it 'describes a member and its backup' do
    found = catalog("include galera::member galera::backup { 'b': fenced => true }")
    expect(found.resource('Galera::Host[member]').to_hash)
      .to include(cluster: 'cluster_1', orchestrator_url: urls, client_tls: site['client_tls'],
                  override_options: site['override_options'])
    expect(found.resource('Class[Galera::Watcher]')[:health_port]).to eq(9200)
    backup = found.resource('Galera_backup[b]')
    expect(backup[:settings]).to include('repository' => '/mnt/backup', 'binlogs' => true, 'replicas' => true)
    expect([backup[:key], backup.sensitive_parameters]).to eq(['hush-hush', [:key]])
  end

  it 'gives way to a parameter' do
    expect(catalog("class { 'galera::replica': cluster => 'c2' }").resource('Class[Galera::Replica]').to_hash)
      .to include(cluster: 'c2', repository: '/mnt/backup', orchestrator_url: urls, client_tls: site['client_tls'])
  end

  it 'gives proxies and monitors their routes' do
    found = catalog("class { 'galera::orchestrator': postgresql => { hosts => ['pg'] } }")
    rules = YAML.safe_load(found.resource('File[/etc/plan-orchestrator/orchestrator.yaml]')[:content])['authorization']
    expect(rules.to_h { |rule| rule.values_at('routes', 'allow') })
      .to eq('/plan/v1/clusters/*/overview' => site['proxies'], '/metrics' => site['monitors'],
             '*' => %w[puppet.example.com])
    expect(found.resource('File[/usr/local/share/man/man8/plan-orchestrator.8]')[:content]).to include('.SH EXIT')
  end

  it 'gives a proxy both orchestrators, and refuses one that it does not name' do
    proxy = -> { catalog("galera::haproxy { 'cluster_1': }").resource('Galera::Haproxy[cluster_1]') }
    site['proxies'] = ['/mem.*\.com/']
    expect(proxy.call[:orchestrator_url]).to eq(urls)
    site['proxies'] = %w[/member/ proxy1.example.com]
    expect(&proxy).to raise_error(/add member.example.com to 'proxies'/)
  end

  it 'refuses a standby with a store of its own, and one that it does not name' do
    expect { catalog('include galera::orchestrator') }.to raise_error(/a SQLite store cannot be shared/)
    site['orchestrators'].pop
    expect { catalog('include galera::orchestrator') }.to raise_error(/add member.example.com to 'orchestrators'/)
  end

  it 'names a missing and a misspelt entry, without a secret' do
    site['repository']['s3_key'] = site.delete('monitors')
    expect { catalog('include galera::member') }.to raise_error do |error|
      expect(error.message).to include("'monitors'", 's3_key').and(satisfy { |text| !text.include?('hush') })
    end
  end
end
