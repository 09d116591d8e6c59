# frozen_string_literal: true

require_relative 'fake_unit'
require_relative 'release'

module Rig
  # A machine with a real server. Its commands see its own folders at the usual paths, in a mount namespace.
  class Member
    extend Forwardable

    # By their names in #path
    FOLDERS = { 'disk/data' => '/var/lib/mysql', 'mysqld' => '/run/mysqld', 'member' => '/var/lib/galera-member',
                'member-run' => '/run/galera-member', 'run' => '/run/galera-watch', 'tmp' => '/var/tmp' }.freeze
    OPTION_FILE = "#{OPTIONS}/80-galera.cnf"

    # +cluster+: all members, with this one
    attr_reader :number, :cluster
    # These take effect at the next start. +settings+: lines after those of the release's option file. +provider+:
    # options of the Galera library. +local_writes+: as in a cluster that already had rows in MyISAM tables.
    attr_accessor :release, :settings, :provider, :local_writes, :datadir, :environment

    def initialize(number, cluster, settings: [], provider: [], release: CURRENT, local_writes: false, home: false) # rubocop:disable Metrics/ParameterLists
      @number = number
      @cluster = cluster
      @settings = settings
      @provider = provider
      @release = release
      @local_writes = local_writes
      @home = home
      @datadir = home ? FOLDERS['disk/data'] : path('disk/data')
      @environment = {}
      create_folders
      @unit = FakeUnit.new(self) { |state| entered(state) }
    end

    def name
      "db#{number}.example.com"
    end

    def address
      "127.0.1.#{number}"
    end

    def arbitrator?
      false
    end

    def path(file)
      "/srv/#{name}/#{file}"
    end

    def data(file)
      File.join(datadir, file)
    end

    def socket
      @home ? '/run/mysqld/mysqld.sock' : path('mysqld/mysqld.sock')
    end

    def log(program = 'server')
      File.binread(path("#{program}.log"))
    end

    # The words that run a command on this machine
    def inside
      ['unshare', '--mount', 'sh', '-ec', [*mounts, 'exec "$@"'].join('; '), 'sh']
    end

    def run(*command)
      output, status = Open3.capture2e(*inside, *command)
      status.success? ? output : raise("#{name}: #{command.join(' ')}: #{output}")
    end

    # A small file system, which a test can fill
    def mount_memory(folder, size)
      mount(folder, "mount -t tmpfs -o size=#{size} tmpfs #{folder}")
    end

    # ---- its server

    def_delegators :@unit, :pid, :alive?, :frozen, :await_end

    # Returns at once. The arguments are those of $MYSQLD_OPTS.
    def launch(*arguments)
      configure
      @unit.start(unit_file, { 'MYSQLD_OPTS' => arguments.join(' '), **environment }) { release.tend(self) }
    end

    def start(*arguments)
      launch(*arguments)
      await_start
    end

    def bootstrap(*arguments)
      start(*grant, *arguments)
    end

    # Lets the next start begin a new cluster, with the data that it has. Returns the arguments for that start.
    def grant
      configure
      state = data('grastate.dat')
      File.write(state, File.read(state).sub('bootstrap: 0', 'bootstrap: 1')) if File.exist?(state)
      FileUtils.rm_f(data('gvwstate.dat'))
      release.grant(self)
    end

    def await_start
      return if Waiting.within(240) { !alive? || started? } && alive?

      raise "#{name} is not Synced:\n#{log.lines.last(30).join}"
    end

    def started?
      @unit.active? && synced?
    end

    def stop(signal = 'TERM')
      @unit.stop(signal)
    end

    # As an agent run does for a rebuild: the next start takes a full transfer.
    def require_full_transfer
      FileUtils.rm_f(Dir[data('{grastate.dat,gvwstate.dat,galera.cache,galera-rejected}')])
      File.write(data('galera-needs-transfer'), "diverged\n")
      FileUtils.chown('mysql', 'mysql', data('galera-needs-transfer'))
    end

    # As a new machine. Not for a member at home.
    def wipe
      stop('KILL')
      FileUtils.rm_rf([*folders.keys, 'server.log'].map { |own| path(own) })
      create_folders
    end

    def remove
      @unit.remove
      @mounted&.reverse_each { |folder| system('umount', '--lazy', path(folder), exception: true) }
      FileUtils.rm_rf(path(''))
    end

    # ---- its clients

    # Of all option files it reads only root's, where a test may have put a login.
    def client
      login = File.exist?('/root/.my.cnf') ? %w[--defaults-file=/root/.my.cnf] : %w[--no-defaults --skip-ssl]
      ['mariadb', *login, '-BN', '--default-character-set=utf8mb4', "--socket=#{socket}"]
    end

    def sql(text, *login)
      output, status = Open3.capture2e(*client, *login, stdin_data: text)
      status.success? ? output.chomp : raise("#{name}: #{text[0, 200]}: #{output}")
    end

    # It stays open until the returned IO is closed.
    def session(text, *login)
      IO.popen([*client, *login, '--unbuffered', '--force', { err: [path('clients.log'), 'a'] }], 'r+')
        .tap { |io| io.puts("#{text};") }
    end

    # By the names without "wsrep_". Empty while the server does not answer.
    def status
      rows, = Open3.capture3(*client, '-e', "SHOW GLOBAL STATUS LIKE 'wsrep_%'")
      rows.scan(/^wsrep_(\w+)\t(.*)/).to_h
    end

    # Such as 'Primary/Synced'; empty while the server does not answer
    def state
      status.slice('cluster_status', 'local_state_comment').values.join('/')
    end

    def synced?
      state == 'Primary/Synced'
    end

    # The module's own Server. For it, a member that is not at home is a fake of a ServerCommand.
    def server
      @home ? PuppetX::Galera::Server.new : PuppetX::Galera::Server.new(command: self)
    end

    def options
      @options ||= [*run('my_print_defaults', '--mysqld').lines(chomp: true), "--datadir=#{datadir}"]
    end

    def main_pid
      alive? ? pid : 0
    end

    def script(name)
      "#{LIBEXEC}/#{name}"
    end

    def provider_options
      [*("gmcast.listen_addr=tcp://#{address}:4567" if shares_network?), *provider].then { _1.join(';') if _1.any? }
    end

    private

    def entered(_state); end

    def unit_file
      release.unit_file(self)
    end

    def shares_network?
      cluster.size > 1
    end

    def folders
      FOLDERS
    end

    def mounts
      return [] if @home

      folders.merge('options.cnf' => OPTION_FILE).map { |own, usual| "mount --bind #{path(own)} #{usual}" }
    end

    def configure
      create_folders
      places = [*("datadir = #{datadir}" if datadir != FOLDERS['disk/data']), *("socket = #{socket}" unless @home)]
      ports = ["bind-address = #{address}", "wsrep_sst_receive_address = #{address}:444#{number}"] if shares_network?
      File.write(path('options.cnf'),
                 [release.option_file(self), '[mysqld]', *places, *ports, *settings, ''].join("\n"))
      @options = nil
      release.prepare(self)
    end

    # Tests delete some of them.
    def create_folders
      FileUtils.mkdir_p([*folders.values, path('disk')])
      folders.merge('options.cnf' => OPTION_FILE).each do |own, usual|
        File.symlink(usual, path(own)) if @home && !File.symlink?(path(own))
      end
      FileUtils.mkdir_p([*folders.keys, 'member/status'].map { |own| path(own) })
      FileUtils.touch([OPTION_FILE, path('options.cnf'), path('server.log')].reject { |file| File.exist?(file) })
      FileUtils.chown('mysql', 'mysql', Dir[path('{disk/data/,mysqld/,server.log}')])
    end

    # An ext4 of its own, which can be frozen or lose its power
    def mount_disk(folder, image = "#{folder}.img")
      mount(folder, "cp --sparse=always /opt/rspec/blank.img #{image} && mount #{image} #{folder}")
    end

    def mount(folder, command)
      system("mkdir -p #{folder} && #{command} && chmod 1777 #{folder}", chdir: path(''), exception: true)
      (@mounted ||= []) << folder
    end
  end
end
