# frozen_string_literal: true

require 'benchmark'
require 'net/http'
require 'puppet'
require_relative '../../lib/puppet_x/galera/comparison/comparison'
require_relative '../../lib/puppet_x/galera/comparison/findings'
require_relative '../../lib/puppet_x/galera/mariadb/server'
require_relative 'provocations'
require_relative '../rig/watched_cluster'

# Runs Provocations on a WatchedCluster, and writes the reports that they pick to a folder for MariaDB's series.
class Recorder
  attr_reader :db1, :db2, :db3

  def initialize(folder)
    @folder = File.join(folder, `mariadbd --version`[/Ver (\d+\.\d+)/, 1])
    FileUtils.mkdir_p(@folder)
    @db1, @db2, @db3 = WatchedCluster.members(local_writes: true)
  end

  def call(names)
    WatchedCluster.form(*all)
    known = Provocations::ALL.merge(Provocations::RARE)
    (names.empty? ? Provocations::ALL.values : known.fetch_values(*names)).each do |provocation|
      all.each do |one|
        one.await do |now|
          now['client'] == 'served' && now['codes'].empty? && now['paused_percent'] < 50
        end
      end
      instance_exec(&provocation)
    end
  ensure
    all.each(&:remove)
  end

  private

  def all
    [db1, db2, db3]
  end

  # Without a block, it waits for the watcher to name the code itself.
  def record(code, servers = db3, &condition)
    condition ||= ->(now) { now['codes'].include?(code) }
    lines = Array(servers).map { |one| "#{JSON.generate('member' => one.name, **one.await(&condition))}\n" }
    File.write(File.join(@folder, "#{code}.jsonl"), lines.join.gsub(/"boot_id":"[\h-]+"/, '"boot_id":"boot"'))
    puts "#{File.basename(@folder)} #{code}"
  end

  def with(name, value, servers = db3)
    before = Array(servers).to_h do |one|
      [one, one.sql("SELECT @@GLOBAL.#{name}; SET GLOBAL #{name} = #{value}")]
    end
    yield
    before.each { |one, old| one.sql("SET GLOBAL #{name} = #{old.match?(/\A\d+\z/) ? old : "'#{old}'"}") }
  end

  def with_file(name, servers = db3)
    files = FileUtils.touch(Array(servers).map { |one| one.path(name) })
    yield
    FileUtils.rm(files)
  end

  def with_frozen_disk(server)
    system('fsfreeze', '--freeze', server.path('disk'), exception: true)
    yield
  ensure
    system('fsfreeze', '--unfreeze', server.path('disk'), exception: true)
  end

  def close_port(port)
    system('nft', 'add table t; add chain t c { type filter hook input priority 0; }; ' \
                  "add rule t c tcp dport #{port} drop", exception: true)
  end

  def open_ports
    system('nft flush ruleset', exception: true)
  end

  def with_full_disk(server)
    filler = server.path('disk/filler')
    system('fallocate', '--length', `df --output=avail -B1 #{server.path('disk')}`[/\d+/], filler, exception: true)
    yield
    File.delete(filler)
  end

  def with_db1_as_writer
    checked_by_proxy do
      with('read_only', 'ON', [db2, db3]) do
        [db2, db3].each { |one| one.await { |now| now['read_only'] } }
        db1.await { |now| now['writer'] == 'writer' }
      end
      yield
    end
  end

  def lock(server, statement)
    server.session("#{statement}; SELECT 1").tap(&:readline)
  end

  def seconds_to_apply(statements)
    db1.sql(statements)
    Benchmark.realtime { db3.sql('SET wsrep_sync_wait = 1; SELECT 1 FROM mysql.db LIMIT 0') }
  end

  def write_rows(count = 100)
    db1.session((['INSERT INTO shop.t VALUES ()'] * count).join(";\n"), '--user=app')
  end

  # It happens in some of the cases in which a member leaves while others send large write sets. Returns their sessions.
  def lose_state_exchange
    40.times do
      sessions = [db1, db2].each_with_index.map do |one, id|
        commit = "BEGIN; INSERT large VALUES (#{id}, REPEAT('x', 6e6)); DELETE FROM large WHERE id = #{id}; COMMIT;"
        one.session("USE shop; #{commit} SELECT 1; #{commit * 8} SELECT 2").tap(&:readline)
      end
      db3.stop
      return sessions unless sessions.all? { |one| one.wait_readable(40) }

      sessions.each(&:close)
      db3.start('--skip-log-bin')
    end
    raise 'Galera has finished each state exchange'
  end

  def checked_by_proxy(query = '')
    checks = Thread.new do
      loop do
        all.each { |one| Net::HTTP.start(one.address, one.health_port) { |http| http.get("/writer?#{query}") } }
        sleep 0.5
      end
    end
    yield
    checks.kill.join
    all.each(&:unwatch).each(&:watch) # one that keeps running would draw the others into its election again
    all.each { |one| one.await { |now| !now['writer'] && now['client'] == 'served' } }
  end

  def compare
    galera = PuppetX::Galera
    id = SecureRandom.hex
    all.map do |one|
      Thread.new do
        findings = galera::Comparison::Findings.new(directory: one.path('member/status'))
        galera::Comparison.new(one.server, proc {}, id: id, member: one.name, members: all.map(&:name))
                          .call { |tally| findings.record(tally.findings_of(one.name), tally.pending) }
      end
    end.each(&:join)
  end
end
