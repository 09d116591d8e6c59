# frozen_string_literal: true

require_relative '../clients/sql'

module Lab
  # What the schema `app` and the accounts were at some seqnos. It knows nothing of binary logs: it asks a running
  # member under a global read lock, which stops both commits and the applier.
  class Oracle
    # A sequence is not transactional, and may be ahead after a restore.
    TABLES = "SELECT CONCAT('app.', table_name) FROM information_schema.tables WHERE table_schema = 'app' " \
             "AND table_type != 'SEQUENCE' ORDER BY 1"
    SHAPE = "SELECT CONCAT(table_name, '.', column_name) FROM information_schema.columns WHERE table_schema = 'app' " \
            "UNION SELECT user FROM mysql.global_priv WHERE user LIKE 'app%' ORDER BY 1"

    # Restores a position on a member as a restore of the cluster does, and prints what Oracle.contents needs.
    RESTORE = <<~RUBY.freeze
      require 'puppet'
      %w[preparation repository config target].each { |file| require "puppet_x/galera/backup/\#{file}" }
      backup = PuppetX::Galera::Backup
      repository = backup::Repository.new(backup::Config.only)
      ARGV.each do |seqno|
        target = backup::Target.from_h(repository, backup::Target.resolve(repository, 'until_seqno' => seqno).to_h)
        backup::Preparation.new(repository, target, ->(_) {}).into('/var/lib/restored') do |sql|
          tables = sql.query(#{TABLES.dump}).join(', ')
          puts JSON.generate([seqno.to_i, sql.query("CHECKSUM TABLE \#{tables}", #{SHAPE.dump}).join(' ').split])
        end
        FileUtils.rm_r('/var/lib/restored')
      end
    RUBY

    # By seqno
    attr_reader :states

    # The block runs a query and returns its rows.
    def self.contents
      tables = yield(TABLES).flatten.join(', ')
      (yield("CHECKSUM TABLE #{tables}") + yield(SHAPE)).flatten
    end

    def initialize
      @states = {}
    end

    # Returns the seqno.
    def record(machine)
      sql = Sql.new(machine, seconds: 60)
      sql.query('SET wsrep_sync_wait = 0; FLUSH TABLES WITH READ LOCK')
      seqno = sql.query("SHOW STATUS LIKE 'wsrep_last_committed'").dig(0, 1).to_i
      @states[seqno] = Oracle.contents { |query| sql.query(query) }
      sql.query('UNLOCK TABLES')
      seqno
    ensure
      sql.close
    end

    # One sentence for each of these positions whose restore on this member differs.
    def complaints(machine, seqnos)
      printed = machine.run('ruby', '-I', machine.platform.plugindir, '-e', RESTORE, *seqnos)
      restored = printed.lines.to_h { |line| JSON.parse(line) }
      seqnos.reject { |seqno| restored[seqno] == @states.fetch(seqno) }
            .map { |seqno| "position #{seqno} had #{@states[seqno]}, and its restore has #{restored[seqno]}" }
    end
  end
end
