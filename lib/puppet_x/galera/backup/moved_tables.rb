# frozen_string_literal: true

require_relative '../mariadb/session'
require_relative '../mariadb/sql'
require_relative 'error'

module PuppetX
  module Galera
    module Backup
      # A table with DATA DIRECTORY is restored into the data directory, while InnoDB's dictionary still says that it is
      # elsewhere. The server crashes when it rebuilds such a table in place. Only a copy clears that flag.
      module MovedTables
        # InnoDB encodes names like file names. Partitions have a suffix; full-text indexes have tables of their own.
        NAMES = <<~SQL
          SELECT DISTINCT HEX(CONVERT(CONVERT(BINARY SUBSTRING_INDEX(NAME, '/', 1) USING filename) USING utf8mb4)),
            HEX(CONVERT(CONVERT(BINARY REGEXP_SUBSTR(NAME, '(?<=/)[^#]+') USING filename) USING utf8mb4))
          FROM information_schema.INNODB_SYS_TABLES
          WHERE FLAG & 64 AND SPACE > 0 AND NAME NOT RLIKE '/(#sql|FTS_[0-9a-f]{16}_)'
        SQL
        # Without NO_DIR_IN_CREATE, MariaDB 11.8 puts a partition back beside the running server's file.
        AS_IT_IS = "SET STATEMENT sql_mode = 'NO_DIR_IN_CREATE,NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES', " \
                   'foreign_key_checks = 0, check_constraint_checks = 0, system_versioning_alter_history = KEEP FOR'

        # +session+: of a server with --skip-symbolic-links.
        def self.rebuild(session, progress)
          session.query(NAMES).each do |parts|
            table = Sql.qualified(parts)
            progress.call("rebuilding #{table}, which had a DATA DIRECTORY")
            session.query("#{AS_IT_IS} ALTER TABLE #{table} FORCE, ALGORITHM = COPY")
          rescue Session::Failed => e
            raise Error.new("cannot rebuild #{Sql.qualified(parts)}, which had a DATA DIRECTORY: #{e.message}",
                            'make room for a second copy of that table')
          end
        end
      end
    end
  end
end
