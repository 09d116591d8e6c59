# frozen_string_literal: true

# tools/test-transfer sets it to the folder of an earlier release.
MODULE_UNDER_TEST = File.expand_path(ENV.fetch('GALERA_MODULE', '../..'), __dir__)
$LOAD_PATH.unshift("#{MODULE_UNDER_TEST}/lib")
require 'puppet'
require 'open3'
require 'timeout'
require 'puppet_x/galera/mariadb/server'
require 'puppet_x/galera/transfer/sst_account'
require_relative 'unit_programs'

# Real members that start by the module's scripts, without systemd. Only for tools/with-mariadb. db1 is the donor, and
# has the machine's own folders. Each other member sees folders of its own at the same paths.
class TransferCluster
  LIBEXEC = '/usr/local/lib/galera'
  OPTIONS = '/etc/mysql/mariadb.conf.d'
  SITE = '/etc/mysql/conf.d/site.cnf'
  FOLDERS = %w[/var/lib/mysql /var/lib/galera-member /run/mysqld /run/galera-member /srv/cold].freeze
  LOG = '/run/mysqld/log'
  FAKE_LOGGER = %(#!/bin/sh\nshift 4\nif [ $# = 0 ]; then cat; else echo "$@"; fi >>#{LOG}\n)
  FAKE_JOURNALCTL = %(#!/bin/sh\n[ "$1" = --sync ] || cat #{LOG}\n)
  FAKE_SYSTEMCTL = <<~SH
    #!/bin/sh
    echo "ExecStart={ argv[]=#{LIBEXEC}/start-mariadbd ; ignore_errors=no }"
  SH
  ACCOUNT = PuppetX::Galera::SstAccount.new('galera_sst_0_1')
  # What differs between two patch releases for a transfer. tools/with-mariadb has the older ones in /opt/older.
  PROGRAMS = %w[/usr/sbin/mariadbd /usr/bin/mariadb-backup /usr/bin/mbstream /usr/bin/wsrep_sst_common
                /usr/bin/wsrep_sst_mariabackup /usr/lib/mysql/plugin].freeze

  attr_accessor :settings
  attr_writer :joiner_settings

  def self.install_scripts
    raise 'run this through tools/with-mariadb' unless File.directory?('/opt/rspec')

    FileUtils.mkdir_p("#{LIBEXEC}/sst")
    Dir["#{MODULE_UNDER_TEST}/files/*"].select { |file| File.file?(file) }.each do |file|
      FileUtils.install(file, "#{LIBEXEC}/#{File.basename(file).sub(/\A(?!openssl)(.*)-for-sst/, 'sst/\1')}",
                        mode: 0o755)
    end
    FileUtils.install(UnitPrograms::BUILT, LIBEXEC, mode: 0o755)
  end

  # +settings+: of all servers, and their provider's `repl.` options. +older+: the members with the older MariaDB.
  def initialize(*settings, older: [])
    @older = older
    system('sh', '-ec', choose_programs(1), exception: true)
    TransferCluster.install_scripts
    { logger: FAKE_LOGGER, journalctl: FAKE_JOURNALCTL, systemctl: FAKE_SYSTEMCTL }.each do |name, text|
      File.write("/usr/bin/#{name}", text, perm: 0o755)
    end
    @settings = [*defaults, *settings]
    @waiters = {}
    system('openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=member -keyout /srv/key -out /srv/ca.pem && ' \
           'cat /srv/key /srv/ca.pem >/srv/member.pem', err: File::NULL, exception: true)
    prepare(1)
    FileUtils.mkdir_p('/var/lib/galera-member/token')
    File.write('/var/lib/galera-member/token/bootstrap', "boot\ngrant\n")
    raise log(1) unless start(1)

    renew_account
  end

  def server
    PuppetX::Galera::Server.new
  end

  def renew_account
    PuppetX::Galera::SstSecretFile.new("#{OPTIONS}/80-galera-sst.cnf", 'mysql').write(ACCOUNT.create(server))
  end

  def path(number, name)
    number == 1 ? name : "/srv/db#{number}#{name}"
  end

  def log(number)
    Dir[path(number, "{#{LOG},/var/lib/mysql/mariabackup.*.log}")].map { |file| File.read(file).scrub }.join
  end

  def pid(number)
    @waiters.fetch(number).pid
  end

  def client(number)
    %W[mariadb --no-defaults --skip-ssl -BN --socket=#{path(number, '/run/mysqld/mysqld.sock')}]
  end

  # The rows, or the error
  def sql(number, statements)
    Open3.capture2e(*client(number), stdin_data: "SET wsrep_sync_wait = 1; #{statements}").first.chomp
  end

  def synced?(number)
    sql(number, "SHOW STATUS LIKE 'wsrep_local_state_comment'").end_with?("\tSynced")
  end

  # By a full transfer, over the data that it has. Returns whether it has become Synced.
  def join(number)
    stop(number)
    await { synced?(1) }
    prepare(number)
    File.write(path(number, '/var/lib/mysql/galera-needs-transfer'), "diverged\n")
    FileUtils.rm_f(path(number, '/var/lib/mysql/grastate.dat'))
    start(number)
  end

  # The block fills the member's data directory, and returns the position of that data. Returns whether the member has
  # caught up from there by an incremental transfer.
  def catch_up(number)
    prepare(number)
    uuid, seqno = yield path(number, '/var/lib/mysql')
    File.write(path(number, '/var/lib/mysql/grastate.dat'), "version: 2.1\nuuid: #{uuid}\nseqno: #{seqno}\n")
    start(number) && !log(number).include?('Proceeding with SST')
  end

  # As systemd does, it also ends the member's scripts.
  def stop(number, signal = 'TERM')
    waiter = @waiters.delete(number) or return
    Process.kill(signal, waiter.pid) if waiter.alive?
    waiter.join(30)
    scripts = Open3.capture2('grep', '-lsxz', "MEMBER=#{number}", *Dir['/proc/[0-9]*/environ']).first.scan(/\d+/)
    system('kill', '-KILL', *scripts, %i[out err] => File::NULL)
  end

  # What the unit records after a failed start
  def failure(number)
    system({ 'SERVICE_RESULT' => 'signal', 'INVOCATION_ID' => '1' }, *on(number), "#{LIBEXEC}/galera-unit",
           'stopped', err: File::NULL, exception: true)
    JSON.parse(File.read(path(number, '/var/lib/galera-member/status/transfer.json')))
  end

  def await
    Timeout.timeout(240) do
      @waiters[1].join(0.2) && raise("db1 has ended:\n#{log(1).lines.grep(/ERROR/).join}") until yield
    end
  end

  private

  def defaults
    recent = ['wsrep_mode = DISALLOW_LOCAL_GTID']
    ['wsrep_sync_wait = 1', *(recent unless Open3.capture2e('mariadbd', '--version').first.include?(' 10.5.'))]
  end

  def choose_programs(number)
    undo = PROGRAMS.map { |name| "! mountpoint -q #{name} || umount --lazy #{name}; " }
    [*undo, *(PROGRAMS.map { |name| "mount --bind /opt/older#{name} #{name}; " } if @older.include?(number))].join
  end

  def on(number)
    mounts = [*FOLDERS, "#{OPTIONS}/80-galera.cnf"].map { |name| "mount --bind #{path(number, name)} #{name}; " }
    mounts << choose_programs(number)
    ['unshare', '--mount', '--propagation=unchanged', 'sh', '-ec', "#{mounts.join unless number == 1}exec \"$@\"", 'sh']
  end

  def start(number)
    FileUtils.chown('mysql', 'mysql', FOLDERS.flat_map { |name| Dir["#{path(number, name)}{,/[^._]*}"] })
    command = [*on(number), *PuppetX::Galera::Account.command_as('mysql'), "#{LIBEXEC}/start-mariadbd"]
    @waiters[number] = Process.detach(spawn({ 'MEMBER' => number.to_s, 'HOME' => '/nonexistent' }, *command,
                                            %i[out err] => [path(number, LOG), 'a'], chdir: '/'))
    await { synced?(number) || !@waiters[number].alive? }
    synced?(number).tap { |joined| stop(number) unless joined }
  end

  def prepare(number)
    FileUtils.mkdir_p([*FOLDERS, OPTIONS].map { |name| path(number, name) })
    FileUtils.rm_f(path(number, '/run/galera-member/failed-transfers'))
    { '/var/lib/galera-member/released' => '', '/run/galera-member/boot_id' => "boot\n", LOG => '',
      "#{OPTIONS}/80-galera.cnf" => options(number) }.each { |name, text| File.write(path(number, name), text) }
  end

  # As plans/host/configuration.plan writes them
  def options(number)
    of_provider, of_server = [*@settings, *@joiner_settings].partition { |one| one.start_with?('repl.') }
    <<~CNF
      [galera]
      bind-address = 127.0.1.#{number}
      innodb_log_file_size = 16M
      binlog_format = ROW
      innodb_autoinc_lock_mode = 2
      wsrep_on = ON
      wsrep_provider = /usr/lib/galera/libgalera_smm.so
      wsrep_cluster_address = gcomm://127.0.1.1,127.0.1.2
      wsrep_node_name = db#{number}
      wsrep_node_address = 127.0.1.#{number}
      wsrep_provider_options = "#{[*of_provider, 'gcache.size=16M'].join(';')};gmcast.listen_addr=tcp://127.0.1.#{number}:4567;pc.weight=#{number == 1 ? 3 : 1}"
      wsrep_sst_method = mariabackup
      wsrep_sst_donor = db1
      #{of_server.join("\n")}
      [sst]
      encrypt = 3
      ssl-mode = VERIFY_IDENTITY
      tkey = /srv/member.pem
      tcert = /srv/member.pem
      tca = /srv/ca.pem
    CNF
  end
end
