# frozen_string_literal: true

require_relative '../../spec/support/loopback_replica'
require_relative 'median'
require_relative 'replay_bench/workload'

# The real archivers and the replica's service, under the writes of bench/replay. The lag is the age of a row that a
# client updates each second, as a reader of the replica sees it.
class ReplicaBench
  DATA_BYTES = 50_000_000
  BATCH = 4000
  PERIODS = 6
  PULSE = 'REPLACE INTO shop.pulse VALUES (1, UNIX_TIMESTAMP())'
  LAG = 'SELECT UNIX_TIMESTAMP() - time FROM shop.pulse'

  def initialize(minutes)
    @seconds = minutes * 60 / PERIODS
    @workload = ReplayBench::Workload.new(DATA_BYTES)
    @written = 0
  end

  def call
    $stdout.sync = true
    prepare
    @cluster.members.each_value { |member| fork { archive(member) } }
    @replica.with_service do |pid|
      writing { measure(pid) }
      last = @cluster.mark
      Timeout.timeout(600) { sleep(1) until @replica.host['position'].first >= last }
    end
    query = ReplayBench::Workload::CHECKSUM
    abort 'the replica has other rows' unless @replica.sql(query) == @cluster.sql(query)
  end

  private

  def prepare
    @cluster = ArchivedCluster.new('innodb_log_file_size = 256M') { |first| first.sql(@workload.fill) }
    @cluster.reset
    @cluster.back_up
    @cluster.sql("CREATE TABLE pulse (id INT PRIMARY KEY, time BIGINT); #{PULSE}")
    @cluster.archive
    (@replica = LoopbackReplica.new).follow
  end

  def archive(member)
    ArchivedCluster::BACKUP::Archiver.new(member.config, source: member, spool: member.spool, report: member.report).run
  end

  def writing
    over = false
    writer = Thread.new { @workload.write(@cluster, BATCH).then { @written += BATCH } until over }
    yield
    over = true
    writer.join
  end

  def measure(pid)
    puts '| seconds | transactions a second | median lag | longest | peak MB | load |', "#{'| --- ' * 6}|"
    1.upto(PERIODS) do |period|
      before = @written
      lags = sample
      memory = File.read("/proc/#{pid}/status")[/^VmHWM:\s*(\d+)/, 1].to_i * 1024 / 1_000_000
      row = [period * @seconds, (@written - before) / @seconds, Median.median(lags), lags.max, memory]
      puts "| #{row.join(' | ')} | #{File.read('/proc/loadavg').to_f} |"
    end
  end

  def sample
    stop = Time.now + @seconds
    lags = []
    while Time.now < stop
      @cluster.sql(PULSE)
      lags << Integer(@replica.sql(LAG))
      sleep(1)
    end
    lags
  end
end
