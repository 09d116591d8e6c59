# frozen_string_literal: true

require_relative 'fake_link'
require_relative 'sql_job'
require_relative 'transfer_cluster'
require 'puppet_x/galera/backup/run'
require 'puppet_x/galera/backup/unpacking'

# One cell of spec/transfer/table_check.rb: a new cluster whose db1 is copied to db2, while a site does something.
# With GALERA_STOCK, MariaDB's own programs make the copy.
class CopyTrial
  include Rig::Waiting

  Backup = PuppetX::Galera::Backup
  STOCK = ENV.key?('GALERA_STOCK')
  # The files at which a transfer is in its copy of the tables, in its last phase, and past that
  POINTS = { 'ibdata1' => :copy, 'shop/t.frm' => :last_phase, 'backup-my.cnf' => :end }.freeze
  SETTINGS = "SHOW GLOBAL VARIABLES WHERE Variable_name RLIKE '^(thread_pool|wsrep_sst_method)'"
  # The views stand for the definitions of many tables. Some follow t in any order of the folder.
  VIEWS = Array.new(8) { |n| "CREATE VIEW v#{n} AS SELECT '#{'x' * 330_000}' a;" }
  SCHEMA = "CREATE DATABASE own; CREATE DATABASE shop; USE shop; #{VIEWS.first(4).join}" \
           "CREATE TABLE t (id SERIAL PRIMARY KEY); INSERT INTO t VALUES (), (); #{VIEWS.last(4).join}" \
           'CREATE TABLE orders (id SERIAL PRIMARY KEY)'
  UUTILS = '/usr/lib/cargo/bin/coreutils'
  # An attempt that takes longer counts as hanging. Beside other tests, a plain transfer can take a minute.
  HANG_SECONDS = 180

  # +outcome+: :copied, :second_attempt, :failed, :hangs, :wrong_data, or :wrong_log. +wait+: the seconds of the
  # longest commit on db1. +source+: :serves, :changed_settings, or :stuck. +error+: why the last failed attempt has
  # failed.
  Result = Struct.new(:outcome, :wait, :source, :error) do
    def to_s
      [outcome, "longest commit #{wait} s", *("db1: #{source}" unless source == :serves), *error].join(', ')
    end
  end

  # +older+: the members that have the older MariaDB. +disk+: whether the data is on a real disk.
  def initialize(kind, settings: [], older: [], disk: false)
    reset_machine(disk)
    @kind = kind
    @cluster = TransferCluster.new(*settings, older: older)
    FileUtils.rm(Dir["#{Rig::LIBEXEC}/sst/*"]) if STOCK
    @jobs = []
    @actions = {}
    @seconds_a_byte = 0
    sql(SCHEMA)
  end

  def transfer?
    @kind == :transfer
  end

  # ---- what a site does

  def sql(statements, on: 1)
    output, status = query(on, "USE mysql; #{statements}")
    status.success? ? output : raise("db#{on}: #{output}")
  end

  # A paused member refuses DDL.
  def try_sql(statements, on: 1)
    query(on, statements)
  end

  def add_third_member
    @cluster.join(3) or raise @cluster[3].logs
  end

  def start_joiner_without(settings)
    @cluster.settings -= settings
  end

  def repeat(statements, on: 1, rest: 0)
    SqlJob.new(@cluster[on].client, statements, rest).tap { |job| @jobs << job }
  end

  # Returns when +statement+ runs. It may write to a table that Galera does not replicate.
  def start(statement, before: 'SET sql_log_bin = 0', after: 'DO 0')
    job = repeat("#{before}; #{statement}; #{after}")
    running = 'SET wsrep_sync_wait = 0; SELECT INFO FROM information_schema.PROCESSLIST'
    await { sql(running).lines(chomp: true).include?(statement) }
    job.end_after_round
  end

  # Clients of db1 whose commits are timed
  def write(clients = 1)
    (@writers ||= []).concat(Array.new(clients) { repeat('INSERT INTO orders VALUES ()', rest: 0.1) })
  end

  # The block runs at that point of each attempt, and gets the attempt's number. A backup has only the point :copy.
  # :start is when db1 has become the donor, and mariadb-backup does not run yet.
  def at(point, &action)
    @actions[point] = action
  end

  def megabytes_a_second(rate)
    @seconds_a_byte = 1e-6 / rate
  end

  def longest_commit
    @writers.map(&:longest).max
  end

  def kill_joiner
    Process.kill('KILL', @cluster[2].pid)
  end

  def use_uutils(*programs)
    programs.each do |name|
      File.rename("/usr/bin/#{name}", "/usr/bin/#{name}.gnu")
      File.symlink(File.realpath("#{UUTILS}/#{name}"), "/usr/bin/#{name}")
    end
  end

  def await(seconds = 60, &condition)
    within(seconds, every: 0.01, &condition)
  end

  # ---- the trial

  def run
    settings = sql(SETTINGS)
    write
    outcome = transfer? ? transfer : back_up
    wait = longest_commit.round(1)
    end_jobs
    source = state_of_source(settings)
    outcome = :wrong_data if %i[copied second_attempt].include?(outcome) && !copy_equal?
    outcome = :wrong_log if outcome == :copied && transfer? && !log_continues?
    Result.new(outcome, wait, source, @error)
  end

  def logs
    [1, 2].flat_map { |one| @cluster[one].logs.lines.grep(/error|fail|run-backup|pausing|resuming/i).last(15) }.join
  end

  def close
    end_jobs(0)
    [@attempt, @action].compact.each(&:kill).each(&:join)
    @link&.close
    @cluster.remove
    Dir['/usr/bin/*.gnu'].each { |path| File.rename(path, path.delete_suffix('.gnu')) }
  end

  private

  def query(number, statements, seconds = 60)
    Open3.capture2e('timeout', seconds.to_s, *@cluster[number].client, stdin_data: statements)
  end

  # In memory, the disk does not add to the waits. But a commit is then too quick for a copy to catch it half done.
  def reset_machine(disk)
    raise 'run this through tools/with-mariadb' unless File.directory?('/opt/rspec')

    script = <<~SH
      ! mountpoint -q /srv || umount --lazy /var/lib/mysql /srv
      rm -rf /var/srv
      mkdir /var/srv
      mount #{disk ? '--bind /var/srv' : '-t tmpfs -o mode=755 tmpfs'} /srv
      cp -a /var/lib/mysql /srv/data
      mount --bind /srv/data /var/lib/mysql
      rm -rf /var/lib/galera-member /run/galera-member /run/mysqld #{TransferCluster::SITE}
    SH
    system('sh', '-ec', script, exception: true)
  end

  def end_jobs(seconds = 15)
    deadline = now + seconds
    @jobs.each(&:end_after_round).each { |job| job.close(deadline) }.clear
  end

  # The block's value, or :hangs
  def attempt(&block)
    @attempt = Thread.new(&block)
    @attempt.join(HANG_SECONDS) ? @attempt.value : :hangs
  end

  def transfer
    @link = FakeLink.new(POINTS.keys) do |name|
      @actions[POINTS.fetch(name, :start)]&.call(@number)
      @seconds_a_byte
    end
    @link.hold_script("#{Rig::LIBEXEC}/run-backup") if @actions[:start]
    File.write(TransferCluster::SITE, "[sst]\n#{@link.option}\n")
    { 1 => :copied, 2 => :second_attempt }.each do |number, success|
      @number = number
      joined = attempt { @cluster.join(2) }
      return joined == :hangs ? :hangs : success if joined
      return :wrong_data if @cluster[2].logs.match?(/SST received: [\h-]+:\d/) # and the server has ended over it

      @error = @cluster[1].logs.scan(/run-backup: error: (.*)/).flatten.last ||
               @cluster[1].logs[/FATAL ERROR: \S+ \S+ (.{1,60})/, 1] || @cluster[2].logs[/\[ERROR\] (.{1,60})/, 1]
    end
    :failed
  end

  def back_up
    made = attempt do
      @action = Thread.new { act_during_backup(@actions[:copy]) } if @actions[:copy]
      STOCK ? stock_backup : module_backup
    end
    @action&.join
    { true => :copied, false => :failed }.fetch(made, made)
  end

  # The server creates that file at BACKUP STAGE START.
  def act_during_backup(action)
    await { File.exist?('/var/lib/mysql/ddl.log') } or raise 'the backup has not begun'
    action.call(1)
  end

  def config
    Backup::Config.new('name' => 'nightly', 'cluster' => 'c1', 'member' => 'db1', 'verify' => false,
                       'repository' => '/srv/backups', 'key' => 'sixteen letters!')
  end

  def module_backup
    FileUtils.mkdir_p('/srv/backups')
    Backup::Run.new(config, proc {}).call
    true
  rescue Backup::Error => e
    @error = e.message
    false
  end

  def stock_backup
    system('mariadb-backup --no-defaults --backup --stream=xbstream --galera-info ' \
           '--target-dir=/tmp --user=root --socket=/run/mysqld/mysqld.sock',
           out: '/srv/stock.xb', err: '/srv/stock.log')
  end

  # Returns the backup's position.
  def unpack(folder)
    FileUtils.chown('mysql', 'mysql', folder)
    unless STOCK
      repository = Backup::Repository.new(config)
      manifest = repository.backups.last
      Backup::Unpacking.new(repository, manifest, proc {}).into(folder)
      return manifest.to_h.values_at('state_uuid', 'seqno')
    end
    system("mbstream -x -C #{folder} </srv/stock.xb && mariadb-backup --prepare --target-dir=#{folder} && " \
           "chown -R mysql: #{folder}", err: '/srv/stock.log', exception: true)
    File.read(Dir["#{folder}/*backup_galera_info"].first).match(/([\h-]+):(\d+)/).captures
  end

  def state_of_source(settings)
    check = "SHOW STATUS LIKE 'wsrep_local_state_comment'; INSERT INTO shop.orders VALUES (); SELECT 'written'"
    return :stuck unless await(10) { query(1, check, 5).first.end_with?("Synced\nwritten\n") }

    sql(SETTINGS) == settings ? :serves : :changed_settings
  end

  # A backup is right if a member that starts with it, and applies what came later, equals db1.
  def copy_equal?
    return false unless transfer? || @cluster.catch_up(2) { |folder| unpack(folder) }

    ours, theirs = [1, 2].map { |number| contents(number) }
    (ours == theirs).tap { |equal| @error = ((theirs - ours) + (ours - theirs)).first[0, 120].strip unless equal }
  end

  # With wsrep_gtid_mode, the joiner's binary log must name the GTID of its copy, and then have each later one once.
  def log_continues?
    return true unless sql('SELECT @@log_bin AND @@wsrep_gtid_mode', on: 2) == "1\n"

    events = sql(sql('SHOW BINARY LOGS', on: 2).gsub(/^(\S+).*/, "SHOW BINLOG EVENTS IN '\\1';"), on: 2)
    start = events[/\tGtid_list\t.*/][/\b0-\d+-(\d+)/, 1].to_i
    numbers = [start, *events.scan(/\tGtid\t.*GTID 0-\d+-(\d+)/).flatten.map(&:to_i)]
    jump = numbers.each_cons(2).find { |one, following| following != one + 1 }
    @error = "GTID #{jump.last} follows #{jump.first}" if jump
    jump.nil?
  end

  # The schema `own` is for tables that Galera does not replicate.
  def contents(number)
    tables = sql("SELECT CONCAT('shop.', TABLE_NAME) FROM information_schema.TABLES " \
                 "WHERE TABLE_SCHEMA = 'shop' AND TABLE_TYPE = 'BASE TABLE' ORDER BY 1").split
    statements = "SET wsrep_sync_wait = 15; SHOW DATABASES; SHOW TABLES IN shop; CHECK TABLE #{tables.join(',')}; " \
                 "#{tables.map { |name| "SHOW CREATE TABLE #{name}; CHECKSUM TABLE #{name} EXTENDED;" }.join}" \
                 'SELECT User, Host, is_role FROM mysql.user ORDER BY 1, 2'
    query(number, statements).first.gsub(/ AUTO_INCREMENT=\d+/, '').lines.grep_v(/\twarning\t.*closed the table/)
  end
end
