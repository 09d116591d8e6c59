# frozen_string_literal: true

require 'fileutils'
require 'json'
require_relative '../reports/fake_systemd'
require_relative '../support/certificates'
require_relative 'long_wire'
require_relative 'waiting'

module Failover
  # A network namespace with one unit and its real watcher. Its systemd is a fake, and it has no orchestrator.
  class Machine
    include Waiting

    WATCHER = '/usr/local/sbin/galera-watch'
    SSL = '/srv/ssl'
    TLS = { certificate: "#{SSL}/certs/db.pem", private_key: "#{SSL}/private_keys/db.pem",
            ca: "#{SSL}/certs/ca.pem" }.freeze
    UNIT = 'galera-failover.service'
    OWN_FOLDERS = 'mount -t tmpfs tmpfs /run/galera-watch && exec "$@"'

    attr_reader :name, :address, :pid, :watcher_pid

    # +options+: of the Galera library. +delay+: the seconds that its packets take
    def initialize(number, options, delay)
      @name = "db#{number}"
      @address = "10.77.0.#{number}"
      @options = options
      FileUtils.mkdir_p(path('cards'))
      File.write(path('cards/member.json'), JSON.generate(card))
      FileUtils.touch([path('server.log'), path('watcher.log')])
      @systemd = FakeSystemd.new(path('bus'), UNIT)
      @wire = delay && LongWire.new(name, 'eth0', seconds: delay)
      shell("ip link add #{name} type veth peer name eth0") unless @wire
      shell("ip netns add #{name} && ip link set eth0 netns #{name} && ip link set #{name} master members up")
      run('sh', '-c', "ip link set lo up && ip link set eth0 up && ip address add #{address}/24 dev eth0")
    end

    def path(file)
      "/srv/machines/#{name}/#{file}"
    end

    def run(*command)
      system(*inside, *command, exception: true)
    end

    def log(program = 'server')
      File.binread(path("#{program}.log"))
    end

    def alive?
      @waiter&.alive?
    end

    def signal(name)
      Process.kill(name, pid)
    end

    def frozen(*pids)
      Process.kill(:STOP, pid, *pids)
      yield
    ensure
      Process.kill(:CONT, pid, *pids)
    end

    def stop(name = :KILL)
      signal(name) if alive?
      await_end
    rescue Errno::ESRCH
      await_end
    end

    def await_end
      @waiter&.join
    end

    def watch
      return if @watcher_pid

      @watcher_pid = spawn({ 'DBUS_SYSTEM_BUS_ADDRESS' => "unix:path=#{path('bus')}" }, *inside, 'unshare', '--mount',
                           'sh', '-c', OWN_FOLDERS, 'sh', WATCHER, '--cards', path('cards'), '--health-port', '9200',
                           %i[out err] => [path('watcher.log'), 'a'])
    end

    def unwatch(name = :TERM)
      Process.kill(name, @watcher_pid) && Process.wait(@watcher_pid) if @watcher_pid
      @watcher_pid = nil
    end

    # Applies a verdict of nftables to what comes from these machines.
    def filter(others, verdict)
      rules = others.map { |other| "add rule t c ip saddr #{other.address} #{verdict}" }
      run('nft', ['add table t', 'add chain t c { type filter hook input priority 0; }', *rules].join('; '))
    end

    def unfilter
      run('nft', 'flush ruleset')
    end

    def remove
      unwatch(:KILL)
      stop
      @wire ? @wire.remove : shell("ip link delete #{name}")
      shell("ip netns delete #{name}")
    end

    private

    def shell(command)
      system(command, exception: true)
    end

    def inside
      ['nsenter', "--net=/run/netns/#{name}"]
    end

    def provider_options
      ["socket.ssl_key=#{TLS[:private_key]};socket.ssl_cert=#{TLS[:certificate]};socket.ssl_ca=#{TLS[:ca]}", *@options]
    end

    # As systemd does, it ends what the main process leaves behind.
    def launch(environment, *command)
      @pid = spawn(environment, *inside, *command, %i[out err] => [path('server.log'), 'a'], pgroup: true,
                                                   rlimit_core: Process::RLIM_INFINITY)
      @systemd.change('active', pid)
      @waiter = Thread.new(pid) do |main|
        Process.wait(main)
        @systemd.change('failed', 0)
        Process.kill(:KILL, -main)
      rescue Errno::ESRCH
        nil # nothing was left
      end
    end

    def card
      { process: { certname: name, resource: 'Galera::Host[member]' }, cluster: 'cluster_1', service: UNIT,
        orchestrator: 'https://localhost:1', tls: TLS,
        agent: { command: ['/bin/true'], run_lock: path('run.lock'), disabled_lock: path('disabled.lock'),
                 interval: 1800 } }
    end
  end

  # A machine with garbd.
  class Arbitrator < Machine
    def start(cluster_address)
      launch({}, 'garbd', '--group', 'my_wsrep_cluster', '--address', cluster_address, '--name', name,
             '--options', [*provider_options, 'socket.ssl=yes', "base_dir=#{path('')}"].join(';'))
    end

    def synced?(_size)
      alive?
    end
  end
end
