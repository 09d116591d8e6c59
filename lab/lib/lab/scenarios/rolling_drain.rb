# frozen_string_literal: true

# Web servers behind HAProxy restart in turns, with the commands of docs/rolling-restarts.md.

module Lab
  # HAProxy and the client run on the Puppet Server's host.
  class Scenario
    HTTP_CLIENT_STOP = '/run/http-client.stop'

    private

    # Without retries, a request fails if it goes to a server that is down.
    def start_web_proxy
      host = server.machine
      DebianPackages.offer(host, 'web-proxy', %w[haproxy])
      host.run('apt-get', '-qq', 'install', 'haproxy')
      host.write('/etc/haproxy/haproxy.cfg', <<~CONFIG)
        global
          stats socket ipv4@#{host.address}:9999 level admin
        listen web
          mode http
          bind 127.0.0.1:8080
          retries 0
          timeout connect 5s
          timeout client 30s
          timeout server 30s
          #{cluster.members.map { |one| "server #{one.name} #{one.address}:80 check" }.join("\n  ")}
      CONFIG
      host.run('systemctl', 'restart', 'haproxy')
    end

    def declare_web(setting, turns: true)
      shown = Guide.new('docs/rolling-restarts.md', domain: Settings::DOMAIN).steps('Drain a node first').first.text
      server.machine.write(server.environment.path('manifests/site.pp'), <<~PUPPET)
        node 'puppet.lab.test' {
          include galera::orchestrator
          galera::rolling_group { 'web': }
        }
        node default {
          package { ['nginx', 'curl', 'socat', 'needrestart']: ensure => installed }
          -> file { '/etc/nginx/conf.d/site.conf': content => '#{setting}' }
          ~> service { 'nginx': ensure => running }
          #{shown.sub('proxy.lab.test', server.machine.address) if turns}
        }
      PUPPET
    end

    # How often the client has got each answer meanwhile
    def while_requesting
      server.machine.write('/root/http_client.rb', File.read("#{Settings.project_dir}/lab/server/http_client.rb"))
      server.machine.run('rm', '-f', HTTP_CLIENT_STOP)
      client = Thread.new { server.machine.run('ruby', '/root/http_client.rb', HTTP_CLIENT_STOP, 'http://127.0.0.1:8080') }
      begin
        yield
      ensure
        server.machine.run('touch', HTTP_CLIENT_STOP)
      end
      JSON.parse(client.value).tap { |answers| note "the client: #{answers}" }
    end

    def expect_all_requests_served(&)
      answers = while_requesting(&)
      expect answers.keys == ['200'], "requests have failed: #{answers}"
    end
  end
end

Lab::Scenario.define 'rolling-drain', 'behind HAProxy, changes and upgrades of three web servers fail no request' do
  with_other_service do
    all = cluster.members.map(&:name)
    cluster.members.each { |machine| Lab::DebianPackages.offer(machine, 'nginx', %w[nginx curl socat needrestart]) }
    declare_web('# 1')
    server.apply_own_catalog
    expect_ok run_nodes
    start_web_proxy

    declare_web('# 2')
    expect_restarts('nginx', all) { expect_all_requests_served { expect_ok run_nodes } }

    note 'the package is upgraded on all at the same moment'
    expect_all_requests_served do
      expect_restarts('nginx', []) do
        upgrade_packages(cluster.members, %w[nginx nginx-common])
        asked = cluster.members.first.run('sh', '-c', 'needrestart -r a -l 2>&1')
        expect asked.include?('nginx.service restarts in its turn'), "needrestart has not asked: #{asked}"
      end
      expect_restarts('nginx', all) { expect_ok run_nodes }
      expect_restarts('nginx', []) { expect_ok run_nodes }
    end

    note 'before_restart refuses a setting'
    declare_web('no such directive;')
    expect_all_requests_served do
      expect_restarts('nginx', []) { expect run_nodes.reject(&:ok?).one?, 'the roll has not stopped at one node' }
      declare_web('# 3')
      expect_restarts('nginx', all) { 2.times { expect_ok run_nodes } }
    end

    note 'the same change without the defines'
    declare_web('# 4', turns: false)
    answers = while_requesting { expect_ok run_nodes }
    expect answers.keys != ['200'], 'no request has failed, so this scenario proves nothing'
    expect_restarts('nginx', all) { upgrade_packages(cluster.members, %w[nginx nginx-common]) }
  ensure
    server.machine.try('apt-get', '-qq', 'purge', 'haproxy')
  end
end
