# frozen_string_literal: true

require_relative 'fake_systemd'
require_relative 'fake_watch_route'
require_relative 'rig'

module Rig
  # A Member with a real watcher, and with its data on a disk of its own. Its orchestrator is a fake.
  class WatchedMember < Member
    # What a watcher calls the states of the unit
    REPORTED = { 'activating' => 'starting', 'active' => 'running', 'inactive' => 'stopped',
                 'failed' => 'failed' }.freeze

    # +watcher+: its process ID, while it runs
    attr_reader :watcher
    attr_writer :program

    def_delegators :@route, :report, :verdicts=, :confirms_samples=

    def initialize(*, **)
      super
      mount_disks
      create_folders
      FileUtils.mkdir_p(path('cards'))
      FileUtils.touch([path('member/released'), path('watcher.log')])
      # There galera-unit finds the port at which it asks the other members' watchers for a donor.
      File.write('/etc/systemd/system/galera-watch.service', "ExecStart=galera-watch --health-port #{health_port}\n")
      @systemd = FakeSystemd.new(path('bus'), @unit.name)
      @route = FakeWatchRoute.new(path('ssl'))
    end

    def health_port
      9200
    end

    # Returns the first report whose fields the block accepts.
    def await
      now = nil
      Waiting.within(200) { yield fields_of(now = report) } or
        raise "#{name} reports #{now}\n#{`tail -n 15 #{path('*.log')}`}"
      now
    end

    # With a watcher that has forgotten what the last one has seen
    def watch(at = address)
      unwatch
      FileUtils.rm_rf(Dir[path('run/*')])
      start_watcher(at)
    end

    def unwatch(signal = 'TERM')
      Process.kill(signal, @watcher) && Process.wait(@watcher) if @watcher
      @watcher = nil
    end

    # As systemd does after a crash: the next watcher finds the files in /run.
    def kill_and_restart_watcher
      Process.kill('KILL', @watcher)
      # An endless wait would keep the disk frozen, and block every `sync` on this host.
      raise 'the killed watcher does not end; a thread may wait for the disk' unless Process.detach(@watcher).join(10)

      start_watcher(address)
    end

    # What the unit runs before a start. Its requests must come from the member's address, as they do outside of
    # loopback.
    def check_before_start
      route = %w[local 127.0.1.0/24 dev lo table local]
      system('ip', 'route', 'add', *route, 'src', address, exception: true)
      check = spawn(*inside, program, '--await-peer', '--cards', path('cards'))
      entered('activating')
      yield
      Timeout.timeout(60) { Process.wait(check) }
      system('ip', 'route', 'del', *route, exception: true)
    end

    def remove
      unwatch('KILL')
      super
    end

    private

    def mount_disks
      mount_disk('disk')
    end

    def program
      @program || release.program('galera-watch')
    end

    # A watcher must see each state, or it would not count a short start.
    def entered(state)
      @systemd.change(state, main_pid)
      await_report(REPORTED.fetch(state))
    end

    def await_report(server)
      await { |now| !@watcher || now['server'] == server }
    end

    def start_watcher(at)
      File.write(path('cards/member.json'), JSON.generate(card))
      @watcher = spawn({ 'DBUS_SYSTEM_BUS_ADDRESS' => "unix:path=#{path('bus')}" }, *inside, program,
                       '--cards', path('cards'), '--health-address', at, '--health-port', health_port.to_s,
                       %i[out err] => [path('watcher.log'), 'a'])
    end

    def fields_of(report)
      { 'codes' => [] }.merge(report['work'].fetch('server', {}),
                              *report.values_at('work', 'gauges', 'details', 'seen'))
    end

    def card
      { process: { certname: name, resource: 'Galera::Host[member]' }, cluster: CLUSTER, service: @unit.name,
        orchestrator: @route.url, tls: @route.tls,
        agent: { command: ['/bin/true'], run_lock: path('run.lock'), disabled_lock: path('disabled.lock'),
                 interval: 1800 } }
    end
  end
end
