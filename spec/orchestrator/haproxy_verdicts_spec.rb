# frozen_string_literal: true

require 'spec_helper'
require 'io/wait'
require 'puppet_pal'
require_relative '../support/fake_proxied_member'
require_relative '../../lib/puppet_x/galera/resources/haproxy_config'

# A real HAProxy with the module's configuration. The lab's scenarios have real members.
RSpec.describe 'The configuration of galera::haproxy' do
  let(:directory) { Dir.mktmpdir }
  let(:db1) { FakeProxiedMember.new(1, [0, 0]) }
  let(:db2) { FakeProxiedMember.new(2, db1.ports) }
  let(:db3) { FakeProxiedMember.new(3, db1.ports) }
  let(:members) { [db1, db2, db3] }

  def template
    values = "service => 'own', proxy => 'proxy1', bind => '/run/own/writes', read_bind => '/run/own/reads', " \
             "health_port => #{db1.ports.last}, connect_wait => 45, max_connections => 100, workaround => ''"
    Puppet::Pal.in_tmp_environment('proxy', modulepath: [], facts: {}) do |pal|
      pal.with_catalog_compiler do |compiler|
        compiler.evaluate_string("epp('#{__dir__}/../../templates/haproxy.cfg.epp', { #{values} })")
      end
    end
  end

  # Without an orchestrator, the members are those of the present file.
  def start_proxy(saved: '')
    allow(PuppetX::Plan::Operator).to receive(:at).and_raise(Puppet::Error, 'no orchestrator')
    File.write(path = "#{directory}/cfg", members.map { |one| "  server #{one.name} #{one.address}:1\n" }.join)
    text = PuppetX::Galera::HaproxyConfig.new('path' => path, 'member_port' => db1.ports.first).fill(template)
    File.write(path, text.gsub(%r{/(run|var/lib)/own}, directory).gsub(/(user|group) haproxy/, ''))
    File.write("#{directory}/writer", saved)
    @pid = spawn('/usr/sbin/haproxy', '-db', '-q', '-f', path)
    await { File.socket?("#{directory}/verdicts.sock") && db3.last_request }
  end

  def await
    Timeout.timeout(30) { sleep 0.05 until yield }
  end

  def await_route(name, confirmed: 1)
    await { db1.last_request.to_s.include?("route=#{name}&confirmed=#{confirmed}") }
  end

  # [the connection, its member]
  def connect(port = 'writes')
    UNIXSocket.new("#{directory}/#{port}").then { |socket| [socket, Timeout.timeout(30) { socket.gets.chomp }] }
  end

  def reader_verdicts
    members.map do |member|
      UNIXSocket.open("#{directory}/verdicts.sock") do |socket|
        (socket << "GET /reader/#{member.name} HTTP/1.0\r\n\r\n").gets.split[1]
      end
    end
  end

  def silence_all(state = nil)
    members.each { |member| member.state = state }
  end

  before { db3.state = 'writer/open' }

  after do
    Process.kill('KILL', @pid) && Process.wait(@pid) if @pid
    members.each(&:stop)
    FileUtils.remove_entry(directory)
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

  it 'understands the watchers of 0.4.0' do
    silence_all('Galera cluster node is not the writer.')
    db3.state = 'Galera cluster node is the writer.'
    start_proxy
    session, = connect
    db2.state = db3.state
    db3.state = 'Galera cluster node is handing over.'
    await { connect.last == 'db2' }
    expect(session.wait_readable(0)).to be_nil
  end
end
