# frozen_string_literal: true

require 'json'
require_relative '../machines/debian_packages'

# Services other than MariaDB restart in turns, as docs/rolling-restarts.md describes.

module Lab
  # What these have in common.
  class Scenario
    ETCD_CLIENT_STOP = '/run/etcd-client.stop'
    # Agents that start together reach the file at different times. This holds each of them until all are there.
    MEETING = <<~'PUPPET'
      exec { 'wait for the other agents':
        provider => shell,
        command  => "cd /mnt/backup && touch NAME.${trusted['hostname']} &&
                     until [ $(ls NAME.* | wc -l) = 3 ]; do sleep 0.05; done",
        require  => Package['etcd-server', 'etcd-client'],
        before   => File['/etc/default/etcd'],
      }
    PUPPET

    private

    def with_other_service
      manual_runs
      fresh_cluster
      yield
    ensure
      declare
      server.apply_own_catalog
      self.class.runs_with = { 'site' => 'of docs/rolling-restarts.md' } # other scenarios must not reuse these machines
    end

    # The page's site.pp. +together+: the agents change the file at the same moment.
    def declare_etcd(setting, turns: true, together: true, wait: nil)
      shown = Guide.new('docs/rolling-restarts.md', domain: Settings::DOMAIN).steps('Set it up').first.text
      site = shown.sub('/^etcd', '/^db')
      site = site.sub(/^  galera::rolling_service .*?^  \}\n/m, '') unless turns
      site = site.sub(/^ +health_command/) { |line| "wait => #{wait},\n#{line}" } if wait
      site = site.sub(/^  include.*\n/) { |line| line + MEETING.gsub('NAME', "met-#{rand(10**9)}") } if together
      declare('profile::etcd::snapshot_count' => setting,
              'profile::etcd::peers' => cluster.members.to_h { |machine| [machine.name, machine.address] })
      server.machine.write(server.environment.path('manifests/site.pp'), site)
    end

    # The settings and the service are in classes of their own, as in most modules.
    def declare_nginx(setting, attributes = '', title: 'nginx', more: '')
      server.machine.write(server.environment.path('manifests/site.pp'), <<~PUPPET)
        node 'puppet.lab.test' {
          include galera::orchestrator
          galera::rolling_group { 'web': }
        }
        node default {
          include web_settings, web_service
          Class['web_settings'] ~> Class['web_service']
          galera::rolling_service { '#{title}':
            group => 'web', health_timeout => 10, require => Class['web_service'], #{attributes}
          }
        }
        class web_settings {
          package { 'nginx': ensure => installed }
          -> file { '/etc/nginx/conf.d/site.conf': content => '#{setting}' }
          #{more}
        }
        class web_service {
          service { 'web server': ensure => running, name => 'nginx' }
        }
      PUPPET
    end

    def run_nodes(machines = cluster.members, *arguments)
      note "puppet agent -t #{arguments.join(' ')} on #{names(machines)}".squeeze(' ')
      keep(cluster.run(machines, *arguments))
    end

    # What a client on the Puppet Server's host has seen meanwhile
    def while_writing_to_etcd
      server.machine.write('/root/etcd_client.rb', File.read("#{Settings.project_dir}/lab/server/etcd_client.rb"))
      server.machine.run('rm', '-f', ETCD_CLIENT_STOP)
      addresses = cluster.members.map(&:address)
      client = Thread.new { server.machine.run('ruby', '/root/etcd_client.rb', ETCD_CLIENT_STOP, *addresses) }
      begin
        yield
      ensure
        server.machine.run('touch', ETCD_CLIENT_STOP)
      end
      JSON.parse(client.value).tap { |seen| note "the client: #{seen}" }
    end

    # Whether the last restarts of two members have overlapped. The machines have one clock.
    def etcd_was_away_together?
      times = cluster.members.map do |machine|
        %w[ActiveExit ActiveEnter].map do |name|
          Integer(machine.run('systemctl', 'show', '--value', '-p', "#{name}TimestampMonotonic", 'etcd'))
        end
      end
      times.sort.each_cons(2).any? { |(_, back), (gone, _)| gone < back }
    end

    def expect_quorum_kept(&)
      seen = while_writing_to_etcd(&)
      expect seen['failed'].zero? && seen['written'].positive?, "the client could not always write: #{seen}"
    end

    # The names of the machines whose unit has been started, or has tried to, during the block
    def restarted(unit)
      ids = -> { cluster.members.map { |machine| machine.run('systemctl', 'show', '-p', 'InvocationID', unit) } }
      before = ids.call
      yield
      cluster.members.zip(before, ids.call).reject { |_, old, new| old == new }.map { |machine, _| machine.name }
    end

    def expect_restarts(unit, wanted, &)
      found = restarted(unit, &)
      expect found == wanted, "#{unit} was restarted on #{found}, not on #{wanted}"
    end

    def expect_group_status(group, pattern)
      status = server.machine.try('puppet', 'galera', 'status', group).out
      note "the status:\n#{status}"
      expect status.match?(pattern), "the status does not match #{pattern.inspect}"
    end

    # Returns the machine that keeps the turn.
    def expect_bad_setting_stops_at_one_node
      declare_etcd('many')
      runs = nil
      broken = restarted('etcd') { expect_quorum_kept { runs = run_nodes } }
      expect broken.one? && runs.reject(&:ok?).map(&:name) == broken,
             "it has reached #{broken}, with #{runs.map(&:code)}"
      expect runs.all? { |run| run.seconds < 100 }, 'a run has waited for a turn that could not come'
      expect_group_status 'etcd', /degraded.*#{broken.first}\S+ keeps the turn.*waits to restart.*waits to restart/m
      Machine.new(broken.first)
    end

    def expect_second_turn_needs_operator(broken, others)
      with_orchestrator_stopped { |host| host.run('sh', '-c', "rm #{STORE} && rm -f #{STORE}-wal #{STORE}-shm") }
      expect_restarts('etcd', []) { expect_ok run_nodes(others) }
      expect_group_status 'etcd', /no node gets a turn/
      run_nodes([broken])
      server.machine.run('puppet', 'galera', 'resume', 'etcd', '--yes')
      expect_restarts('etcd', []) { expect_ok run_nodes(others) }
      expect_group_status 'etcd', /#{broken.name}\S+ keeps the turn/
    end
  end
