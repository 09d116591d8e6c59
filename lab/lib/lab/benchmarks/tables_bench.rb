# frozen_string_literal: true

require_relative 'bench_scenario'

module Lab
  # Measures each operation with more and more tables. Rows are written before a backup, a restore and a power cut.
  class TablesBench < BenchScenario
    TABLES_IN_SCHEMA = 500
    TABLES_IN_TRANSACTION = 50
    RECOVERY_SECONDS = 1800

    # `counts`: of tables, ascending
    def initialize(counts)
      super('tables')
      @counts = counts
      @rows = {}
    end

    private

    def measure
      cluster_with_backups({ 'verify' => false, 'binlogs' => true, 'keep' => 2 })
      wait_until_archiving
      @counts.each do |count|
        timed('CREATE TABLE') { create_tables(count) }
        timed('agent run') { expect_ok run_on([member(1)]) }
        back_up_and_restore
        timed('compare') { expect planned('compare').include?('all members have the same rows'), 'the members differ' }
        recover
      end
    end

    def back_up_and_restore
      write_rows
      timed('backup') { planned('backup') }
      timed('verification') { galera_on_member(member(1), 'backups', BACKUP, '--verify', complete_backups.last) }
      write_rows
      wait_until_archived
      timed('restore with logs') { planned('restore', '--latest', '--yes') }
      expect_written_rows
      cluster.members.each { |machine| machine.run('sh', '-c', 'rm -r /var/lib/mysql.before-restore-*') }
    end

    def recover
      write_rows
      cut(*cluster.members)
      timed('boot and recovery') do
        boot(*cluster.members)
        Shell.wait_until('the recovery', seconds: RECOVERY_SECONDS, every: 1) { Status.whole?(cluster.members) }
      end
      expect_written_rows
    end

    def create_tables(count)
      names = (@rows.size...count).map { |number| "tenant#{number / TABLES_IN_SCHEMA}.t#{number}" }
      schemas = names.map { |name| "CREATE DATABASE IF NOT EXISTS #{name[/\w+/]}" }.uniq
      tables = names.map { |name| "CREATE TABLE #{name} (id INT AUTO_INCREMENT PRIMARY KEY, text VARCHAR(40))" }
      execute(member(1), schemas + tables)
      names.each { |name| @rows[name] = 0 }
    end

    # Into nine of ten tables: `mariadb-backup --prepare` keeps each changed table open, and the lab's machines cannot
    # exceed their host's hard limit of open files.
    def write_rows
      busy = @rows.keys.grep_v(/0\z/)
      inserts = busy.map { |name| "INSERT INTO #{name} (text) VALUES (UUID())" }
      execute(member(1), inserts.each_slice(TABLES_IN_TRANSACTION).flat_map { |some| ['BEGIN', *some, 'COMMIT'] })
      busy.each { |name| @rows[name] += 1 }
    end

    def expect_written_rows
      Shell.in_parallel(cluster.members) do |machine|
        found = execute(machine, @rows.keys.map { |name| "SELECT COUNT(*) FROM #{name}" }).lines.map(&:to_i)
        expect found == @rows.values, "#{machine.name} has #{found.sum} rows, not #{@rows.values.sum}"
      end
    end

    def execute(machine, statements)
      machine.run('mariadb', '--skip-column-names', input: statements.map { |one| "#{one};\n" }.join)
    end

    def timed(operation)
      began = Shell.now
      used = Cgroup.cpu_seconds
      yield
      (@results[operation] ||= []) << [Shell.now - began, Cgroup.cpu_seconds - used]
      note "#{operation}, #{@rows.size} tables: #{cell(*@results[operation].last)}"
    end

    def cell(clock, cpu)
      "#{clock.round(1)} (#{cpu.round(1)})"
    end

    def table
      rows = @results.map do |operation, figures|
        growth = figures.last.zip(figures.first).map { |last, first| last / first }
        [operation, *figures.map { |one| cell(*one) }, (cell(*growth) if figures.size == @counts.size)]
      end
      [["s (services' CPU)", *@counts.map { |count| "#{count} tables" }, 'growth'], *rows]
        .map { |row| row.map { |text| text.to_s.ljust(20) }.join.rstrip }
        .push("goal: a growth of at most #{@counts.last.fdiv(@counts.first).round(1)}")
    end
  end
end
