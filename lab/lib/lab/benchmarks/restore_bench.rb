# frozen_string_literal: true

require_relative '../../../../bench/lib/backup_bench/data'
require_relative 'bench_scenario'

module Lab
  # Measures for how long a restore interrupts writes, beside an unattended recovery of the same cluster.
  class RestoreBench < BenchScenario
    GOAL = 2
    ROW = '%9s %14s %20s %22s %6s'

    # `sizes`: of the data, in megabytes
    def initialize(sizes)
      super('restore')
      @sizes = sizes
    end

    private

    def measure
      cluster_with_backups({ 'verify' => false, 'keep' => 1 })
      @sizes.each do |megabytes|
        Shell.step("#{megabytes} MB loaded") do
          member(1).run('mariadb', input: BackupBench::Data.sql(megabytes * 1_000_000))
        end
        @results[megabytes] = restore_and_recover
      end
    end

    def restore_and_recover
      ledger = Ledger.new(cluster.members)
      ledger.keep { ledger.wait_for_rows(ROWS) }
      planned('backup')
      began = Shell.now
      restore = interruption(ledger) { planned('restore', '--yes') }
      took = Shell.now - began
      cluster.members.each { |machine| machine.run('sh', '-c', 'rm -r /var/lib/mysql.before-restore-*') }
      [took, restore, recovery(ledger)]
    end

    # Without the time for which the machines are off
    def recovery(ledger)
      off = nil
      gap = interruption(ledger) do
        began = Shell.now
        cut(*cluster.members)
        boot(*cluster.members)
        off = Shell.now - began
        wait_until_restored
      end
      gap - off
    end

    def interruption(ledger)
      ledger.keep do
        ledger.wait_for_rows(ROWS)
        yield
        ledger.wait_for_rows(ROWS)
      end
      note ledger.to_s
      ledger.longest_gap
    end

    def table
      rows = @results.map do |megabytes, (took, restore, recovery)|
        format(ROW, "#{megabytes} MB", *[took, restore, recovery].map { |seconds| format('%.1f s', seconds) },
               (restore / recovery).round(2))
      end
      [format(ROW, 'data', 'whole restore', 'no writes: restore', 'no writes: recovery', 'ratio'), *rows,
       "goal: a ratio of at most #{GOAL}"]
    end
  end
end