end

Lab::Scenario.define 'rolling-etcd', 'etcd keeps its quorum through changes, a bad setting and a lost store' do
  with_other_service do
    all = cluster.members.map(&:name)
    cluster.members.each { |machine| Lab::DebianPackages.offer(machine, 'etcd', %w[etcd-server etcd-client]) }
    declare_etcd('1000')
    server.apply_own_catalog
    expect_ok run_nodes
    expect_group_status 'etcd', /^etcd: healthy, 3 nodes/

    note 'a change reaches all nodes at the same moment'
    declare_etcd('2000')
    expect_restarts('etcd', all) { expect_quorum_kept { expect_ok run_nodes } }
    expect !etcd_was_away_together?, 'two were away at the same time'

    note 'a bad setting, and then the store is lost'
    broken = expect_bad_setting_stops_at_one_node
    others = cluster.members.reject { |machine| machine.name == broken.name }
    declare_etcd('many', together: false)
    expect_second_turn_needs_operator(broken, others)
    declare_etcd('3000', together: false)
    expect_restarts('etcd', all) { expect_quorum_kept { expect_ok run_nodes([broken]) + run_nodes(others) } }

    note 'the orchestrator is down'
    declare_etcd('4000', together: false, wait: 10)
    with_orchestrator_stopped { expect_restarts('etcd', []) { expect_ok run_nodes } }
    declare_etcd('4000', together: false)
    expect_restarts('etcd', all) { expect_quorum_kept { expect_ok run_nodes } }
    runs = with_orchestrator_stopped { run_nodes }
    expect_nothing_to_change runs
    expect runs.all? { |run| run.seconds < 100 }, 'runs without a change have waited for the orchestrator'

    note 'the same change without the defines'
    declare_etcd('5000', turns: false)
    while_writing_to_etcd { expect_ok run_nodes }
    expect etcd_was_away_together?, 'no two were away at the same time, so this scenario proves nothing'
  end
end

Lab::Scenario.define 'rolling-defaults', 'nginx without a health command: tags, noop, a restart by hand, leaving' do
  with_other_service do
    first, second, third = cluster.members
    declare_nginx('# 1')
    server.apply_own_catalog
    expect_ok run_nodes

    declare_nginx('# 2')
    expect_restarts('nginx', []) do
      expect_ok run_nodes([first], '--noop') + run_nodes([first, second], '--tags', 'web_settings,web_service')
    end
    note "#{second.name} is restarted by hand"
    second.run('systemctl', 'restart', 'nginx')
    expect_restarts('nginx', [first.name, third.name]) { expect_ok run_nodes }

    note 'a failure makes Puppet skip the service and the define, which then gets another title'
    declare_nginx('# 2b', more: "exec { '/bin/false': }")
    expect_restarts('nginx', []) { run_nodes }
    expect_group_status 'web', /db1.* does not ask for a turn/
    declare_nginx('# 2b', title: 'web server')
    expect_restarts('nginx', cluster.members.map(&:name)) { expect_ok run_nodes }
    expect_group_status 'web', /^web: healthy, 3 nodes/

    note 'a node with a bad setting is gone for good'
    declare_nginx('no such directive;')
    expect !run_nodes([first]).first.ok?, 'the run with a failed restart has succeeded'
    declare_nginx('# 3')
    expect_restarts('nginx', []) { expect_ok run_nodes([second]) }
    server.machine.run('puppet', 'galera', 'exclude', 'web', first.name, '--yes')
    expect_restarts('nginx', [second.name]) { expect_ok run_nodes([second]) }

    declare_nginx('# 4', 'ensure => absent')
    expect_restarts('nginx', [first, second, third].map(&:name)) { expect_ok run_nodes }
    expect_group_status 'web', /^web: healthy, 0 nodes/
  end
end
