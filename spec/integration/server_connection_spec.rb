# frozen_string_literal: true

require_relative '../support/plan_helper'
require_relative '../support/puppet_server'
require 'puppet/configurer'
require 'puppet_x/galera/resources/haproxy_config'
require 'puppet_x/plan/cli/operator'

# Puppet's own settings for the way to its server count for the plan as they do for the agent. The agent's code is real,
# and the catalog comes over TLS; the server, the name server and the native engine are fakes.
RSpec.describe 'the way from an agent to the orchestrator' do
  include_context 'with a plan run'

  let(:attributes) { '' }
  let(:manifest) { <<~PUPPET }
    plan_process { 'Demo::Host[m]':
      plan   => 'demo::host',
      bundle => { 'format' => 1, 'plan' => 'demo::host', 'digest' => 'x', 'files' => [] },
      #{attributes}
    }
  PUPPET
  let!(:server) { PuppetServer.new(compile_data(manifest)) }
  let(:nobody) { '127.0.0.1:9' }

  before do
    Puppet[:ssldir] = path('ssl')
    Puppet[:certname] = 'member.example.com'
    Certificates.write(path('ssl'), 'member.example.com')
    Puppet[:server] = 'localhost'
    Puppet[:serverport] = server.port
    Puppet[:report] = false
  end

  after { server.close }

  # One run as `puppet agent` makes it; what its plan was given.
  def run_agent
    Puppet::Resource::Catalog.indirection.terminus_class = :rest
    Puppet::Node::Facts.indirection.terminus_class = :memory
    facts = Puppet::Node::Facts.new('member.example.com', 'os' => { 'family' => 'Debian' })
    Puppet::Node::Facts.indirection.save(facts)
    as_agent { Puppet::Configurer.new.run(pluginsync: false) }
    expect(server.asked).to include('POST /puppet/v3/catalog/member.example.com')
    FakeSession.opened.last.config
  end

  def as_agent(&block)
    Puppet.override(ssl_context: Puppet::SSL::SSLProvider.new.load_context, &block)
  end

  def announce(port, hosts = ['localhost'])
    records = hosts.each_with_index.map { |host, priority| Resolv::DNS::Resource::IN::SRV.new(priority, 0, port, host) }
    records.each { |record| record.instance_variable_set(:@ttl, 60) }
    allow(Resolv::DNS).to receive(:new).and_return(instance_double(Resolv::DNS, getresources: records))
    Puppet[:use_srv_records] = true
    Puppet[:srv_domain] = 'example.com'
  end

  it 'ends beside the server of the setting `server`' do
    expect(run_agent).to include('orchestrator' => 'https://localhost:8146').and(satisfy { |given| !given['failover'] })
  end

  # Two orchestrators would make two clusters.
  it 'ends beside the first server of `server_list`, though another gave the catalog' do
    Puppet[:server] = 'unused.example.com'
    Puppet[:server_list] = "#{nobody},localhost:#{server.port}"
    standbys = [{ 'url' => 'https://localhost:8146', 'proxy' => nil }]
    expect(run_agent).to include('orchestrator' => 'https://127.0.0.1:8146',
                                 'failover' => include('standbys' => standbys, 'declared' => false))
  end

  it 'ends beside the server that an SRV record names' do
    Puppet[:server] = 'unused.example.com'
    announce(server.port, %w[localhost 127.0.0.1])
    standbys = [{ 'url' => 'https://127.0.0.1:8146', 'proxy' => nil }]
    expect(run_agent).to include('orchestrator' => 'https://localhost:8146',
                                 'failover' => include('standbys' => standbys, 'declared' => false))
  end

  context 'when the manifest lists several' do
    let(:attributes) { "orchestrator => ['https://a.example.com:8146', 'https://b.example.com:8146']," }

    it 'has a proxy for each' do
      Puppet[:http_proxy_host] = 'proxy.example.com'
      Puppet[:no_proxy] = 'localhost, a.example.com'
      standby = { 'url' => 'https://b.example.com:8146', 'proxy' => include('host') }
      expect(run_agent).to include('orchestrator' => 'https://a.example.com:8146', 'proxy' => nil,
                                   'failover' => include('standbys' => [match(standby)], 'declared' => true))
    end
  end

  context 'when the manifest names another' do
    let(:attributes) { "orchestrator => 'https://other.example.com:8146'," }

    it 'ends there' do
      Puppet[:server_list] = "localhost:#{server.port}"
      expect(run_agent).to include('orchestrator' => 'https://other.example.com:8146')
    end
  end

  describe 'is judged' do
    def tls
      PuppetX::Plan::ServerConnection.tls
    end

    it 'by the files that Puppet has' do
      expect(run_agent['tls']).to include(
        'certificate' => path('ssl/certs/member.example.com.pem'), 'ca' => path('ssl/certs/ca.pem'),
        'private_key' => path('ssl/private_keys/member.example.com.pem'), 'password' => path('ssl/private/password')
      )
    end

    it 'by revocation lists as `certificate_revocation` says it' do
      told = %w[true chain leaf false].map do |value|
        Puppet[:certificate_revocation] = value
        tls.values_at('crl', 'leaf')
      end
      list = path('ssl/crl.pem')
      expect(told).to eq([[list, false], [list, false], [list, true], [nil, false]])
    end

    it 'with the security level of the agent\'s own OpenSSL, unless `ciphers` has another' do
      expect(tls).to include('security_level' => OpenSSL::SSL::SSLContext.new.security_level)
      Puppet[:ciphers] = 'DEFAULT@SECLEVEL=0'
      expect(tls).to include('security_level' => 0)
    end
  end

  it 'is named in the warning of a host with HAProxy, when the connection is refused' do
    expect(Puppet).to receive(:warning).with(/cannot get the members: .*Connection refused/)
    source = { 'cluster' => 'c', 'orchestrator' => "https://#{nobody}", 'path' => path('haproxy.cfg') }
    PuppetX::Galera::HaproxyConfig.new(source).fill('')
  end

  describe 'by a proxy' do
    # Whatever the environment of this test has.
    around do |example|
      before = ENV.to_h
      %w[http_proxy https_proxy no_proxy].each { |name| [name, name.upcase].each { |one| ENV.delete(one) } }
      example.run
    ensure
      ENV.replace(before)
    end

    def proxy(url = 'https://puppet.example.com:8146')
      PuppetX::Plan::ServerConnection.proxy(url)
    end

    it 'does not go unless Puppet does' do
      ENV['https_proxy'] = 'http://web.example.com:3128'
      expect(proxy).to be_nil
      Puppet[:http_proxy_host] = 'proxy.example.com'
      expect(proxy).to eq('host' => 'proxy.example.com', 'port' => 3128, 'user' => nil, 'password' => nil)
    end

    it 'goes by that of the environment before that of the settings' do
      Puppet[:http_proxy_host] = 'proxy.example.com'
      ENV['http_proxy'] = 'http://me:p%40ss@10.0.0.9:8080/'
      expect(proxy).to eq('host' => '10.0.0.9', 'port' => 8080, 'user' => 'me', 'password' => 'p%40ss')
    end

    it 'goes to no host of `no_proxy`, as Puppet matches it' do
      Puppet[:http_proxy_host] = 'proxy.example.com'
      found = ['localhost, .example.com', '*.example.com', 'example.com', 'puppet.example.com:8146',
               'puppet.example.com:8140', '10.0.0.0/8', 'PUPPET.example.com'].reject do |list|
        Puppet[:no_proxy] = list
        proxy
      end
      expect(found).to eq(['localhost, .example.com', '*.example.com', 'example.com', 'puppet.example.com:8146'])
      ENV['NO_PROXY'] = 'elsewhere.example.com'
      Puppet[:no_proxy] = 'example.com'
      expect(proxy).to include('host' => 'proxy.example.com')
    end

    # A fake one that lets nobody through.
    it 'is named to an operator whom it refuses' do
      refusing = TCPServer.new('127.0.0.1', 0)
      thread = Thread.new do
        client = refusing.accept
        nil until client.gets == "\r\n"
        client.write("HTTP/1.1 403 Forbidden\r\n\r\n")
        client.close
      end
      Puppet[:http_proxy_host] = '127.0.0.1'
      Puppet[:http_proxy_port] = refusing.addr[1]
      expect { PuppetX::Plan::Operator.new('https://puppet.example.com:8146').clusters }
        .to raise_error(PuppetX::Plan::Operator::Failed, /403.*through the proxy 127.0.0.1:\d+.*no_proxy/)
      thread.join
      refusing.close
    end

    it 'does not go in a run whose server needs none' do
      Puppet[:http_proxy_host] = 'proxy.example.com'
      expect(run_agent).to include('proxy' => nil)
    end
  end

  it 'is the same outside a run' do
    Puppet[:server] = 'unused.example.com'
    Puppet[:server_list] = "#{nobody},localhost:#{server.port}"
    expect(as_agent { PuppetX::Plan::ServerConnection.server }).to eq('127.0.0.1')
  end
end
