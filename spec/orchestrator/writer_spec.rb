# frozen_string_literal: true

require 'spec_helper'
require 'stringio'
require_relative '../support/fake_members'
require_relative '../support/operator_host'
%w[cli/planned_work cli/switchover_command resources/haproxy_config].each do |file|
  require_relative "../../lib/puppet_x/galera/#{file}"
end

RSpec.describe 'The writer' do
  galera = PuppetX::Galera
  db1, db2, db3 = FakeMembers::NAMES

  before(:all) do
    @daemon = ReusableDaemon.new
    @host = OperatorHost.new(@daemon)
  end

  after(:all) do
    @daemon.stop
    @host.remove
  end

  let(:addresses) { { db1 => '127.0.0.1', db2 => '[::1]', db3 => '127.0.0.3' } }
  let!(:members) { FakeMembers.new(@daemon, addresses.transform_values { |address| { address: address } }) }
  let(:url) { "https://localhost:#{@daemon.port}" }
  let(:api) { PuppetX::Plan::Operator.new(url) }

  before do
    { hostcert: @host.path('host.pem'), hostprivkey: @host.path('host.key'), localcacert: @daemon.ca,
      certificate_revocation: false, ssldir: @host.path('ssl') }.each { |name, value| Puppet[name] = value }
  end

  after { members.stop }

  define_method(:status) { galera::ClusterStatus.table(galera::ClusterStatus.of('cluster_1', api)) }

  define_method(:switchover) do |*names, **options|
    galera::Cli::SwitchoverCommand.new('cluster_1', { orchestrator: url, **options }).call(names)
  end

  it 'is in the status, with what keeps clients from it' do
    expect(status).not_to include('writer')
    members.elect('candidate', 'writer', 'candidate')
    expect(status).to match(/\Acluster_1: healthy(?!.*notice).*^  writer: #{db2}\z/m)
    members.elect('ineligible', 'ineligible', 'ineligible', writer_error: 'The table is full')
    expect(status).to match(/degraded.*no member that reports is the writer.*The table is full/m)
    members.elect('writer', 'writer', 'candidate', writer_unreachable: true)
    members[db3].election = nil
    members.await { |now| now['members'].last['writer'].nil? }
    expect(status).to include("#{db1}, #{db2} cannot reach", "checks /writer on #{db3}", "#{db1}, #{db2} each report")
  end

  def report_details(details)
    FakeMembers::NAMES.each { |name| members[name].details = details }
  end

  def report_proxies(**states)
    report_details(proxies: states.transform_values { |state| { state: state, reaches: true } })
  end

  def await_status(pattern)
    members.await { status.match?(pattern) }
    expect(status).to match(pattern)
  end

  it 'is healthy only while a proxy reaches it' do
    members.elect('candidate', 'writer', 'candidate')
    report_proxies(a: 'writer', b: 'silent')
    await_status(/: healthy.*the proxy b no longer checks.*writer: #{db2}, reached by a\z/m)
    report_proxies(a: 'no_writer', b: 'fallback')
    await_status(/: degraded.*clients of a reach no writer.*clients of b go to a fallback/m)
    report_proxies(a: 'silent', b: 'silent')
    await_status(/: degraded.*no proxy checks the members any more: a, b/m)
  end

  { 'its port for clients' => { b: { state: 'writer', reaches: false } }, 'its name' => {},
    'its whole machine' => { b: { state: 'silent', reaches: true } } }.each do |what, of_b|
    it "does not move to a member if one proxy lacks #{what}" do
      members.elect('writer', 'candidate', 'candidate')
      report_proxies(a: 'writer', b: 'writer')
      await_status(/reached by a, b\z/)
      members[db2].details = { proxies: { a: { state: 'writer', reaches: true }, **of_b } }
      await_status(/#{db2} (has a port for clients that b cannot reach|is not reached by b).*reached by a, b\z/m)
      expect { switchover(db2) }.to raise_error(/cannot be the writer: b cannot reach it/)
      expect(switchover['member']).to eq(db3)
    end
  end

  it 'has notices of long work, and of a setting that can block a proxy' do
    members.elect('writer', 'candidate', 'candidate')
    report_details(awaited_sessions: [{ id: 7, account: 'app@proxy', work: 'lock' }],
                   settings: { max_connect_errors: '100', host_cache_size: '279' })
    await_status(/blocks a proxy.*after 100 checks.*handover for a lock of app@proxy \(session 7\)/m)
  end

  it 'is unknown, and not down, while the servers deny their watchers access' do
    members.elect('ineligible', 'writer', 'ineligible', sql: 'denied', cluster_status: nil, local_state: nil)
    await_status(%r{\Acluster_1: unknown.*/root/\.my\.cnf}m)
  end

  it 'is restarted last' do
    members.elect('writer', 'candidate', 'candidate')
    progress = StringIO.new
    result = galera::PlannedWork.new(api, 'cluster_1', apply: true, patience: 60, out: progress).restart('restart', nil)
    expect([result['finished'], members.work.map(&:first)]).to eq([true, [db2, db3, db1]])
    expect(result['said'].last).to match(/\A#{db1} is the writer.*deadlock errors/)
    expect(progress.string).not_to include("restart of #{db1}, then")
  end

  it 'moves by a switchover, and only to a candidate' do
    expect { switchover(db2) }.to raise_error(/galera::watcher::health_port.*declare galera::haproxy/)
    members.await { members.timeline.include?('The cluster is healthy') } # the history has only what changes later
    members.elect('writer', 'ineligible', 'ineligible')
    expect { switchover }.to raise_error(/no other member can be the writer/)
    expect { switchover(db2) }.to raise_error(/#{db2} cannot be the writer/)
    expect(switchover(db1)['said']).to eq(["#{db1} is the writer already"])
    members.elect('writer', 'ineligible', 'candidate')
    members[db3].job_outcomes = { 'switchover' => { state: 'done', result: { writer: db3 } } }
    expect(switchover(yes: true)).to include('member' => db3, 'finished' => true, 'said' => [/from #{db1} to #{db3}/])
    members.await { members.timeline.grep(/\A#{db3} has finished a job \(switchover/).any? }
    expect(members.timeline.grep(/is the writer\z/)).to eq(["#{db1} is the writer"])
  end

  describe 'and the members in the configuration of HAProxy' do
    let(:health) { TCPServer.new('127.0.0.1', 0) }
    let(:former) { "  server db9 127.0.0.9:3307\n" }
    let(:present) { "  server #{db1} 127.0.0.1:3307\n  server #{db2} [::1]:3307\n  server #{db3} 127.0.0.3:3307\n" }
    let(:warnings) { [] }

    before { allow(Puppet).to receive(:warning) { |text| warnings << text } }
    after { health.close }

    define_method(:servers_after) do |old, cluster = 'cluster_1'|
      galera::HaproxyConfig.new('cluster' => cluster, 'orchestrator' => url, 'path' => @host.write('proxy.cfg', old),
                                'member_port' => 3307, 'health_port' => health.addr[1])
                           .fill("  # each member\n  server {name} {address}\n  # end\n")
    end

    it 'follow a complete cluster, with a warning about closed health ports' do
      expect(servers_after(former)).to eq(present)
      expect(warnings).to match([/does not answer on ::1, 127.0.0.3/])
    end

    it 'have their ports checked when none is healthy' do
      overview = members.overview.tap { |now| now['members'].each { |row| row['health'] = 'unknown' } }
      allow(PuppetX::Plan::Operator).to receive(:at).and_return(instance_double(api.class, overviews: [overview]))
      expect(servers_after(present)).to eq(present)
      expect(warnings).to match([/does not answer on ::1, 127.0.0.3.*unless those machines are down/])
    end

    it 'put a proxy that reaches no health port into the status, until a watcher hears from it' do
      members.elect('candidate', 'writer', 'candidate')
      allow(health).to receive(:addr).and_return([nil, 1])
      servers_after(present)
      name = status[/degraded.*clients of (\S+) go to a fallback.*open the members' health port for \1,/m, 1]
      expect(name).to be_a(String)
      report_proxies(name.to_sym => 'writer')
      await_status(/: healthy.*reached by #{name}\z/m)
    end

    it 'stay while the orchestrator lacks a member, or the cluster' do
      members.request('exclusions', db3)
      expect(servers_after(present + former)).to eq(present + former)
      expect(servers_after(present, 'other')).to eq(present)
      expect(servers_after('', 'other')).to start_with('  .alert')
      expect(warnings.last(2)).to match([/it keeps those/, /no cluster 'other'/])
    end

    context 'with a member that has sent a line of configuration as its address' do
      let(:addresses) { super().merge(db3 => "x\0\n  bind :22") }

      it 'keep its last address' do
        expect(servers_after(present)).to eq(present)
        expect(warnings).to include(/cannot resolve/)
      end
    end
  end
end
