# frozen_string_literal: true

require_relative '../../plan/shared/table'
require_relative '../mariadb/sql'

module PuppetX
  module Galera
    module Backup
      # The tables whose rows Galera does not replicate. A backup has only the rows of the member that made it.
      module UnreplicatedTables
        # MariaDB 10.5 has wsrep_replicate_myisam, later releases have wsrep_mode.
        QUERY = <<~SQL
          SELECT GROUP_CONCAT(IF(VARIABLE_VALUE = 'ON', VARIABLE_NAME, VARIABLE_VALUE)) INTO @modes
          FROM information_schema.GLOBAL_VARIABLES WHERE VARIABLE_NAME IN ('WSREP_MODE', 'WSREP_REPLICATE_MYISAM');
          SELECT HEX(TABLE_SCHEMA), HEX(TABLE_NAME) FROM information_schema.TABLES
          WHERE TABLE_SCHEMA NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')
          AND ENGINE IN ('MyISAM', 'Aria', 'CSV', 'ARCHIVE', 'ROCKSDB')
          AND LOCATE(BINARY CONCAT('REPLICATE_', UPPER(ENGINE)), BINARY @modes) = 0 ORDER BY 1, 2 LIMIT 1000000;
        SQL

        def self.of(server, timeout:)
          server.execute(QUERY, timeout: timeout).lines.map { |line| Plan::Table.printable(Sql.qualified(line.split)) }
        end
      end
    end
  end
end
