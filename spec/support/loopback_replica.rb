# frozen_string_literal: true

require_relative 'archived_cluster'
require 'puppet_x/galera/cli/replica_commands'
require 'puppet_x/galera/replica/service'

# A real replica beside an ArchivedCluster, on a disk that can lose power. A fake systemctl starts its server.
class LoopbackReplica
  REPLICA = PuppetX::Galera::Replica
  DISK = '/srv/replica'
  SOCKET = '/run/mysqld/replica.sock'
  EXT4_IOC_SHUTDOWN = 0x8004587d
  NO_LOG_FLUSH = 2
  ENVIRONMENT_FILE = File.read('templates/mariadb-replica.conf.epp')[/^EnvironmentFile=-(.*)/, 1]
  FAKE_SYSTEMCTL = <<~SH
    #!/bin/sh
    server='/usr/sbin/mariadbd --defaults-file=/etc/replica.cnf'
    runs() { grep -qs replica.cnf "/proc/$(cat /run/replica.pid 2>/dev/null)/cmdline"; }
    words=$*
    case ${words%.service} in
      show*replica) echo "ExecStart={ argv[]=$server ; ignore_errors=no }" ;;
      'stop replica') ! runs || kill "$(cat /run/replica.pid)"; flock /run/replica.lock true ;;
      'kill replica') ! runs || kill -9 "$(cat /run/replica.pid)"; flock /run/replica.lock true ;;
      'enable replica') ;;
      'is-failed replica') test -e /run/replica.failed ;;
      'restart replica') $0 stop replica; $0 start replica ;;
      'start replica')
        if runs || [ -e #{REPLICA::Host::BARRIER} ]; then exit; fi
        exec 9>/run/replica.lock && flock 9
        setsid env $(cat #{ENVIRONMENT_FILE} 2>/dev/null) $server >>/tmp/replica.log 2>&1 </dev/null &
        echo $! >/run/replica.pid
        rm -f /run/replica.failed
        trap '[ $? = 0 ] || touch /run/replica.failed' EXIT
        until mariadb-admin --no-defaults --skip-ssl --socket=#{SOCKET} ping >/dev/null 2>&1; do kill -0 $! && sleep 0.2 || exit 1; done ;;
      show*mariadb) exec /usr/sbin/systemctl "$@" ;;
      *) exit 1 ;;
    esac
  SH
  OPTIONS = <<~CNF
    !include /etc/mysql/mariadb.conf.d/50-server.cnf
    [mariadbd]
    user = mysql
    datadir = #{DISK}/data
    socket = #{SOCKET}
    pid_file = /run/mysqld/replica.pid
    port = 3308
    innodb_buffer_pool_size = 128M
    innodb_log_file_size = 32M
    !includedir #{DISK}/options
  CNF

  attr_reader :host

  def initialize(**settings)
    File.write('/usr/local/bin/systemctl', FAKE_SYSTEMCTL, perm: 0o755)
    File.write('/etc/replica.cnf', OPTIONS)
    run("mkdir -p #{DISK}; cp --sparse=always /opt/rspec/blank.img #{DISK}.img")
    mount
    run("mkdir #{DISK}/options #{DISK}/state; ln -sfn #{DISK}/state #{REPLICA::Host::DIRECTORY}; sync -f #{DISK}")
    declare(**settings)
  end

  # As after an agent run, which restarts the service
  def declare(key: 'sixteen letters!', storage: { repository: '/srv/backups' }, **settings)
    own = { delay: 0, max_lag: 300, skip_local_ddl: false, health_port: 9201, health_address: '127.0.0.1', options: {},
            option_directory: "#{DISK}/options", **settings }
    FileUtils.mkdir_p(ArchivedCluster::BACKUP::Config::DIRECTORY)
    File.write(ArchivedCluster::BACKUP::Config.path(REPLICA::Host::CONFIG),
               JSON.generate({ name: REPLICA::Host::CONFIG, cluster: 'c1', member: 'db4', service: 'replica',
                               key: key, replica: own, **storage }))
    @host = REPLICA::Host.load
  end

  # With the files that a released version has left in +folder+
  def start_from(folder)
    run(<<~SH)
      install -d -o mysql -g mysql #{File.dirname(SOCKET)}
      cd '#{folder}'
      tar --zstd -xf data.tar.zst -C #{DISK}
      chown -R mysql:mysql #{DISK}/data
      cp -r options #{DISK}
      cp -r galera-replica/. #{DISK}/state
      cp _replica.json #{ArchivedCluster::BACKUP::Config.path(REPLICA::Host::CONFIG)}
      systemctl start replica
    SH
    @host = REPLICA::Host.load
  end

  # Does what the service would, until nothing is left. Returns the codes of its problems.
  def follow
    rounds = REPLICA::Rounds.new(host)
    nil while rounds.call.zero?
    problems.keys
  end

  # Their texts by code
  def problems
    status = REPLICA::Lock.hold('service') { command('status') }
    status['problems'].to_h { |one| one.values_at('code', 'text') }
  end

  def command(verb, **options)
    commands = PuppetX::Galera::Cli::ReplicaCommands.new(options)
    verb == 'promote' ? commands.promote : commands.replica(verb)
  end

  # Yields the process ID of the real service.
  def with_service
    environment = File.read('templates/galera-replica.service.epp').scan(/^Environment=(\w+)=(.*)/).to_h
    pid = spawn(environment, RbConfig.ruby, 'lib/puppet_x/galera/background/main.rb', 'replica', pgroup: true)
    yield pid
  ensure
    Process.kill('KILL', -pid)
    Process.wait(pid)
  end

  def sql(statements, user: 'root')
    Open3.capture2e('mariadb', '--no-defaults', '--skip-ssl', '-BN', '-S', SOCKET, '-u', user, stdin_data: statements)
         .first.chomp
  end

  def session(&block)
    login = PuppetX::Galera::Client.new(SOCKET).admitted
    PuppetX::Galera::Session.new(nil, socket: SOCKET, login: login, raw: false).until_closed(&block)
  end

  # Drops all that was not synced.
  def cut
    File.open(DISK) { |disk| disk.ioctl(EXT4_IOC_SHUTDOWN, [NO_LOG_FLUSH].pack('L')) }
    run('systemctl kill replica')
  end

  # A copy of the image, because dying processes may still hold the old one.
  def boot
    unmount
    run("cp --sparse=always #{DISK}.img #{DISK}.new; rm #{DISK}.img; mv #{DISK}.new #{DISK}.img")
    mount
    system('systemctl', 'start', 'replica')
  end

  def remove
    cut
    unmount
    File.unlink("#{DISK}.img")
  end

  private

  def mount
    run("mount -o loop,barrier=0,commit=600,noinit_itable #{DISK}.img #{DISK}")
  end

  def unmount
    run("umount --lazy #{DISK}; rm -rf #{REPLICA::Host::RUN_DIRECTORY} #{SOCKET}")
  end

  def run(script)
    system('sh', '-ec', script, exception: true)
  end
end
