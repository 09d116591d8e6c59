# frozen_string_literal: true

require 'spec_helper'
require 'benchmark'
require 'io/wait'
require_relative '../support/fake_proxied_member'
require_relative '../support/module_haproxy'

# A real HAProxy with the module's configuration. spec/proxy and the lab's scenarios have real members.
RSpec.describe 'The configuration of galera::haproxy' do
  let(:db1) { FakeProxiedMember.new(1, [0, 0]) }
  let(:db2) { FakeProxiedMember.new(2, db1.ports) }
  let(:db3) { FakeProxiedMember.new(3, db1.ports) }
  let(:members) { [db1, db2, db3] }

  # `writer`: the one that the orchestrator names
  def start_proxy(writer: nil, **values)
    rows = members.map do |one|
      { 'certname' => one.name, 'address' => one.address, 'writer' => ('writer' if one == writer) }
    end
    orchestrator = instance_double(PuppetX::Plan::Operator, overviews: [{ 'members' => rows }], report_blind: nil)
    allow(PuppetX::Plan::Operator).to receive(:at).and_return(orchestrator)
    @proxy = ModuleHaproxy.new(member_port: db1.ports.first, health_port: db1.ports.last, **values)
  end

  def await
    Timeout.timeout(30) { sleep 0.05 until yield }
  end

  def await_route(name, confirmed: 1)
    await { db1.last_request.to_s.include?("route=#{name}&confirmed=#{confirmed}") }
  end

  # [the connection, its member]
  def connect(port = 'writes')
    UNIXSocket.new(@proxy.path(port)).then { |socket| [socket, Timeout.timeout(30) { socket.gets.chomp }] }
  end

  def reader_verdicts
    members.map { |member| get('verdicts.sock', "/reader/#{member.name}").split[1] }
  end

  def get(port, path)
    UNIXSocket.open(@proxy.path(port)) { |socket| (socket << "GET #{path} HTTP/1.0\r\n\r\n").read }
  end

  def statistics
    UNIXSocket.open(@proxy.path('admin.sock')) { |socket| (socket << "show stat\n").read }
  end

  def silence_all(state = nil)
    members.each { |member| member.state = state }
  end

  before { db3.state = 'writer/open' }

  after do
    @proxy&.stop
    members.each(&:stop)
  end

  it 'sends readers to the writer only if no other member takes them' do
    start_proxy
    expect(connect.last).to eq('db3')
    expect(db2.last_request).to start_with('GET /writer?proxy=proxy1&member=db2&reaches=1&')
    readers = Array.new(4) { connect('reads') }
    expect(readers.map(&:last).uniq).to contain_exactly('db1', 'db2')
    db1.state = db2.state = 'standby/keep'
    await { connect('reads').last == 'db3' }
    expect(readers.map { |socket, _| socket.wait_readable(0) }).to all(be_nil)
  end

  { 'dropped/closed' => [0, 2], 'stuck/last/keep' => [0, 2], 'closed' => [2.5, 30] }.each do |state, seconds|
    it "closes the sessions of a reader that is unfit/#{state} after #{seconds.join(' to ')} seconds" do
      start_proxy
      await_route('db3')
      reading = Array.new(4) { connect('reads') }.to_h.invert
      db1.state = "unfit/#{state}"
      expect(Benchmark.realtime { reading.fetch('db1').wait_readable(31) }).to be_between(*seconds)
    end
  end

  it 'keeps readers that have filled the other members from the writer' do
    db1.state = db2.state = 'standby/full/keep'
    start_proxy
    await_route('db3')
    await { reader_verdicts == %w[404 404 404] }
    expect(connect.last).to eq('db3')
  end

  it 'comes with a notice if the host lacks an address on which it listens' do
    allow(PuppetX::Plan::Operator).to receive(:at).and_raise(PuppetX::Plan::Operator::Failed)
    expect(Puppet).to receive(:notice).once.with(/does not have the address 192.0.2.77/)
    PuppetX::Galera::HaproxyConfig.new('path' => File::NULL)
                                  .fill("  bind 192.0.2.77:3306 transparent\n  bind 127.0.0.1:3307 transparent\n")
  end

  it 'sends readers to a last choice only if not even the writer is better' do
    db1.state = db2.state = 'standby/last/keep'
    start_proxy
    await { reader_verdicts == %w[404 404 200] }
    db3.state = 'writer/last/keep'
    await { reader_verdicts == %w[200 200 200] }
    expect(connect.last).to eq('db3')
  end

  [nil, 'unknown'].each do |state|
    it "keeps the writer and its sessions while all watchers answer #{state.inspect}, until another member claims" do
      start_proxy
      session, = connect
      silence_all(state)
      await_route('db3', confirmed: 0)
      expect([connect.last, session.wait_readable(0)]).to eq(['db3', nil])
      db2.state = 'claiming/open'
      expect(session.wait_readable(30)).to be_truthy
    end
  end

  it 'closes the sessions on a writer whose disk hangs only when another member has claimed the role' do
    db1.state = db2.state = 'standby/keep'
    start_proxy
    sessions = [connect, connect('reads')].map(&:first)
    db3.state = 'unfit/stuck/last/keep'
    db1.state = db2.state = 'unknown'
    await { statistics.scan(/^watcher-\w+,watcher,.*,DOWN,/).size == 2 }
    expect(%w[writer reader].map { |port| get('verdicts.sock', "/#{port}/db3").split[1] }).to eq(%w[404 200])
    expect(sessions.map { |socket| socket.wait_readable(0) }).to all(be_nil)
    db2.state = 'claiming/open'
    expect(sessions.map { |socket| socket.wait_readable(30) }).to all(be_truthy)
  end

  it 'closes the sessions on a writer that Galera has dropped, without a successor' do
    start_proxy
    session, = connect
    db3.state = 'unfit/dropped/closed'
    expect(session.wait_readable(30)).to be_truthy
  end

  it 'falls back to the first member that is not known to be unfit' do
    db1.state = 'unfit/open'
    start_proxy
    connect
    silence_all
    db3.close_client_port
    await_route('db2', confirmed: 0)
    expect(connect.last).to eq('db2')
  end

  it 'falls back to the member that the last process has saved' do
    silence_all
    start_proxy(saved: "db2\n")
    expect(connect.last).to eq('db2')
  end

  it 'holds new connections during a handover, although a third watcher is silent' do
    db1.state = nil
    start_proxy
    connect
    db3.state = 'standby/open'
    await { db1.last_request.to_s.match?(/route=-?&/) }
    waiting = Thread.new { connect.last }
    db2.state = 'writer/open'
    expect(waiting.value).to eq('db2')
  end

  it 'closes the sessions from before two reloads when their member fails, and no others' do
    start_proxy
    writing, = connect
    reading = Array.new(4) { connect('reads') }.to_h.invert
    2.times { @proxy.reload }
    db1.state = 'unfit/closed'
    expect(reading['db1'].wait_readable(30)).to be_truthy
    expect(writing.wait_readable(0)).to be_nil
    db3.state = 'unfit/closed'
    db2.state = 'writer/open'
    expect(writing.wait_readable(30)).to be_truthy
    expect(reading['db2'].wait_readable(0)).to be_nil
  end

  it "takes the orchestrator's writer if it reaches no health port" do
    start_proxy(writer: db3, saved: "db2\n", health_port: 1)
    expect(connect.last).to eq('db3')
  end

  it 'reports how many more clients it can take' do
    start_proxy(max_connections: 5)
    sessions = Array.new(5) { connect }
    await { db1.last_request.to_s.include?('&free=0&read_free=5 ') }
    expect(sessions.map(&:last)).to all(eq('db3'))
  end

  it 'starts with an address that another host has' do
    start_proxy(bind: "192.0.2.10:#{db1.ports.first}")
    expect(connect('reads').last).to match(/db[12]/)
  end

  it 'has metrics, and logs a connection while it is open' do
    start_proxy(bind: "127.0.0.20:#{db1.ports.first}", metrics_bind: '/run/own/metrics', log_connections: true)
    log = Addrinfo.unix(@proxy.path('log'), :DGRAM).bind
    session = TCPSocket.new('127.0.0.20', db1.ports.first, '127.0.0.21')
    await { log.recv(1000).include?("client=127.0.0.21:#{session.addr[1]} port=writer member=db3 source=127.") }
    expect(get('metrics', '/metrics')).to include('haproxy_server_current_sessions{proxy="writer",server="db3"} 1')
  end
end
