# frozen_string_literal: true

require 'socket'
require_relative '../support/daemon'

# Requests as a browser sends them for a page of another site, to the real daemon on loopback.
RSpec.describe 'the orchestrator and pages of other sites' do
  plan = <<~PLAN
    plan desk::counter inherits orchestrator[Desk::Member] {
      public input Integer numbers { operator => true }
      Integer $sum = 0

      action add {
        $number <- numbers
        $sum = $sum + $number
        "${sum}" -> drain
      }
    }
  PLAN

  before :all do
    @status = TCPServer.open('127.0.0.1', 0) { |socket| socket.addr[1] }
    files = { 'desk/plans/counter.plan' => plan,
              'desk/plans/member.plan' => "plan desk::member {\n  public String $cluster\n}\n" }
    @daemon = Daemon.new(title: 'desk', plan: 'desk::counter', files: files, status: "127.0.0.1:#{@status}").start
  end

  after(:all) { @daemon.stop }

  def add(number, headers = {})
    @daemon.call('POST', '/plan/v1/clusters/desk/inputs/numbers', @daemon.own, JSON.generate(value: number), headers)
  end

  def sum
    Integer(JSON.parse(add(0).body).fetch('answers').first)
  end

  # The status of an operator's input, and by how much it changed the sum.
  def post(headers)
    before = sum
    [add(1, headers).code.to_i, sum - before]
  end

  def get(host)
    Net::HTTP.start('127.0.0.1', @status, nil) { |http| http.get('/plan/v1/clusters', 'Host' => host) }.code.to_i
  end

  ['https://other.example', 'null', '', 'https://localhost:1', 'https://localhost.other.example'].each do |origin|
    it "refuses a POST with the Origin '#{origin}'" do
      types = %w[text/plain application/json application/x-www-form-urlencoded]
      expect(types.map { |type| post('Origin' => origin, 'Content-Type' => type) }).to all(eq([403, 0]))
    end
  end

  ['text/plain', 'text/plain; application/json', 'multipart/form-data; boundary=x', 'application/jsonp'].each do |type|
    it "refuses a POST of #{type}" do
      expect(post('Content-Type' => type)).to eq([415, 0])
    end
  end

  it 'accepts the POSTs of scripts, and those of its own origin' do
    all = [{}, { 'Content-Type' => 'Application/JSON; charset=utf-8' },
           { 'Content-Type' => 'application/x-www-form-urlencoded' },
           { 'Origin' => "https://localhost:#{@daemon.port}" }]
    expect(all.map { |headers| post(headers) }).to all(eq([200, 1]))
  end

  it 'refuses a foreign Host on loopback' do
    hosts = %w[other.example other.example:8147 127.0.0.1.other.example localhost.other.example otherlocalhost]
    expect(hosts.map { |host| get(host) }).to all(eq(403))
  end

  it 'serves localhost and IP addresses there, with the port of any tunnel' do
    hosts = %w[127.0.0.1:8147 localhost LOCALHOST.:9000 [::1]:8147 [::1] 192.0.2.1:18147 galera.localhost]
    expect(hosts.map { |host| get(host) }).to all(eq(200))
  end

  it 'serves any Host over TLS' do
    expect(post('Host' => 'alias.example')).to eq([200, 1])
  end
end
