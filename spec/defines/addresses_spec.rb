# frozen_string_literal: true

require_relative '../support/plan_helper'

# What a member's define makes of the addresses of its node, and of the one that a manifest gives.
RSpec.describe 'the address of a member' do
  include_context 'with a plan run'

  let(:networking) { { 'ip' => '192.0.2.1', 'ip6' => '2001:db8::1' } }

  before do
    FileUtils.mkdir_p([path('modules/galera/manifests'), path('modules/galera/plans')])
    %w[lib types].each do |name|
      FileUtils.ln_s(File.join(PlanHelper::MODULE_ROOT, name), path("modules/galera/#{name}"))
    end
    %w[host leader arbitrator].each do |name|
      FileUtils.cp(File.join(PlanHelper::MODULE_ROOT, 'manifests', "#{name}.pp"), path('modules/galera/manifests'))
      File.write(path("modules/galera/plans/#{name}.plan"), "plan galera::#{name} { }")
    end
    File.write(path('modules/galera/manifests/init.pp'), <<~PUPPET)
      class galera (String $service_name = 'mariadb', String $config_file = '/my.cnf', String $wsrep_provider = '/g.so') { }
    PUPPET
    File.write(path('modules/galera/manifests/watcher.pp'), 'class galera::watcher { }')
    allow(CompilerLibrary.checker).to receive(:check)
    allow(Puppet::Node::Facts).to receive(:new).and_wrap_original do |make, name, _|
      make.call(name, 'networking' => networking.dup)
    end
  end

  def modulepath
    [path('modules')]
  end

  def parameters(define = 'host', address: nil)
    given = address ? ", address => '#{address}'" : ''
    catalog = compile("galera::#{define} { 'm': cluster => 'c'#{given} }")
    process = catalog.resources.find { |resource| resource.type == 'Plan_process' }
    process[:parameters].values_at('address', 'ip_versions')
  end

  %w[host leader arbitrator].each do |define|
    it "can be read from a galera::#{define} that does not give it" do
      catalog = compile(<<~PUPPET)
        galera::#{define} { 'm': cluster => 'c' }
        define reader { notify { 'address': message => Galera::#{define.capitalize}['m']['address'] } }
        reader { 'later': }
      PUPPET
      expect(catalog.resource('Notify[address]')[:message]).to eq('192.0.2.1')
    end
  end

  it 'is that of IPv4, and is given otherwise' do
    expect(parameters).to eq(%w[192.0.2.1 both])
    expect(parameters(address: '2001:db8::7')).to eq(%w[2001:db8::7 both])
    networking.delete('ip6')
    expect(parameters('leader', address: 'db1.example.com')).to eq(['db1.example.com', nil])
  end

  it 'is that of IPv6 where there is no other' do
    networking.delete('ip')
    expect(%w[host leader arbitrator].map { |define| parameters(define) })
      .to eq([%w[2001:db8::1 ipv6], %w[2001:db8::1 ipv6], %w[2001:db8::1 ipv6]])
  end

  it 'is refused in a form that cannot work, with the right one' do
    ['10.0.0.1:5567', '[2001:db8::7]:4567', '2001:db8::/64', 'fe80::1'].each do |address|
      expect { parameters(address: address) }
        .to raise_error(Puppet::Error, /'address' expects .*a host name, an IPv4 address, or an IPv6 .* without a/)
    end
    networking.clear
    expect { parameters }.to raise_error(Puppet::Error, /'address' expects .*a host name/)
    networking['ip6'] = 'fe80::1'
    expect { parameters('arbitrator') }.to raise_error(Puppet::Error, /have fe80::1: set the parameter/)
  end
end
