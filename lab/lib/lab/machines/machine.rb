# frozen_string_literal: true

require 'fileutils'
require_relative 'network_card'
require_relative '../site/quick_puppet'

module Lab
  # One booted Debian: a disk, a network namespace, and systemd as PID 1 under systemd-nspawn.
  # A Machine is only a name; all its state is on disk and in the kernel, so any command of the lab can act on it.
  class Machine
    ENVIRONMENT = %w[env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root
                     LANG=C.UTF-8 TERM=dumb].freeze
    BOOT_SECONDS = 90
    STOP_SECONDS = 120

    class << self
      # Whether QuickPuppet starts Puppet.
      attr_accessor :quick_puppet
    end

    attr_reader :name

    def initialize(name)
      @name = name
    end

    def self.all_existing
      Dir.glob(Settings.path('machines', '*')).map { |dir| File.basename(dir) }.sort.map { |name| new(name) }
    end

    # A power cut of all these at one moment: their processes are gone, and so is what they had not synced. The
    # processes end first, so that none sees its disk fail. No packet leaves a machine until it boots.
    def self.cut(machines)
      machines.each { |machine| NetworkCard.new(machine.name).power_off }
      kill(machines)
      machines.each { |machine| machine.drive.lose_power }
      Shell.in_parallel(machines) { |machine| machine.drive.mount }
    end

    # Ends all their processes at one moment. The disks lose nothing.
    def self.kill(machines)
      leaders = machines.map { |machine| machine.leader or raise Error, "#{machine.name} is not running" }
      Process.kill(:KILL, *leaders)
      machines.each(&:wait_until_gone)
    end

    def certname
      Settings.certname(name)
    end

    def address
      Settings.address(name)
    end

    def platform
      Platform.named(File.read(File.join(dir, 'platform')))
    rescue Errno::ENOENT # one that was half removed when a command was interrupted
      Platform::DEFAULT
    end

    def exist?
      File.directory?(dir)
    end

    # A new disk over the platform's root tree, with the name, the addresses and the files given (path => content).
    def create(platform, root, files = {})
      raise Error, "#{name} exists already" if exist?

      FileUtils.mkdir_p(dir)
      File.write(File.join(dir, 'platform'), platform.name)
      drive.create(root)
      write('/etc/hostname', "#{name}\n")
      write('/etc/hosts', Settings.hosts_file)
      files.each { |path, content| write(path, content) }
    end

    # Copies it to a new directory. Nothing may write to its disk meanwhile.
    def save(target)
      FileUtils.mkdir_p(target)
      FileUtils.cp(%w[platform lowerdir].map { |file| File.join(dir, file) }, target)
      drive.save(File.join(target, 'saved.img'))
    end

    # Creates it from such a directory.
    def restore(source)
      raise Error, "#{name} exists already" if exist?

      FileUtils.mkdir_p(dir)
      FileUtils.cp(%w[platform lowerdir].map { |file| File.join(source, file) }, dir)
      drive.restore(File.join(source, 'saved.img'))
    end

    def boot
      raise Error, "#{name} is running already" if running?
      raise Error, "there is no machine #{name}; make it with: lab up" unless exist?

      Network.up(name)
      NetworkCard.new(name).power_on
      sync # what the lab changed while the machine was off
      FileUtils.mkdir_p(journal_dir)
      pid = Process.fork { become_container }
      Process.detach(pid)
      File.write(pid_file, "#{pid} #{start_time(pid)}\n")
    end

    def wait_until_booted
      # Until systemd made its private socket, systemctl has nobody to talk to.
      Shell.wait_until("#{name} to boot (see #{console_log})", seconds: BOOT_SECONDS) do
        running? && try('test', '-S', '/run/systemd/private').ok?
      end
      state = try('systemctl', 'is-system-running', '--wait').out.strip
      raise Error, "#{name} booted into '#{state}' (see #{console_log})" unless %w[running degraded].include?(state)

      sync # its machine id
    end

    # Until services are being started, of which one may wait for other machines, and then for long.
    def wait_until_usable
      Shell.wait_until("#{name} to boot (see #{console_log})", seconds: BOOT_SECONDS) do
        running? && try('systemctl', 'is-active', '--quiet', 'basic.target').ok?
      end
    end

    def cut
      self.class.cut([self])
    end

    # An orderly end: the database server is stopped, and the disk keeps everything.
    def shut_down(unit = Settings::MARIADB_UNIT)
      try('timeout', STOP_SECONDS, 'systemctl', 'stop', unit)
      self.class.kill([self])
      NetworkCard.new(name).power_off
      sync
    end

    def wait_until_gone
      Shell.wait_until("#{name} to be gone", seconds: 15, every: 0.02) { container_pid.nil? }
    end

    def destroy
      self.class.kill([self]) if running?
      drive.discard
      Network.down(name)
      Cgroup.new(name).remove
      FileUtils.rm_rf(dir)
    end

    def running?
      !leader.nil?
    end

    # The process that is PID 1 inside, as the host numbers it; nil when the machine is off.
    def leader
      pid = container_pid or return nil
      children = File.read("/proc/#{pid}/task/#{pid}/children").split
      children.map(&:to_i).find { |child| File.read("/proc/#{child}/status")[/^NSpid:.*\s(\d+)$/, 1] == '1' }
    rescue Errno::ENOENT, Errno::ESRCH
      nil
    end

    # The command line that runs a command inside, with a clean environment.
    def inside(*command)
      init = leader or raise Error, "#{name} is not running; start it with: lab boot #{name}"
      [*Cgroup.new(name).limiting_command,
       'nsenter', '-t', init.to_s, '-m', '-u', '-i', '-n', '-p', '-C', '-r', '-w', *ENVIRONMENT, *command.map(&:to_s)]
    end

    # The command that starts Puppet inside.
    def puppet
      self.class.quick_puppet && platform.slow_ruby? ? QuickPuppet.command(self) : [platform.puppet]
    end

    # Debian's Puppet Server leaves an agent waiting for half a minute if it fetches its certificate on the connection
    # that requested it. If this fails, the agent run tries again and shows why.
    def request_certificate
      return if File.exist?(File.join(disk, platform.ssldir, "certs/#{certname}.pem"))

      try(*puppet, 'ssl', 'bootstrap', '--http_keepalive_timeout=0', '--waitforcert=0')
    end

    def try(*command, input: nil)
      Shell.try(*inside(*command), input: input)
    end

    def run(*command, input: nil)
      Shell.run(*inside(*command), input: input)
    end

    # MariaDB 11.8 has a variable for each option of Galera, and refuses the old way.
    def set_provider_option(name, value)
      return if try('mariadb', '--execute', "SET GLOBAL wsrep_provider_#{name.tr('.', '_')} = #{value}").ok?

      run('mariadb', '--execute', "SET GLOBAL wsrep_provider_options = '#{name}=#{value}'")
    end

    # Whether the machine is running or not. The file survives a power cut; other files' contents are not synced.
    def write(path, content, mode: 0o644)
      target = File.join(disk, path)
      FileUtils.mkdir_p(File.dirname(target))
      File.binwrite(target, content)
      File.chmod(mode, target)
      File.open(target, &:fsync)
    end

    # Everything that was written so far survives a power cut.
    def sync
      drive.sync
    end

    def drive
      Disk.new(dir)
    end

    # Where its files are on the host.
    def disk
      drive.root
    end

    # The journal is not on the disk: scenarios and people read in it what happened right before a power cut.
    def journal_dir
      File.join(dir, 'journal')
    end

    def copy_journal(file)
      File.write(file, Shell.try('journalctl', "--directory=#{journal_dir}", '--output=short-precise').out)
    end

    # What mariadbd has written to the journal, or to a file where the system has one. The machine may be off.
    def server_log
      command = ['journalctl', '-u', Settings::MARIADB_UNIT, '--no-pager', '--output=cat']
      journal = running? ? try(*command) : Shell.try(*command, "--directory=#{journal_dir}")
      files = Dir.glob(File.join(disk, 'var/{log/{mariadb,mysql}/*.log,lib/mysql/*.err}'))
      [journal.out, *files.map { |file| File.read(file) }].map(&:scrub).join
    end

    def dir
      Settings.path('machines', name)
    end

    def console_log
      File.join(dir, 'console.log')
    end

    private

    def pid_file
      File.join(dir, 'container.pid')
    end

    # Only ours counts: a pid that was given to another process since has another start time.
    def container_pid
      pid, started = File.read(pid_file).split
      start_time(pid) == started ? pid.to_i : nil
    rescue Errno::ENOENT
      nil
    end

    # Nil for a process that is gone, or dead and only not yet buried.
    def start_time(pid)
      fields = File.read("/proc/#{pid}/stat").rpartition(')').last.split
      fields.first == 'Z' ? nil : fields[19]
    rescue Errno::ENOENT, Errno::ESRCH
      nil
    end

    # Like a network share: all members have it, and it outlives them.
    def repository_mount
      return [] if name == Settings::SERVER

      FileUtils.mkdir_p(Settings.repository_dir)
      ["--bind=#{Settings.repository_dir}:#{Settings::REPOSITORY}"]
    end

    # In the forked child: never returns. A session and a control group of its own, so that the machine outlives the
    # command that booted it.
    def become_container
      Process.setsid
      Cgroup.new(name).enter
      $stdin.reopen(File::NULL)
      $stdout.reopen(console_log, 'a')
      $stderr.reopen($stdout)
      exec({ 'PATH' => ENV.fetch('PATH'), 'SYSTEMD_NSPAWN_UNIFIED_HIERARCHY' => '1' },
           'systemd-nspawn', '--quiet', "--directory=#{disk}", '--register=no', '--keep-unit', '--resolv-conf=off',
           '--timezone=off', '--link-journal=no', "--network-namespace-path=#{Network.namespace_path(name)}",
           "--bind=#{journal_dir}:/var/log/journal", *repository_mount, "--machine=#{name}", '--boot',
           *('--capability=CAP_NET_ADMIN' if name.start_with?('proxy')), # for keepalived, in the machine's own network
           QuickPuppet.cache_mount, '--system-call-filter=pidfd_getfd', unsetenv_others: true, close_others: true)
    rescue SystemCallError => e
      warn "cannot start #{name}: #{e.message}"
      exit!(1)
    end
  end
end
