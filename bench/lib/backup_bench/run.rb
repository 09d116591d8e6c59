# frozen_string_literal: true

require 'puppet'
require_relative '../../../lib/puppet_x/galera/backup/declaration'
require_relative '../../../spec/rig/rig'
require_relative '../median'
require_relative 'data'
require_relative 'measurement'

module BackupBench
  # For each size: the plain pipeline and the unit's program in turns, then the latter with verification.
  class Run
    REPOSITORY = '/var/backups/galera'
    PLAIN_FILE = '/var/backups/plain.zst'
    PLAIN = ['bash', '-o', 'pipefail', '-c',
             "mariadb-backup --backup --stream=xbstream --user=root --target-dir=/tmp | zstd -q > #{PLAIN_FILE}"].freeze
    LAUNCHER = '/usr/local/bin/background'

    def initialize(megabytes:, rounds:)
      @megabytes = megabytes
      @rounds = rounds
    end

    def call
      server = Rig.server('innodb_flush_log_at_trx_commit = 0', 'innodb_doublewrite = OFF')
      backup(verify: false) # creates the repository
      @megabytes.each do |size|
        server.sql(Data.sql(size * (10**6)))
        flush(server)
        measure
      end
    ensure
      server&.stop
    end

    private

    # Otherwise the server writes its pages during the first round.
    def flush(server)
      server.sql('USE bulk; FLUSH LOCAL TABLES t0, t1, t2, t3 FOR EXPORT; UNLOCK TABLES')
    end

    def measure
      rounds = Array.new(@rounds) { [plain, backup(verify: false)] }
      puts "#{mb(bytes('/var/lib/mysql/bulk/*'))} of tables; load average #{File.read('/proc/loadavg').split.first}"
      show('mariadb-backup | zstd', rounds.map(&:first), "#{mb(bytes(PLAIN_FILE))} written")
      show('galera::backup', rounds.map(&:last), "#{mb(bytes("#{backups.last}/*"))} written")
      show('with verification', [backup(verify: true)])
      show_ratio(rounds)
    end

    def show_ratio(rounds)
      ratios = rounds.map { |theirs, ours| ours.seconds / theirs.seconds }
      puts format('  ratio %<median>.2f (%<min>.2f to %<max>.2f); goals: 1.5 for 250 MB, 1.2 from 2 GB',
                  median: Median.median(ratios), min: ratios.min, max: ratios.max)
    end

    def plain
      FileUtils.rm_f(PLAIN_FILE)
      Measurement.new(*PLAIN)
    end

    # With this schedule one is always due.
    def backup(verify:)
      PuppetX::Galera::Backup::Declaration.new('bench', LAUNCHER).write(
        'cluster' => 'bench', 'member' => 'db1', 'repository' => REPOSITORY, 'key' => 'the key of the benchmark',
        'schedule' => '*:*:*', 'verify' => verify, 'keep' => 1000
      )
      before = backups
      Measurement.new(LAUNCHER, 'backup', 'bench').tap { raise 'no backup was made' if backups == before }
    end

    def backups
      Dir["#{REPOSITORY}/*/backups/*"].sort
    end

    def show(name, measurements, remark = nil)
      puts format('  %<name>-22s %<seconds>6.1f s  %<cpu>6.1f s of CPU  %<memory>7s of memory  %<remark>s',
                  name: name, seconds: Median.median(measurements.map(&:seconds)), remark: remark,
                  cpu: Median.median(measurements.map(&:cpu_seconds)), memory: mb(measurements.map(&:memory).max))
    end

    def bytes(pattern)
      Dir[pattern].sum { |file| File.size(file) }
    end

    def mb(bytes)
      "#{(bytes / 1e6).round} MB"
    end
  end
end
