# frozen_string_literal: true

require_relative '../../lib/puppet_x/galera/system/sync_attribute'
require_relative '../../spec/rig/watched_cluster'
require_relative '../../spec/support/module_haproxy'
require_relative 'median'

# Three servers with watchers behind one HAProxy. The settings change while they run. Only for tools/with-mariadb.
class DefaultsBench
  include Median

  PROXY = '127.0.2.1'
  Defaults = Struct.new(:waits, :writer_waits, :refuses, :syncs, keyword_init: true)
  SETS = { "MariaDB's values" => Defaults.new,
           'reads wait' => Defaults.new(waits: true),
           'reads wait on the writer, too' => Defaults.new(waits: true, writer_waits: true),
           'local writes are refused' => Defaults.new(refuses: true),
           'synchronous writes' => Defaults.new(syncs: true),
           "the module's defaults" => Defaults.new(waits: true, refuses: true, syncs: true) }.freeze
  Load = Struct.new(:title, :port, :script, :beside_writes)
  LOADS = [Load.new('write port, read_write', 3306, 'oltp_read_write'),
           Load.new('write port, point_select', 3306, 'oltp_point_select'),
           Load.new('read port, read_only', 3307, 'oltp_read_only', true),
           Load.new('read port, point_select', 3307, 'oltp_point_select', true)].freeze
  FakeOperator = Struct.new(:rows) do
    def overviews(*, **)
      [{ 'members' => rows }]
    end
  end

  def initialize(rounds = 3, seconds = 4)
    @rounds = rounds
    @seconds = seconds
    @servers = WatchedCluster.members('innodb_log_file_size = 256M', binlogs: false)
  end

  def call
    prepare
    # Each round begins with another set.
    rounds = Array.new(@rounds) { |round| SETS.keys.rotate(round).to_h { |name| [name, measure(name)] } }
    puts "| transactions/s | #{LOADS.map(&:title).join(' | ')} |", "#{'| --- ' * (LOADS.size + 1)}|"
    SETS.each_key do |name|
      puts "| #{name} | #{LOADS.each_index.map { |index| cell(rounds, name, index) }.join(' | ')} |"
    end
  ensure
    @proxy&.stop
    @servers.each(&:remove)
  end

  private

  def prepare
    WatchedCluster.form(*@servers)
    start_proxy
    @servers.each { |one| one.await { |now| %w[writer candidate].include?(now['writer']) } }
    @writer = @servers.find { |one| one.await { |now| break now['writer'] == 'writer' } } or abort 'there is no writer'
    # With AUTO_INCREMENT the table would be due for a comparison, which needs an orchestrator.
    sysbench(3306, 'oltp_read_write', '--auto-inc=off', 'prepare')
    measure(SETS.keys.first) # the first pass over a new table is faster than all later ones
  end

  def start_proxy
    Puppet.initialize_settings
    operator = FakeOperator.new(@servers.map { |one| { 'certname' => one.name, 'address' => one.address } })
    PuppetX::Plan::Operator.define_singleton_method(:at) { |*, **| operator }
    @proxy = ModuleHaproxy.new(proxy: PROXY, bind: "#{PROXY}:3306", read_bind: "#{PROXY}:3307")
  end

  def measure(name)
    set = SETS.fetch(name)
    @servers.each { |one| apply(set, one) }
    LOADS.map { |load| rate(load) }.tap { check_ports(set) }
  end

  def check_ports(set)
    writer, reader = [3306, 3307].map do |port|
      @writer.sql('SELECT @@wsrep_node_name, @@wsrep_sync_wait', '-uapp', "-h#{PROXY}", "-P#{port}", '--protocol=tcp')
             .split
    end
    return if writer == [@writer.name, set.writer_waits ? '1' : '0'] && reader.first != @writer.name

    abort "the write port now leads to #{writer}, and the read port to #{reader}; is the machine idle?"
  end

  # The watcher has exempted its writer once, and leaves later changes alone.
  def apply(set, server)
    waits = server == @writer ? set.writer_waits : set.waits
    server.sql("SET GLOBAL wsrep_sync_wait = #{waits ? 1 : 0}, wsrep_mode = '#{'DISALLOW_LOCAL_GTID' if set.refuses}'")
    Dir.glob(server.path('disk/data/{ibdata1,undo*,*/*.ibd}')) do |file|
      PuppetX::Galera::SyncAttribute.change(file, set.syncs == true)
    end
  end

  def rate(load)
    time = "--time=#{@seconds}"
    writes = Thread.new { sysbench(3306, 'oltp_update_non_index', '--rate=100', time, 'run') } if load.beside_writes
    Float(sysbench(load.port, load.script, time, 'run')[/transactions: +\d+ +\((\S+)/, 1])
  ensure
    writes&.join
  end

  # The median, and the median and range of its ratio to the first set in the same round
  def cell(rounds, name, index)
    rates = rounds.map { |round| round[name][index] }
    return "#{median(rates).round} (#{rates.minmax.map(&:round).join(' to ')})" if name == SETS.keys.first

    ratios = rounds.zip(rates).map { |round, rate| (rate / round[SETS.keys.first][index]).round(2) }
    "#{median(rates).round}: #{median(ratios).round(2)} × (#{ratios.minmax.join(' to ')})"
  end

  def sysbench(port, script, *words)
    output, status = Open3.capture2e('sysbench', script, "--mysql-host=#{PROXY}", "--mysql-port=#{port}", '--threads=8',
                                     '--mysql-user=app', '--mysql-db=shop', '--table-size=50000', '--rand-type=uniform',
                                     *words)
    status.success? ? output : abort(output)
  end
end
