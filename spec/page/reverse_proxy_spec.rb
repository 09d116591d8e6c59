# frozen_string_literal: true

require 'etc'
require 'socket'
require_relative '../support/browser'
require_relative '../support/daemon'

# Debian's nginx on loopback, with nothing but `proxy_pass`. It then speaks HTTP/1.0 to the daemon, and replaces the
# header Server in the answers.
RSpec.describe 'the page behind nginx' do
  desk = <<~PLAN
    plan desk::counter inherits orchestrator[Desk::Member] {
      queue Integer seats { entries => *[1, 2, 3] }

      action admit {
        $request <- requests where $request['kind'] == 'add'
        $_seat <- seats
      }
    }
  PLAN
  files = { 'desk/plans/counter.plan' => desk,
            'desk/plans/member.plan' => "plan desk::member {\n  public String $cluster\n}\n" }

  # The path of the page, and the URI of its proxy_pass.
  locations = { '/' => '', '/galera/' => '/' }

  # The variable NGINX passes a socket that listens already, so no request comes too early.
  def start_nginx(listener, sites)
    directory = @daemon.directory
    temporary = %w[client_body proxy fastcgi uwsgi scgi].map { |kind| "#{kind}_temp_path #{directory}/nginx;" }
    config = @daemon.file('nginx.conf', <<~CONF)
      daemon off; user #{Etc.getpwuid.name}; pid #{directory}/nginx.pid;
      events {}
      http {
        access_log off; #{temporary.join(' ')}
        server { listen 127.0.0.1:#{listener.addr[1]}; #{sites.join(' ')} }
      }
    CONF
    spawn({ 'NGINX' => '3;' }, '/usr/sbin/nginx', '-c', config, '-e', "#{directory}/nginx.log", 3 => listener)
  end

  before :all do
    @status, listener = Array.new(2) { TCPServer.new('127.0.0.1', 0) }
    upstream = "127.0.0.1:#{@status.addr[1]}"
    @port = listener.addr[1]
    @daemon = Daemon.new(title: 'desk 1', plan: 'desk::counter', files: files, status: upstream)
    @daemon.start(sockets: [@status])
    sites = locations.map { |path, uri| "location #{path} { proxy_pass http://#{upstream}#{uri}; }" }
    @nginx = start_nginx(listener, sites)
    listener.close
    @browser = Browser.new.tap(&:look)
  end

  after :all do
    @browser&.quit
    Process.wait(@nginx) if @nginx && Process.kill('TERM', @nginx)
    @daemon&.stop
    @status&.close
  end

  attr_reader :browser

  def get(path, headers = {})
    Net::HTTP.start('127.0.0.1', @port, nil) { |http| http.get(path, headers) }
  end

  locations.each_key.with_index do |path, index|
    it "loads at #{path} and follows the cluster" do
      browser.driver.get("http://127.0.0.1:#{@port}#{path}")
      browser.see 'desk 1'
      browser.driver.find_element(css: '#net summary').send_keys(:enter)
      browser.see 'takes seats', '#net'
      @daemon.join("db#{index}", 'desk 1', 'desk::member')
      browser.see "db#{index}", '#members'
      browser.await('the timeline') { !browser.text('#events').empty? }
      expect(browser.text('#connection')).to eq('up to date')
      expect(browser.complaints).to be_empty
    end
  end

  it "is served under the proxy's own name" do
    expect(get('/', 'Host' => 'status.example.com').code).to eq('200')
  end

  it 'gets the version by which it notices an upgrade' do
    version = IO.popen([Daemon::PROGRAM, '--version'], &:read).split.last
    expect(get('/plan/v1/overview')['Plan-Version']).to eq(version)
  end
end
