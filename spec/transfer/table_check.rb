# frozen_string_literal: true

# Run by tools/test-transfer.
require_relative '../support/copy_trial'

# Each row is what a site does while db1 is copied. Its cells say how a transfer and a backup must end, and how many
# seconds a commit on db1 may wait. In every cell a copy that succeeds equals db1, and db1 then serves with the site's
# settings. docs/development/transfers.md explains the cells in which MariaDB's own programs seem to fare better.
RSpec.describe 'a copy of a member' do
  pool = ['thread_handling = pool-of-threads', 'thread_pool_max_threads = 16', 'thread_pool_size = 2']
  engines = ['wsrep_mode = REPLICATE_MYISAM,REPLICATE_ARIA']
  # mariadb-backup takes a table for new until its first page is on disk.
  flushing = ['innodb_log_file_size = 100M', 'innodb_max_dirty_pages_pct = 1', 'innodb_max_dirty_pages_pct_lwm = 0.001']
  # As galera::backup sets them with binlogs => true
  binlogs = ['log_bin = galera-bin', 'log_slave_updates = ON', 'wsrep_gtid_mode = ON', 'gtid_domain_id = 1000001',
             'sync_binlog = 1']
  own_logs = ['log_bin = /srv/cold/mysql-bin.log', 'gtid_strict_mode = ON', 'plugin_load_add = file_key_management',
              'file_key_management_filename = /etc/mysql/keys.txt', 'innodb_encrypt_tables = ON',
              'innodb_encrypt_log = ON', 'encrypt_binlog = ON']
  rows = Array.new(20) { 'INSERT INTO t (id) VALUES (NULL); DO SLEEP(0.1)' }.join(';')
  import = "LOCK TABLES t WRITE; #{rows}; UNLOCK TABLES"
  report = 'CREATE TABLE report# (PRIMARY KEY (id)) SELECT 1 id, SLEEP(3) s'

  # A cell is [outcomes, seconds], and may have a pattern for the error.
  def self.row(what, *tags, quick: nil, **options, &site)
    cells = options.slice(:transfer, :backup)
    cells.each do |kind, (outcomes, seconds, error)|
      it "by a #{kind}, #{what}", *tags, *(:quick if quick == kind) do |example|
        @trial = CopyTrial.new(kind, **options.slice(:settings, :older, :disk))
        instance_exec(@trial, &site)
        result = @trial.run
        example.metadata[:description] += ": #{result}"
        expect(result).to have_attributes(outcome: satisfy("be one of #{outcomes}") { |one| [*outcomes].include?(one) },
                                          wait: be < seconds, source: :serves, error: error || anything),
                          -> { "expected #{outcomes} within #{seconds} s, got #{result}\n#{@trial.logs}" }
      end
    end
  end

  RSpec.configuration.backtrace_exclusion_patterns << %r{/opt/rspec}

  before(:all) { File.write('/etc/mysql/keys.txt', "1;#{'ab' * 32}\n") }

  after { @trial&.close }

  # The copy lasts for some rounds of this job, as a real one does.
  def run_ddl_job(site, on:)
    site.sql('CREATE TABLE shop.work (id SERIAL PRIMARY KEY)')
    site.add_third_member if on == 3
    job = site.repeat('TRUNCATE work; INSERT INTO work VALUES (); ALTER TABLE t ADD c# TINYINT; CREATE ROLE r#',
                      on: on, rest: 0.2)
    site.at(:copy) { job.rounds.then { |before| site.await { job.rounds > before + 8 } } }
  end

  def rebuild_during_copy(site)
    fill = Array.new(24) { |n| "INSERT INTO big SELECT #{n}000 + seq, REPEAT('x', 3900) FROM seq_1_to_256;" }
    site.sql("USE shop; CREATE TABLE big (id INT PRIMARY KEY, t TEXT); #{fill.join}")
    site.megabytes_a_second(5)
    site.at(:copy) { |attempt| site.sql('OPTIMIZE TABLE shop.big') if attempt == 1 }
  end

  # Replicated commits pass the lock of mariadb-backup. The short ones are prepared while they wait for a long one.
  def keep_transactions_prepared(site)
    site.sql('USE shop; CREATE TABLE stock (id INT PRIMARY KEY, n INT); ' \
             'INSERT INTO stock SELECT seq, 0 FROM seq_1_to_3000; SET GLOBAL wsrep_slave_threads = 4')
    site.add_third_member
    jobs = []
    site.at(site.transfer? ? :last_phase : :copy) do
      jobs = Array.new(3) { site.repeat('INSERT INTO t VALUES ()', on: 3, rest: 0.01) }
      jobs << site.repeat('UPDATE stock SET n = n + 1', on: 3)
      site.await { jobs.all? { |job| job.rounds.positive? } }
    end
    site.at(:end) { jobs.each(&:end_after_round) } # or two cores would not let the joiner catch up
  end

  def alter_in_last_phase(site, on: 1)
    site.at(:last_phase) { |attempt| site.try_sql("ALTER TABLE shop.t ADD c#{attempt} INT DEFAULT 7", on: on) }
  end

  def kill_idle_sessions(site)
    site.sql("SELECT ID FROM information_schema.PROCESSLIST WHERE COMMAND = 'Sleep' AND USER <> 'system user' " \
             'AND DB IS NULL').split.each { |id| site.try_sql("KILL #{id}") }
  end

  # ---- ordinary writes

  row 'with writes on two members, binary logs and a slow link',
      settings: %w[log_bin=log log_slave_updates], transfer: [:copied, 5], backup: [:copied, 5] do |site|
    site.add_third_member
    site.repeat('INSERT INTO t VALUES ()', on: 3, rest: 0.01)
    site.at(:last_phase) { site.megabytes_a_second(0.8) }
  end

  row 'with more writers than the thread pool has threads',
      settings: pool, transfer: [:copied, 15], backup: [:copied, 15] do |site|
    site.write(40)
  end

  row "with uutils in place of GNU's tools", :recent,
      settings: engines, transfer: [:copied, 5], backup: [:copied, 5] do |site|
    site.use_uutils(*%w[cat mkfifo mktemp rm sleep sort tail])
  end

  # ---- binary logs

  row 'with binary logs on a real disk', settings: binlogs, disk: true, transfer: [:copied, 10] do |site|
    keep_transactions_prepared(site)
  end

  row 'with binary logs on a real disk, and MariaDB 10.11.18', :older,
      settings: binlogs, disk: true, older: [1, 2, 3], transfer: [:copied, 10], backup: [:copied, 10] do |site|
    keep_transactions_prepared(site)
  end

  { 'donor' => [1, 3], 'joiner' => [2] }.each do |role, members|
    row "with binary logs on a real disk, and MariaDB 10.11.18 only on the #{role}", :older,
        settings: binlogs, disk: true, older: members, transfer: [:copied, 10] do |site|
      keep_transactions_prepared(site)
    end
  end

  row 'with binary logs on a real disk that the joiner does not have yet, and MariaDB 10.11.18', :older,
      settings: binlogs, disk: true, older: [1, 2, 3], transfer: [:copied, 10] do |site|
    keep_transactions_prepared(site)
    site.start_joiner_without(binlogs)
  end

  row "with a site's own binary logs, strict GTIDs and encryption, and MariaDB 10.11.18", :older,
      settings: binlogs + own_logs, disk: true, older: [1, 2, 3], transfer: [:copied, 10] do |site|
    keep_transactions_prepared(site)
  end

  # ---- DDL

  row('with a job of DDL on that member', transfer: [:copied, 5], backup: [:copied, 5]) do |site|
    run_ddl_job(site, on: 1)
  end

  row('with a job of DDL on another member', transfer: [:copied, 5], backup: [:copied, 5]) do |site|
    run_ddl_job(site, on: 3)
  end

  row 'with a job of DDL, and more writers than the thread pool has threads',
      settings: pool, transfer: [:copied, 15] do |site|
    run_ddl_job(site, on: 1)
    site.write(40)
  end

  row 'with ALTER TABLE on another member in the last phase', :recent, transfer: [:second_attempt, 5] do |site|
    site.add_third_member
    alter_in_last_phase(site, on: 3)
  end

  row 'with ALTER TABLE in the last phase, after wsrep_desync was set', :recent,
      quick: :transfer, transfer: [:second_attempt, 15] do |site|
    site.at(:copy) { |attempt| site.sql('SET GLOBAL wsrep_desync = ON') if attempt == 1 }
    site.at(:last_phase) do |attempt|
      site.try_sql("ALTER TABLE shop.t ADD c#{attempt} INT DEFAULT 7")
      site.repeat('SET GLOBAL wsrep_desync = OFF', rest: 0.2) # a paused member refuses it
    end
  end

  row 'with DROP DATABASE in the last phase', :recent, transfer: [:second_attempt, 5] do |site|
    site.sql('CREATE DATABASE a; CREATE DATABASE z')
    site.at(:last_phase) { site.try_sql('DROP DATABASE a; DROP DATABASE z; DROP DATABASE own') }
  end

  row 'with a new account on another member in the last phase', :recent, transfer: [:second_attempt, 5] do |site|
    site.add_third_member
    site.at(:last_phase) { |attempt| site.sql("CREATE USER u#{attempt}", on: 3) }
  end

  # ---- rebuilds

  row 'with OPTIMIZE TABLE during the copy', :recent,
      settings: flushing, transfer: [:copied, 5] do |site|
    rebuild_during_copy(site)
  end

  row 'with OPTIMIZE TABLE during the copy, and ALTER TABLE in the last phase', :recent,
      settings: flushing, transfer: [:second_attempt, 5] do |site|
    rebuild_during_copy(site)
    alter_in_last_phase(site)
  end

  # ---- statements that keep the copy from its lock

  row 'with writes under LOCK TABLES', :recent,
      quick: :transfer, transfer: [:copied, 10], backup: [:failed, 10, /kept the copy from its lock/] do |site|
    site.repeat(import)
  end

  # MariaDB's script joins, but copies the definitions while the dump replaces its next table.
  row 'while a dump is loaded', :recent, transfer: [:failed, 10, /kept the copy from its lock/] do |site|
    site.repeat("DROP TABLE IF EXISTS t; CREATE TABLE t (id SERIAL PRIMARY KEY); #{import}")
  end

  row 'with CREATE TABLE ... SELECT', :recent,
      quick: :backup, transfer: [:copied, 5], backup: [:failed, 20, /kept the copy from its lock/] do |site|
    site.repeat(report)
  end

  # ---- MyISAM and Aria

  row 'with a write of 40 s to a local MyISAM table', :recent, transfer: [:copied, 5], backup: [:copied, 5] do |site|
    site.sql('CREATE TABLE own.statistics (n INT) ENGINE=MyISAM')
    site.at(:copy) { site.start('INSERT INTO own.statistics SELECT SLEEP(40)') }
  end

  row 'with writes to replicated MyISAM and Aria tables', :recent,
      settings: engines, transfer: [:copied, 5], backup: [:copied, 5] do |site|
    tables = { 'a' => 'MyISAM', 'b' => 'Aria TRANSACTIONAL=0', 'c' => 'Aria TRANSACTIONAL=1' }
    tables.each { |name, engine| site.sql("CREATE TABLE shop.#{name} (id INT) ENGINE=#{engine}") }
    site.sql(Array.new(200) { |n| "CREATE TABLE shop.idle#{n} (id INT) ENGINE=MyISAM;" }.join)
    site.add_third_member
    job = tables.keys.map { |name| "INSERT INTO #{name} VALUES (#)" }.join(';')
    site.repeat(job, on: 3, rest: 0.005)
    site.repeat(job.gsub('#', '-#'), rest: 0.05)
  end

  row 'with writes under LOCK TABLES where MyISAM is replicated', :recent,
      settings: engines, transfer: [:failed, 10, /kept the copy from its lock/] do |site|
    site.repeat(import)
  end

  # ---- faults

  row 'with a job that closes idle sessions', :recent,
      settings: pool + engines, transfer: [:second_attempt, 5], backup: [:failed, 5, /gone away|Lost conn/] do |site|
    site.at(:copy) { |attempt| kill_idle_sessions(site) if attempt == 1 }
  end

  row 'with a thread pool, when the member is drained', settings: pool, backup: [:failed, 5, /is drained/] do |site|
    site.sql('CREATE TABLE own.statistics (n INT) ENGINE=MyISAM')
    site.at(:copy) do
      site.start('INSERT INTO own.statistics SELECT SLEEP(8)')
      FileUtils.touch('/var/lib/galera-member/drained')
    end
  end

  # The first query of mariadb-backup waits for what db3 has written meanwhile. Its limit is 30 s by default.
  row 'that is paused when the copy begins, for longer than a read may wait',
      settings: %w[repl.causal_read_timeout=PT2S], transfer: [:copied, 15] do |site|
    site.add_third_member
    site.at(:start) do
      site.start('DO SLEEP(7)', before: 'FLUSH TABLES WITH READ LOCK', after: 'UNLOCK TABLES')
      site.sql('INSERT INTO shop.t VALUES ()', on: 3)
    end
  end

  row 'whose joiner freezes for 35 s in the last phase', :recent, transfer: [:copied, 5] do |site|
    site.at(:last_phase) { |attempt| sleep(35) if attempt == 1 }
  end

  row 'whose joiner freezes for 40 s while the donor pauses', :recent,
      settings: engines, transfer: [:second_attempt, 37, /the copy has stalled/] do |site|
    site.at(:last_phase) { |attempt| sleep(40) if attempt == 1 }
  end

  row 'whose joiner dies while the donor pauses', :recent, settings: engines, transfer: [:second_attempt, 15] do |site|
    site.at(:last_phase) { |attempt| site.kill_joiner if attempt == 1 }
  end
end
