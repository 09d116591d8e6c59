# frozen_string_literal: true

require 'fileutils'
require 'forwardable'
require 'open3'
require 'securerandom'
require 'timeout'
require_relative 'fake_systemd'
require_relative 'fake_watch_route'

# A real Galera server with a real watcher, under tools/with-mariadb. Its systemd and its orchestrator are fakes.
class WatchedServer
  extend Forwardable

  GROUPS = '/srv/groups'
  OWN_FOLDERS = 'mount --bind "$0/member" /var/lib/galera-member && mount --bind "$0/tmp" /var/tmp && ' \
                'mount --bind "$0/run" /run/galera-watch && exec "$@"'

  attr_reader :name, :address, :health_port, :pid, :watcher
  attr_writer :program

  def_delegators :@route, :report, :verdicts=

  def initialize(number, watcher: 'build/release/bin/galera-watch')
    @program = watcher
    @name = "db#{number}.example.com"
    @address = "127.0.1.#{number}"
    @health_port = 9200
    @unit = "galera-reports-#{SecureRandom.hex(4)}.service"
    FileUtils.mkdir_p([*%w[disk logs member/status tmp cards].map { |one| path(one) }, "#{GROUPS}/#{@unit}"])
    FileUtils.touch(path('member/released'))
    system("cp --sparse=always /opt/rspec/blank.img #{path('image')} && mount #{path('image')} #{path('disk')} && " \
           "mount -t tmpfs -o size=64m tmpfs #{path('logs')} && install -d -o mysql #{path('disk/data')}",
           exception: true)
    @systemd = FakeSystemd.new(path('bus'), @unit)
    @route = FakeWatchRoute.new(path('ssl'))
    watch
  end

  def path(file)
    "/srv/#{name}/#{file}"
  end

  # As in a ServerCommand
  def main_pid
    @pid.to_i
  end

  def socket
    "/tmp/#{name}.sock"
  end

  def options
    %W[--user=mysql --datadir=#{path('disk/data')} --socket=#{socket} --bind-address=#{address}
       --innodb-log-file-size=16M --binlog-format=ROW --innodb-autoinc-lock-mode=2 --log-bin=#{path('logs/bin')}
       --sync-binlog=1 --max-connect-errors=4294967295 --wsrep-on=ON --wsrep-node-name=#{name}
       --wsrep-provider=/usr/lib/galera/libgalera_smm.so --wsrep-cluster-address=gcomm://127.0.1.1,127.0.1.2
       --wsrep-node-address=#{address}
       --wsrep-provider-options=gcache.size=16M;gmcast.listen_addr=tcp://#{address}:4567]
  end

  def launch(*more)
    @pid = spawn('sh', '-c', 'echo 0 > "$0" && exec "$@"', "#{GROUPS}/#{@unit}/cgroup.procs",
                 'mariadbd', '--no-defaults', *options, *more, %i[out err] => [path('server.log'), 'a'])
    enter('activating', 'starting')
  end

  def start(*more)
    launch(*more)
    await_start
  end

  def await_start
    await { |now| now['local_state'] == 'Synced' }
    enter('active', 'running')
  end

  # What the unit runs before a start. Its requests must come from the member's address, as they do outside of loopback.
  def check_before_start
    File.write(path('.my.cnf'), "[mysqld]\n#{options.grep(/wsrep-.*address/).map { |one| one[2..] }.join("\n")}\n")
    route = %w[local 127.0.1.0/24 dev lo table local]
    system('ip', 'route', 'add', *route, 'src', address, exception: true)
    check = spawn({ 'HOME' => path('') }, 'unshare', '--mount', 'sh', '-c', OWN_FOLDERS, path(''), @program,
                  '--await-peer', '--cards', path('cards'))
    enter('activating', 'starting')
    yield
    Timeout.timeout(60) { Process.wait(check) }
    system('ip', 'route', 'del', *route, exception: true)
  end

  def frozen
    File.write("#{GROUPS}/#{@unit}/cgroup.freeze", '1')
    yield
  ensure
    File.write("#{GROUPS}/#{@unit}/cgroup.freeze", '0')
  end

  # Without a signal, it waits for the server to end by itself.
  def stop(signal = nil)
    Process.kill(signal, @pid) if signal
    _, status = Timeout.timeout(180) { Process.wait2(@pid) }
    @pid = nil
    status.success? ? enter('inactive', 'stopped') : enter('failed', 'failed')
    kill_group
    FileUtils.rm_f(Dir.glob(path('disk/data/*.pid'))) # nobody reaps the killed scripts of a transfer here
  end

  def sql(text, *login)
    output, status = Open3.capture2e(*client, *login, '-e', text)
    status.success? ? output : raise("#{name}: #{text}: #{output}")
  end

  # It stays open until the returned IO is closed.
  def session(text, *login)
    IO.popen([*client, *login, '--unbuffered', '--force', { err: [path('clients.log'), 'a'] }], 'r+')
      .tap { |io| io.puts("#{text};") }
  end

  # Returns the first report whose fields the block accepts.
  def await
    now = nil
    Timeout.timeout(200) { sleep 0.1 until yield fields_of(now = report) }
    now
  rescue Timeout::Error
    raise "#{name} reports #{now}\n#{`tail -n 15 #{path('*.log')}`}"
  end

  def watch(at = address)
    unwatch
    FileUtils.rm_rf(path('run'))
    start_watcher(at)
  end

  # As systemd does after a crash: the next watcher finds the files in /run.
  def kill_and_restart_watcher
    Process.kill('KILL', @watcher)
    # An endless wait would keep the disk frozen, and block every `sync` on this host.
    raise 'the killed watcher does not end; a thread may wait for the disk' unless Process.detach(@watcher).join(10)

    start_watcher(address)
  end

  def start_watcher(at)
    FileUtils.mkdir_p(path('run'))
    File.write(path('cards/member.json'), JSON.generate(card))
    @watcher = spawn({ 'DBUS_SYSTEM_BUS_ADDRESS' => "unix:path=#{path('bus')}" }, 'unshare', '--mount', 'sh', '-c',
                     OWN_FOLDERS, path(''), @program, '--cards', path('cards'),
                     '--health-address', at, '--health-port', health_port.to_s,
                     %i[out err] => [path('watcher.log'), 'a'])
  end

  def unwatch
    Process.kill('TERM', @watcher) && Process.wait(@watcher) if @watcher
    @watcher = nil
  end

  def remove
    unwatch
    kill_group
    Dir.rmdir("#{GROUPS}/#{@unit}")
  end

  def enter(state, reported)
    @systemd.change(state, @pid.to_i)
    await { |now| now['server'] == reported } if @watcher
  end

  private

  def fields_of(report)
    { 'codes' => [] }.merge(report['work'].fetch('server', {}), *report.values_at('work', 'gauges', 'details', 'seen'))
  end

  def card
    { process: { certname: name, resource: 'Galera::Host[member]' }, cluster: 'cluster_1', service: @unit,
      orchestrator: @route.url, tls: @route.tls,
      agent: { command: ['/bin/true'], run_lock: path('run.lock'), disabled_lock: path('disabled.lock'),
               interval: 1800 } }
  end

  def client
    ['mariadb', '--no-defaults', '--skip-ssl', '-BN', "--socket=#{socket}"]
  end

  def kill_group
    File.write("#{GROUPS}/#{@unit}/cgroup.kill", '1')
    Timeout.timeout(60) { sleep 0.1 until File.read("#{GROUPS}/#{@unit}/cgroup.events").include?('populated 0') }
  end
end
