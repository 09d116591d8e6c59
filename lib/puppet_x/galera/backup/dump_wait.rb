# frozen_string_literal: true

require_relative '../mariadb/sql'

module PuppetX
  module Galera
    module Backup
      # Statements that wait while a user may be loading one of the module's tables from a dump of all databases.
      #
      # A dump drops the table, creates it, and alters it under LOCK TABLES. It fails if the table exists again too
      # early. Worse, its ALTER deadlocks with a write from another member, which stops all commits. No member can see
      # another's locks, so these go by the table's age. Send them in one call with the statement that they protect.
      module DumpWait
        # From the dump's DROP to its CREATE
        GAP_SECONDS = 2
        # From its CREATE to its UNLOCK
        LOAD_SECONDS = 5
        MAX_SECONDS = GAP_SECONDS + LOAD_SECONDS

        def self.before_write(*tables)
          names = tables.map { |table| Sql.text(table.delete_prefix('mysql.')) }.join(', ')
          "SET @load = (SELECT MAX(#{LOAD_SECONDS} - ABS(TIMESTAMPDIFF(SECOND, CREATE_TIME, NOW()))) " \
            "FROM information_schema.TABLES WHERE TABLE_SCHEMA = 'mysql' AND TABLE_NAME IN (#{names})); " \
            'DO SLEEP(IF(@load > 0, @load, 0));'
        end

        def self.before_create(*tables)
          "DO SLEEP(#{GAP_SECONDS}); #{before_write(*tables)}"
        end
      end
    end
  end
end
