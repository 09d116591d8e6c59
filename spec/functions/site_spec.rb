# frozen_string_literal: true

require 'spec_helper'
require_relative '../support/site_catalog'

RSpec.describe 'the Hiera key galera::site' do
  include_context "with a site's catalog"

  # The node of these specs has each role in turn.
  example = File.read(File.expand_path('../../examples/production/data/common.yaml', __dir__))
  let(:site) { YAML.safe_load(example.gsub(/(standby|proxy2)\./, 'member.')).fetch('galera::site') }
  let(:urls) { %w[https://puppet.example.com:8146 https://member.example.com:8146] }

  let(:node_data) { {} }
  let(:common_data) { {} }

  def catalog(manifest)
    Dir.mktmpdir do |folder|
      common = { 'galera::site' => site, 'secrets::backup_key' => 'hush-hush', **common_data }
      File.write("#{folder}/site.yaml", common.to_yaml)
      File.write("#{folder}/node.yaml", node_data.to_yaml)
      level = { 'name' => 'site', 'data_hash' => 'yaml_data', 'datadir' => folder, 'paths' => %w[node.yaml site.yaml] }
      File.write(Puppet[:hiera_config] = "#{folder}/hiera.yaml", { 'version' => 5, 'hierarchy' => [level] }.to_yaml)
      compile(manifest)
    end
  end

  def warnings(manifest = 'include galera::member', about: /galera::site/)
    logs = []
    Puppet::Util::Log.with_destination(Puppet::Test::LogCollector.new(logs)) do
      logs.clear # a new destination gets what earlier compilations have logged
      catalog(manifest)
    end
    logs.select { |log| log.level == :warning }.map(&:message).grep(about)
  end

  # All that a catalog shows without marking it as sensitive
  def plain_text(catalog)
    catalog.resources.map { |one| one.to_hash.reject { |name, _| one.sensitive_parameters.include?(name) } }.inspect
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
    found = catalog("class { 'galera::replica': cluster => 'c2', key => galera::site('key') }")
    expect(found.resource('Class[Galera::Replica]').to_hash)
      .to include(cluster: 'c2', repository: '/mnt/backup', orchestrator_url: urls, client_tls: site['client_tls'])
  end

  it 'gives proxies and monitors their routes' do
    found = catalog("class { 'galera::orchestrator': postgresql => { hosts => ['pg'] } }")
    rules = YAML.safe_load(found.resource('File[/etc/plan-orchestrator/orchestrator.yaml]')[:content])['authorization']
    expect(rules.to_h { |rule| rule.values_at('routes', 'allow') })
      .to eq('/plan/v1/clusters/cluster_1/overview' => site['proxies'], '/metrics' => site['monitors'],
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

  it 'understands capitals and patterns among the proxies, and refuses a wrong regular expression' do
    %w[Member.example.com *.example.com].each do |name|
      site['proxies'] = [name]
      expect(catalog('include galera::proxies').resource('Galera::Haproxy[cluster_1]')).not_to be_nil
    end
    site.update('proxies' => ['/*.example.com/'], 'orchestrators' => ['member.example.com'])
    expect { catalog('include galera::orchestrator') }.to raise_error(/no valid regular expression/)
  end

  context 'with a bucket' do
    before do
      site['repository'].update('url' => 's3://bucket', 's3_endpoint' => 'https://s3', 's3_access_key_id' => 'hush-id',
                                's3_secret_access_key' => 'hush-s3', 's3_proxy' => 'http://a:hush@proxy',
                                'rclone_options' => { 's3-sse-customer-key' => 'hush-sse' })
    end

    it 'gives another cluster none of its secrets' do
      start = "galera::backup { 'b': cluster => 'staging', repository => '/mnt/staging',"
      expect(catalog("#{start} key => Sensitive('own') }").resources.map(&:to_hash).inspect).not_to include('hush')
      expect { catalog("#{start} }") }.to raise_error(/needs key. The secrets of galera::site are for cluster/)
    end

    it 'gives a folder of the same cluster the key, and no credentials' do
      backup = catalog("galera::backup { 'b': repository => '/mnt/b' }").resource('Galera_backup[b]')
      expect([backup[:key], backup[:s3_secret_access_key]]).to eq(['hush-hush', nil])
    end

    it 'takes the local folder for a replica if Hiera names it' do
      site['repository'].delete('url')
      node_data['galera::replica::repository'] = '/var/backups/galera'
      expect(catalog('include galera::replica').resource('Class[galera::replica]')[:repository])
        .to eq('/var/backups/galera')
    end

    ["galera::backup { 'b':", "class { 'galera::replica':"].each do |start|
      it "refuses #{start} } if it falls back to the local folder, unless the manifest names that" do
        site['repository'].delete('url')
        expect { catalog("#{start} }") }.to raise_error(/has s3_secret_access_key, but uses the local folder/)
        expect(warnings("#{start} repository => '/var/backups/galera' }")).to eq([])
      end

      it "names the settings that #{start} } of another cluster does not get" do
        site['repository']['rclone_options'].update('client-key' => '/etc/ssl/rclone.key', 'sftp-key-file-pass' => 'a')
        own = "#{start} cluster => 'staging', key => Sensitive('own'), s3_access_key_id => 'id', " \
              "s3_secret_access_key => Sensitive('own'),"
        expect(warnings("#{own} }")).to match([/not get s3_proxy of/, /not get rclone_options.s3-sse-customer-key of/])
        expect(warnings("#{own} repository => '/mnt/staging' }") + warnings("#{own} ensure => absent }")).to eq([])
        expect(catalog("#{own} }").resources.find { |one| one.type == 'Galera_backup' }[:rclone_options])
          .to eq('client-key' => '/etc/ssl/rclone.key')
      end

      it "hides the rclone_options of #{start} }" do
        expect(plain_text(catalog("#{start} }"))).not_to include('hush')
      end
    end
  end

  it "adds a node's extra_options to the site's" do
    site.dig('override_options', 'mysqld')['long_query_time'] = 9
    node_data['galera::member::extra_options'] = { 'mysqld' => { 'long-query-time' => 2 } }
    expect(catalog('include galera::member').resource('Plan_process[Galera::Host[member]]')[:parameters])
      .to include('override_options' => { 'mysqld' => { 'max_connections' => 500, 'long-query-time' => 2 } })
    expect(warnings).to eq([])
  end

  it "warns when a node's override_options drop those of the site" do
    node_data['galera::member::override_options'] = { 'mysqld' => { 'long_query_time' => 2 } }
    expect(warnings).to match([/lacks max_connections of galera::site/])
  end

  context 'with a second galera::site' do
    before { node_data['galera::site'] = site.slice('cluster', 'monitors', 'proxies') }

    it "refuses a member or a replica that would lose the site's TLS, unless the node says so" do
      node_data['galera::site']['repository'] = site['repository']
      %w[member replica].each do |role|
        expect { catalog("include galera::#{role}") }.to raise_error(/hides client_tls of a lower level/)
      end
      node_data['galera::site']['client_tls'] = nil
      expect(warnings).to match([/hides orchestrators, override_options of/])
    end

    it "refuses a backup that would go to the member's own disk" do
      node_data['galera::site']['repository'] = site['repository'].slice('key')
      expect { catalog("galera::backup { 'b': }") }.to raise_error(/hides repository.url of a lower level/)
      expect(warnings("galera::backup { 'b': repository => '/mnt/b' }")).to match([/hides .*repository.url/])
    end

    it 'only warns a proxy, which needs neither' do
      expect(warnings('include galera::proxies')).to match([/hides .*client_tls/])
    end

    it 'is silent if that is for another cluster' do
      node_data['galera::site']['cluster'] = 'staging'
      expect(warnings).to eq([])
    end
  end

  %w[member replica].product(%w[require_secure_transport bind-address loose_innodb_encrypt_log]).each do |role, option|
    context "with #{option} for galera::#{role}" do
      let(:key) { "galera::#{role}::override_options" }
      let(:other) { { 'mysqld' => { 'max_connections' => 2 } } }
      let(:protected) { { 'mysqld' => { option => option == 'bind-address' ? '10.0.0.1' : 'ON' } } }

      define_method(:expect_refusal_until_left_out) do
        expect { catalog("include galera::#{role}") }.to raise_error(/would lose .*extra_options/)
        node_data["galera::#{role}::extra_options"] = { 'mysqld' => { option.tr('-', '_') => nil } }
        expect(catalog("include galera::#{role}").resource("Class[galera::#{role}]")).not_to be_nil
      end

      it "refuses override_options that drop it from the site's" do
        site['override_options'] = protected
        node_data[key] = other
        expect_refusal_until_left_out
      end

      it 'refuses a second galera::site that hides it' do
        node_data['galera::site'] = site.reject { |name, _| name == 'override_options' }
        site['override_options'] = protected
        expect_refusal_until_left_out
      end

      it 'refuses override_options that hide it from those of a lower level' do
        common_data[key] = protected
        node_data[key] = other
        expect_refusal_until_left_out
      end
    end
  end

  it "refuses to give another cluster a secret of the site's settings, unless the manifest passes them" do
    site.dig('override_options', 'mysqld')['report_password'] = "%{alias('secrets::report')}"
    common_data.update('secrets::report' => 'hush',
                       'lookup_options' => { 'secrets::report' => { 'convert_to' => 'Sensitive' } })
    start = "class { 'galera::member': cluster => 'staging',"
    expect { catalog("#{start} }") }.to raise_error(/would get the secret report_password of cluster 'cluster_1'/)
    expect(warnings("#{start} override_options => galera::site('override_options') }", about: /secret/)).to eq([])
  end

  { 'event_scheduler: OFF' => /write 'OFF' with the quotes/, 'default_time_zone: +01:00' => /write '\+01:00'/,
    'default-time-zone: -03:30' => /write '-03:30'/, 'query_cache_type: ON' => /write 'ON'/,
    'report_password: ENC[PKCS7,AA==]' => /report_password was not decrypted/ }.each do |line, error|
    it "refuses #{line}" do
      site['override_options']['mysqld'] = YAML.safe_load(line)
      expect { catalog('include galera::member') }.to raise_error(error)
    end
  end

  it 'declares a cluster and a backup by classes and data, and hides their secrets' do
    node_data.update('galera::orchestrator::postgresql' => { 'hosts' => ['pg'] },
                     'galera::orchestrator::postgresql_password' => 'hush-pg',
                     'galera::backups::instances' => { 'hourly' => { 'key' => 'hush-own' } })
    found = catalog('include galera::clusters, galera::backups')
    expect(found.resource('Galera::Cluster[cluster_1]')[:cluster_size]).to eq(3)
    expect(found.resource('Galera_backup[hourly]')[:key]).to eq('hush-own')
    expect(plain_text(found)).not_to include('hush')
  end

  it "takes a replica's key from Hiera as plain text, and a null as no secret" do
    node_data.update('galera::replica::key' => 'hush-own', 'galera::replica::s3_proxy' => nil,
                     'galera::orchestrator::postgresql_password' => nil)
    site['orchestrators'] = ['member.example.com']
    backup = catalog('include galera::replica, galera::orchestrator').resource('Galera_backup[_replica]')
    expect([backup[:key], backup[:s3_proxy], backup.sensitive_parameters]).to match(['hush-own', nil, include(:key)])
  end

  { 'orchestrator' => %w[postgresql_password],
    'replica' => %w[key s3_access_key_id s3_secret_access_key s3_session_token s3_proxy sftp_private_key
                    sftp_password] }.each do |role, names|
    it "gives a profile the secrets of galera::#{role} as they are in Hiera, and hides them in its own resources" do
      node_data.update(names.to_h { |name| ["galera::#{role}::#{name}", "hush-#{name}"] },
                       'galera::orchestrator::postgresql' => { 'hosts' => ['pg'] })
      reads = names.map { |name| "${lookup('galera::#{role}::#{name}', String)}" }
      found = catalog("include galera::#{role} file { '/a': content => Sensitive(\"#{reads.join(' ')}\") }")
      expect(found.resource('File[/a]')[:content].split).to eq(names.map { |name| "hush-#{name}" })
      expect(plain_text(found)).not_to include('hush')
    end
  end

  it "keeps a replica's variables as they were: the key Sensitive, and the proxy a text" do
    node_data.update('galera::replica::key' => 'hush', 'galera::replica::s3_proxy' => 'http://proxy')
    found = catalog('include galera::replica
                     notify { a: message => [$galera::replica::key, $galera::replica::s3_proxy] }')
    expect(found.resource('Notify[a]')[:message]).to match([respond_to(:unwrap), 'http://proxy'])
  end

  it "takes a replica's key from Hiera for a backup" do
    node_data['galera::replica::key'] = 'hush-own'
    found = catalog("galera::backup { 'b': key => lookup('galera::replica::key') }")
    expect([found.resource('Galera_backup[b]')[:key], plain_text(found)['hush']]).to eq(['hush-own', nil])
  end

  { 'backups' => %w[keep max_age], 'clusters' => %w[cluster_size key_version],
    'proxies' => %w[connect_wait max_connections] }.each do |list, (upper, lower)|
    context "with galera::#{list}::instances at two levels" do
      let(:key) { "galera::#{list}::instances" }

      before do
        site['orchestrators'] = ['member.example.com']
        node_data[key] = { 'cluster_1' => { upper => 5 } }
        common_data[key] = { 'cluster_1' => { lower => list == 'backups' ? '2d' : 2 } }
      end

      it 'refuses a hidden parameter' do
        [{ upper => 5 }, nil].each do |own|
          node_data[key]['cluster_1'] = own
          expect { catalog("include galera::#{list}") }.to raise_error(/hides cluster_1.#{lower} of.*merge: deep/)
        end
      end

      it 'takes a null for a parameter that the node is to lack' do
        node_data[key]['cluster_1'][lower] = nil
        expect(warnings("include galera::#{list}", about: /instances/)).to eq([])
      end

      it "#{list == 'backups' ? 'refuses' : 'warns of'} a hidden instance" do
        common_data[key] = { 'more' => { lower => 2 } }
        if list == 'backups'
          expect { catalog("include galera::#{list}") }.to raise_error(/hides more of/)
          node_data[key]['more'] = { 'ensure' => 'absent' }
        end
        found = warnings("include galera::#{list}", about: /instances/)
        expect(found).to match(list == 'backups' ? [] : [/hides more of/])
      end

      it 'is silent if the site merges them, or passes the parameter' do
        expect(warnings("class { 'galera::#{list}': instances => {} }", about: /instances/)).to eq([])
        common_data['lookup_options'] = { key => { 'merge' => 'deep' } }
        expect(warnings("include galera::#{list}", about: /instances/)).to eq([])
      end
    end
  end

  it "hides a backup's key that the site merges with its other settings" do
    key = 'galera::backups::instances'
    node_data[key] = { 'b' => { 'key' => 'hush-own' } }
    common_data.update(key => { 'b' => { 'keep' => 9 } }, 'lookup_options' => { key => { 'merge' => 'deep' } })
    found = catalog('include galera::backups')
    expect(found.resource('Galera_backup[b]').to_hash).to include(key: 'hush-own', settings: include('keep' => 9))
    expect(plain_text(found)).not_to include('hush')
  end

  it 'warns of a health address that its proxies cannot reach' do
    node_data['galera::watcher::health_address'] = '127.0.0.1'
    expect(warnings).to match([/cannot reach health_address 127.0.0.1/])
    site.delete('proxies')
    expect(warnings).to eq([])
  end

  it 'restricts the units of backups, replica and proxy' do
    files = ["galera::backup { 'b': binlogs => true }", 'include galera::replica', "galera::haproxy { 'cluster_1': }"]
            .flat_map { |manifest| catalog(manifest).resources.select { |one| one.type == 'File' } }
    units = files.select { |file| file.title.match?(/(-b|replica)\.service\z|writer\.conf/) }
    expect(units.map { |file| file[:content] }).to match([/^SystemCallFilter=~.*@mount/] * 5)
  end

  it 'names a missing and a misspelt entry, without a secret' do
    site['repository']['s3_key'] = site.delete('monitors')
    expect { catalog('include galera::member') }.to raise_error do |error|
      expect(error.message).to include("'monitors'", 's3_key').and(satisfy { |text| !text.include?('hush') })
    end
  end
end
