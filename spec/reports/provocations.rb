# frozen_string_literal: true

require_relative '../support/stopped_thread'

# How to give real servers each fault. Each block runs in a Recorder, and all but the last leave a whole cluster.
module Provocations
  CLIENTS = {
    'settings' => lambda {
      record('healthy', all) { |now| now['cluster_size'] == 3 }
      with('wsrep_reject_queries', 'ALL') { record('queries_rejected') }
      with('init_connect', "'SET typo = 1'") { record('clients_refused') }
      with('init_connect', "'DELETE FROM shop.t'") do
        record('clients_unproven') do |now|
          now['client_cause'] == 'privileges'
        end
      end
      with('max_connect_errors', 100) { record('hosts_can_be_blocked') { |now| now['settings'].value?('100') } }
      with('read_only', 'ON') { record('read_only') }
      with('read_only', 'ON', all) { record('all_read_only', all) { |now| now['read_only'] } }
      with('init_connect', "'DO SLEEP(20)'", all) do
        record('no_member_proven', all) do |now|
          now['client_cause'] == 'slow'
        end
      end
    },
    'health_port' => lambda {
      with_file('tmp/clustercheck.disabled') { record('member_disabled') }
      with_file('tmp/clustercheck.disabled', all) do
        record('no_health_port_available', all) { |now| now['health_port'] == 'disabled' }
      end
      db3.watch(db1.address)
      record('health_port_failing') { |now| now['health_port'] == 'closed' && now['client'] == 'served' }
      db3.watch
    },
    'connections' => lambda {
      with('max_connections', 10) do
        clients = Array.new(14) { db3.session('DO 1', '--user=app') }
        record('connections_full') { |now| now['duties'].any? }
        clients.each(&:close)
      end
    },
    'writer' => lambda {
      checked_by_proxy('proxy=proxy1&reaches=0&route=db1') do
        record('client_port_unreachable') { |now| now.dig('proxies', 'proxy1', 'reaches') == false }
        record('no_writer', all) { |now| now['writer'] == 'ineligible' }
      end
      with_db1_as_writer do
        with('max_connections', 10, db1) do
          sessions = [lock(db1, 'LOCK TABLES shop.t WRITE')] + Array.new(14) { write_rows(1) }
          record('writer_full', db1) { |now| now['writes_stalled'] && now['connections_full'] }
          sessions.each(&:close)
        end
      end
    },
    'locks' => lambda {
      sessions = [lock(db3, 'LOCK TABLES shop.t WRITE'), write_rows]
      record('writes_stalled')
      record('member_behind')
      record('flow_control', all) { |now| now['paused_percent'] >= 95 }
      sessions.each(&:close)
      sessions = [lock(db3, 'FLUSH TABLES WITH READ LOCK'), write_rows]
      record('member_desynced')
      sessions.each(&:close)
    }
  }.freeze

  LOAD = {
    'peak' => lambda {
      db3.stop
      db3.start('--thread-handling=pool-of-threads', '--thread-pool-max-threads=8', '--thread-pool-size=2')
      clients = Array.new(30) { db3.session('DO SLEEP(5);' * 3, '--user=app', '--protocol=tcp', "-h#{db3.address}") }
      record('member_overloaded') { |now| now['codes'].include?('member_overloaded') && now['sql'] == 'silent' }
      clients.each { |client| Process.kill('KILL', client.pid) && client.close }
      db3.stop('KILL') # MariaDB 11.8 did not finish a shutdown with so few threads
      db3.start
      db3.watch
      db3.await { |now| !now['crashes'] }
    },
    'large_transaction' => lambda {
      # Without a key, an applier scans the table for each row. A trial shows how many rows keep it busy for 30 s.
      seconds_to_apply('USE shop; CREATE TABLE heap (n INT); INSERT heap SELECT * FROM seq_1_to_50000')
      rows = (100 * 30 / seconds_to_apply('DELETE FROM shop.heap WHERE n > 49900')).ceil.clamp(..49_900)
      db1.sql("DELETE FROM shop.heap WHERE n > 49900 - #{rows}")
      session = write_rows
      record('large_transaction', [db3, db2, db1]) { |now| now['writes_stalled'] }
      session.close
    }
  }.freeze

  WRITER = {
    'locked_writer' => lambda {
      db1.sql('CREATE OR REPLACE USER dumper; GRANT RELOAD ON *.* TO dumper')
      with_db1_as_writer do
        dump = db1.session('FLUSH TABLES WITH READ LOCK', '--user=dumper', '--protocol=tcp', "-h#{db1.address}")
        record('writer_locked', db1) { |now| now['codes'].include?('read_locked') }
        dump.close
      end
    },
    'stuck_commit' => lambda {
      session = db1.session('SELECT TID FROM information_schema.PROCESSLIST WHERE ID = CONNECTION_ID()')
      thread = Integer(session.readline)
      # The thread has sent its write set, and waits for Galera, which cannot write the gcache.
      tracer = with_frozen_disk(db1) do
        position = db2.await { |now| now['seqno'] }.dig('seen', 'seqno')
        session.puts('INSERT INTO shop.t VALUES ();')
        db2.await { |now| now['seqno'] > position }
        StoppedThread.stop(thread)
      end
      writes = write_rows(1)
      record('commit_stuck', all) { db1.report.dig('seen', 'writes_stalled') }
      [tracer, writes, session].each(&:close)
    },
    'isolation' => lambda {
      session = lock(db3, 'FLUSH TABLES WITH READ LOCK')
      db1.frozen { db2.frozen { record('member_isolated') { |now| now['codes'].include?('isolated') } } }
      session.close
    }
  }.freeze

  MACHINE = {
    'room' => lambda {
      filler = db3.path('logs/filler')
      File.write(filler, 'x' * 60 * 1024 * 1024)
      record('disk_low') { |now| now['low_disk'] }
      File.write(filler, 'x' * 63 * 1024 * 1024)
      record('disk_full')
      File.delete(filler)
      db3.await { |now| !now['low_disk'] }
    },
    'hanging_disk' => lambda {
      with_frozen_disk(db3) { write_rows.tap { record('disk_slow') } }.close
    },
    'stops' => lambda {
      with_file('disabled.lock') { record('agent_disabled') { |now| now['agent'] == 'disabled' } }
      db3.frozen { record('member_hangs') { |now| now['sql'] == 'silent' && now['agent'] == 'idle' } }
      db3.await { |now| now['client'] == 'served' }
      db3.stop
      record('member_stopped_by_hand') { |now| now['agent'] == 'idle' }
      3.times { db3.start.then { db3.stop('KILL') } }
      record('member_down')
      record('member_crashes') { |now| now['crashes'] == 3 }
      with_file('disabled.lock') { record('member_needs_agent') { |now| now['agent'] == 'disabled' } }
      3.times { db3.launch('--wsrep-provider=/missing.so').then { db3.await_end } }
      record('start_failing') { |now| now['failed_starts'] == 3 }
      db3.start
      db3.watch
      db3.await { |now| !now['crashes'] }
    },
    'transfers' => lambda {
      db3.stop
      db3.require_full_transfer
      with('wsrep_desync', 'ON', [db1, db2]) do
        [false, true].each do |hangs|
          db3.launch
          db3.await { |now| now['task'] == 'transfer' }
          db3.frozen { record('work_stalled') { |now| now['idle_seconds'].to_i >= 120 } } if hangs
          db3.stop('KILL')
        end
        record('transfer_failing') { |now| now['failed_transfers'] == 2 }
      end
      db3.start
    }
  }.freeze

  STALLS = {
    'closed_port' => lambda {
      db3.stop
      close_port(4568)
      db3.check_before_start do
        record('start_awaits_port') { |now| now['closed-port'] }
        open_ports
      end
      close_port(4568)
      db3.launch
      db3.await { |now| now['local_state'].to_s.start_with?('Joining') }
      sessions = [db1, db2].map { |one| one.session("INSERT shop.t VALUES (); DO SLEEP(0.1);\n" * 200) }
      record('ist_port_closed', all) { all.any? { |one| one.report.dig('gauges', 'lag_seconds').to_i >= 20 } }
      open_ports
      sessions.each(&:close)
      db3.await_start
    },
    'quarantine' => lambda {
      with_frozen_disk(db3) do
        write_rows.tap { record('disk_hangs') { |now| now['codes'].include?('quarantined') } }
      end.close
    }
  }.freeze

  DATA = {
    'replication' => lambda {
      with('wsrep_on', 'OFF') { record('replication_off') }
      record('comparison_due') { |now| now['codes'] == ['comparison_due'] && now['client'] == 'served' }
      File.delete(db3.path('cards/replication-was-off'))
      db3.verdicts = { own_rows: true }
      record('own_rows') { |now| now['codes'] == ['own_rows'] }
      db3.verdicts = {}
    },
    'comparisons' => lambda {
      { 'comparison_failed' => 'InnoDB', 'unreplicated_tables' => 'MyISAM' }.each do |code, engine|
        db3.sql("CREATE OR REPLACE TABLE shop.own (id SERIAL) ENGINE = #{engine}")
        db3.sql('SET wsrep_on = OFF; INSERT INTO shop.own VALUES (1)')
        compare
        db3.verdicts = { code => true }
        record(code) do |now|
          now.dig('findings', 'tables', 0, 'replicated') == (engine == 'InnoDB') && now['codes'] == [code]
        end
      end
      db3.verdicts = {}
      db3.sql('DROP TABLE shop.own')
      compare
    },
    'events' => lambda {
      db1.sql('CREATE EVENT shop.e ON SCHEDULE EVERY 1 DAY DO DO 1')
      record('event_on_none', all) { |now| now['events'].to_h.any? }
      db2.sql('SET wsrep_on = OFF; ALTER EVENT shop.e ENABLE')
      with('event_scheduler', 'ON', all) do
        record('event_on_several', [db1, db2]) do |now|
          now['events'].value?('runs')
        end
      end
      db1.sql('DROP EVENT shop.e')
    },
    'accounts' => lambda {
      before = db3.await { |now| now['sum_of_db'] }.dig('gauges', 'sum_of_db')
      db3.sql('SET wsrep_on = OFF; GRANT SELECT ON other.* TO app')
      db3.await { |now| ![nil, before].include?(now['sum_of_db']) }
      record('accounts_differ', all) { |now| now['sums_to'] == now['seqno'] }
      root = lock(db3, 'SET wsrep_on = OFF; CREATE TEMPORARY TABLE mysql.kept SELECT * FROM mysql.global_priv')
      root.puts('ALTER USER root@localhost ACCOUNT LOCK; DROP USER galera_watch@localhost; KILL USER galera_watch;')
      record('watcher_denied') { |now| now['sql'] == 'denied' }
      restore = 'REPLACE mysql.global_priv SELECT * FROM mysql.kept; FLUSH PRIVILEGES; SELECT 1;'
      root.puts(restore).then { root.readline }
      db3.watch
      db3.await { |now| now['client'] == 'served' }
      root.puts('DELETE FROM mysql.global_priv;')
      record('accounts_lost')
      root.puts(restore).then { root.close }
    },
    'split' => lambda {
      db3.stop
      db3.start('--loose-plugin-wsrep-provider=OFF') # it makes wsrep_provider_options read-only
      db3.sql("SET GLOBAL wsrep_provider_options = 'gmcast.isolate=1'")
      db3.await { |now| now['cluster_status'] == 'non-Primary' }
      db3.sql("SET GLOBAL wsrep_provider_options = 'pc.bootstrap=1'")
      record('members_apart') { |now| now['client'] == 'served' }
      record('two_primaries', all) { |now| now['components'].last['members'].size < 3 }
    }
  }.freeze

  # These need luck and leave no whole cluster, so they run only by name.
  RARE = {
    'lost_exchange' => lambda {
      db1.sql('CREATE TABLE shop.large (id INT PRIMARY KEY, v LONGBLOB)')
      all.each { |one| one.stop.then { one.start('--skip-log-bin') } } # the logs would fill their disk
      sessions = lose_state_exchange
      with_full_disk(db3) { record('exchange_lost', all) { |now| now['writes_stalled'] || now['full_disk'] } }
      db2.frozen { db1.await { |now| now['cluster_status'] == 'non-Primary' } } # the status advises that
      sessions.each(&:close)
      db1.sql('DROP TABLE shop.large')
    }
  }.freeze

  ALL = CLIENTS.merge(LOAD, WRITER, MACHINE, STALLS, DATA).freeze
end
