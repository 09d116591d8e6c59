# frozen_string_literal: true

require_relative '../../spec/support/archived_cluster'
require_relative 'replay_bench/stopwatch'
require_relative 'replay_bench/workload'

# A replay, beside the cluster that wrote the transactions and beside `mariadb-binlog | mariadb`. Both replays count
# from the start of their server until the data is on disk.
class ReplayBench
  BACKUP = ArchivedCluster::BACKUP
  SNAPSHOT = PuppetX::Galera::Snapshot
  DIRECTORY = ArchivedCluster::RESTORED
  BINLOGS = '/srv/binlogs'
  WRITES = 'the writes'
  UNPACKING = 'fetching and preparing the backup'
  REPLAY = 'the replay'
  PIPE = '`mariadb-binlog \| mariadb`'
  GOALS = { WRITES => 3, PIPE => 5 }.freeze

  def initialize(megabytes, transactions)
    @megabytes = megabytes
    @transactions = transactions
    @workload = Workload.new(megabytes * 1_000_000)
    @watch = Stopwatch.new
  end

  # Whether the goals are met.
  def call
    write
    replay
    pipe
    print_table
    GOALS.map do |name, goal|
      ratio = @watch.seconds[name] / @watch.seconds[REPLAY]
      puts "#{ratio.round(2)} times the rate of #{name}; the goal is #{goal}"
      ratio >= goal
    end.all?
  end

  private

  # The members have all data in memory, and do not sync it. Later servers have MariaDB's defaults.
  def write
    settings = ["innodb_buffer_pool_size = #{@megabytes + 512}M", 'innodb_log_file_size = 512M']
    @cluster = ArchivedCluster.new(*settings) { |first| first.sql(@workload.fill) }
    @cluster.reset
    @cluster.back_up
    @cluster.everywhere(Workload::WARM_UP)
    system('sync', exception: true)
    @watch.during(WRITES) { @workload.write(@cluster, @transactions) }
    @checksums = @cluster.sql(Workload::CHECKSUM).split
    @target = archive
    FileUtils.mkdir(BINLOGS)
    FileUtils.cp(Dir['/var/lib/mysql/galera-bin.[0-9]*'], BINLOGS)
    @cluster.stop
    File.unlink('/etc/mysql/mariadb.conf.d/80-galera.cnf')
  end

  def archive
    last = @cluster.mark
    loop do
      @cluster.archive(['db1'])
      target = @cluster.target
      return target if target.to_h['seqno'] >= last
    end
  end

  def replay
    progress = ->(text) { begin_replay(REPLAY) if text == 'starting a private server' }
    @watch.switch(UNPACKING)
    BACKUP::Preparation.new(@cluster.repository, @target, progress).into(DIRECTORY) do |session|
      @pool, pid_file = session.query('SELECT @@innodb_buffer_pool_size, @@pid_file').first
      @memory = File.read("/proc/#{File.read(pid_file).to_i}/status")[/^VmHWM:\s*(\d+)/, 1].to_i << 10
      check(REPLAY) { session.query(Workload::CHECKSUM).flatten }
    end
    @watch.switch(nil)
    @room = IO.popen(['du', '-sb', DIRECTORY], &:read).to_i
    FileUtils.rm_r(DIRECTORY)
  end

  # With the same pool, and like every private server without binary logs or a sync at each commit
  def pipe
    BACKUP::Unpacking.new(@cluster.repository, @target.backup, ArchivedCluster::QUIET).into(DIRECTORY)
    first, position = @target.backup.binlog.values_at('file', 'position')
    files = Dir.children(BINLOGS).sort.drop_while { |name| name != first }
    options = [*SNAPSHOT::PrivateServer.beside(DIRECTORY), "--innodb-buffer-pool-size=#{@pool}"]
    begin_replay(PIPE)
    SNAPSHOT::PrivateServer.run(DIRECTORY, user: 'mysql', options: options) do |socket|
      client = SNAPSHOT::PrivateClient.new(socket, timeout: 3600)
      Open3.pipeline(['mariadb-binlog', '--no-defaults', "--start-position=#{position}", *files],
                     client.command('mariadb', '--binary-mode'), chdir: BINLOGS)
      check(PIPE) { client.query(Workload::CHECKSUM).split }
    end
    PuppetX::Galera::Disk.sync(DIRECTORY)
    @watch.switch(nil)
  end

  # Writing the backup's files to disk is not part of it.
  def begin_replay(name)
    PuppetX::Galera::Disk.sync(DIRECTORY)
    @watch.switch(name)
  end

  def check(name, &checksums)
    abort "#{name} has given other rows than the cluster had" unless @watch.during(nil, &checksums) == @checksums
  end

  def print_table
    sizes = { 'data' => @target.backup.data_size, 'logs' => @target.log_bytes, 'pool' => @pool.to_i,
              "the server's peak memory" => @memory, 'room' => @room }
    puts sizes.map { |name, bytes| "#{name}: #{BACKUP::Bytes.text(bytes)}" }.join(', ')
    puts '| | seconds | CPU seconds | transactions a second | load |', "#{'| --- ' * 5}|"
    @watch.seconds.each do |name, seconds|
      rate = (@transactions / seconds).round unless name == UNPACKING
      puts "| #{name} | #{seconds.round(1)} | #{@watch.cpu_seconds[name].round(1)} | #{rate} | #{@watch.load[name]} |"
    end
  end
end
