# frozen_string_literal: true

require 'benchmark'
require_relative '../../spec/consistency/repaired_cluster'

# Run by bench/repairs.
class RepairsBench
  MIGRATION = 'ALTER TABLE shop.t ADD created DATETIME(6) NOT NULL DEFAULT NOW(6)'
  IDLE_SECONDS = 40

  def rewrite(*sizes)
    cluster = RepairedCluster.new
    sizes.each { |rows| puts rewrite_once(cluster, Integer(rows)) }
  ensure
    cluster&.remove
  end

  def survey(tables, release = nil)
    member, *unused = WatchedCluster.members('innodb_flush_log_at_trx_commit = 0', 'skip_sync_frm',
                                             'loose_innodb_data_file_write_through = OFF', binlogs: false)
    unused.each(&:unwatch)
    WatchedCluster.form(member)
    member.sql(tenants(Integer(tables)))
    ['current', *release].each do |name|
      puts "#{name}, #{tables} tables: #{survey_once(member, RepairedCluster.release(name).program('galera-watch'))}"
    end
  end

  private

  # The control changes each row once, in transactions of 1,000 rows.
  def rewrite_once(cluster, rows)
    cluster.begin_case('CREATE TABLE t (id INT PRIMARY KEY, n INT, note CHAR(32))')
    in_thousands(cluster, rows) { |from, to| "INSERT shop.t SELECT seq, 0, MD5(seq) FROM shop.seq_#{from}_to_#{to}" }
    control = Benchmark.realtime do
      in_thousands(cluster, rows) { |from, to| "UPDATE shop.t SET n = 1 WHERE id BETWEEN #{from} AND #{to}" }
    end
    idle = longest_commit(cluster, rows) { sleep 5 }
    times = nil
    busy = longest_commit(cluster, rows) { times = migrate(cluster, rows) }
    format('%<rows>d rows: equal after %<equal>.1f s, of which the rewrite took %<rewrite>.1f s ' \
           '(an UPDATE of all rows: %<control>.1f s); compared after %<all>.1f s; ' \
           'longest commit %<busy>d ms, and %<idle>d ms before',
           rows: rows, control: control, busy: busy * 1000, idle: idle * 1000, **times)
  end

  def in_thousands(cluster, rows)
    statements = (1..rows).step(1000).map { |from| "#{yield from, [from + 999, rows].min};\n" }.join
    cluster.sql(statements)
    cluster.all.each { |one| one.sql('SET wsrep_sync_wait = 15; SELECT 1') }
  end

  # The client leaves the first and the last row alone, so they show how far the rewrite is.
  def migrate(cluster, rows)
    cluster.sql(MIGRATION)
    began = Time.now
    first, last = [1, rows].map do |id|
      query = "SET wsrep_sync_wait = 1; SELECT created FROM shop.t WHERE id = #{id}"
      wanted = cluster.sql(query)
      cluster.await('rewrite', 3600) { cluster.all.all? { |one| one.sql(query) == wanted } }
      Time.now - began
    end
    cluster.await('end of the job', 3600) { cluster.idle? }
    { equal: last, rewrite: last - first, all: Time.now - began }
  end

  def longest_commit(cluster, rows)
    session = PuppetX::Galera::Session.new(cluster.writer.server)
    times = []
    client = Thread.new do
      until Thread.current[:stopping]
        times << Benchmark.realtime { session.query("UPDATE shop.t SET n = n + 1 WHERE id = #{rand(2...rows)}") }
        sleep 0.01
      end
    end
    yield
    client[:stopping] = true
    client.join
    times.max
  ensure
    session&.close
  end

  # Schemas of 100 tables
  def tenants(tables)
    Array.new(tables) do |number|
      schema = "tenant_#{number / 100}"
      "#{"CREATE DATABASE #{schema};" if (number % 100).zero?} CREATE TABLE #{schema}.t#{number} " \
        "(id INT AUTO_INCREMENT PRIMARY KEY, name CHAR(20), n INT, KEY (n));\n"
    end.join
  end

  def survey_once(member, watcher)
    member.unwatch
    FileUtils.rm_rf(Dir.glob(member.path('cards/tables*')))
    member.program = watcher
    first = cost(member) do
      member.watch
      sleep 0.2 until File.exist?(member.path('cards/tables-surveyed'))
    end
    idle = cost(member) { sleep IDLE_SECONDS }
    format('first survey %<first>.0f s, with %<work>.1f s of processor time; then %<share>.2f %% of a processor',
           first: first.first, work: first.last, share: 100 * idle.last / idle.first)
  end

  # The seconds that have passed, and those that the server and the watcher have computed
  def cost(member, &work)
    before = processor_time(member)
    [Benchmark.realtime(&work), processor_time(member) - before]
  end

  def processor_time(member)
    [member.pid, member.watcher].compact.sum { |pid| File.read("/proc/#{pid}/stat").split[13, 2].sum(&:to_i) } / 100.0
  end
end
