# frozen_string_literal: true

require_relative '../mariadb/catalog'

module PuppetX
  module Galera
    module Backup
      # Digests of what Galera replicates of users' schemas, read from a private server: InnoDB tables with their rows,
      # foreign keys, views, routines, triggers and events; and accounts.
      class Contents
        # The watcher's accounts are each member's own. So are the times of changes, and the salts of passwords.
        ACCOUNTS = <<~SQL
          * FROM (SELECT user, host, JSON_VALUE(priv, '$.access') FROM mysql.global_priv
            UNION ALL SELECT user, host, CONCAT(role, admin_option) FROM mysql.roles_mapping
            UNION ALL SELECT user, host, CONCAT(db, table_name, table_priv, column_priv) FROM mysql.tables_priv
            UNION ALL SELECT user, host, CONCAT(db, select_priv, insert_priv, update_priv, delete_priv, create_priv,
              drop_priv, alter_priv, grant_priv, execute_priv) FROM mysql.db) AS grants
            WHERE user NOT IN ('galera_probe', 'galera_watch')
        SQL
        # Each gives the schema, the name and a text. A server that starts may drop an event that has an end.
        OBJECTS = {
          'account' => ACCOUNTS,
          'view' => 'TABLE_SCHEMA, TABLE_NAME, VIEW_DEFINITION FROM information_schema.VIEWS',
          'routine' => 'db, name, CONCAT(type, param_list, body) FROM mysql.proc',
          'event' => 'db, name, body FROM mysql.event WHERE execute_at IS NULL AND ends IS NULL',
          'trigger' => 'TRIGGER_SCHEMA, TRIGGER_NAME, ACTION_STATEMENT FROM information_schema.TRIGGERS',
          'a foreign key of' => 'CONSTRAINT_SCHEMA, TABLE_NAME, CONCAT(REFERENCED_TABLE_NAME, UPDATE_RULE, ' \
                                'DELETE_RULE) FROM information_schema.REFERENTIAL_CONSTRAINTS'
        }.freeze

        # Both by name. +rows+: their number, and the sum of their hashes.
        attr_reader :definitions, :rows

        def initialize(session, progress)
          tables = Comparison::Catalog.read_in(session).values.select { |table| [nil, 'InnoDB'].include?(table.engine) }
          @definitions = tables.to_h { |table| [Comparison::Table.name_of(table.key), table.summary.to_s] }
          OBJECTS.each { |kind, source| @definitions.update(objects(session, kind, source)) }
          @rows = checksums(session, tables.select(&:rows?), progress)
        end

        # How this differs from the +expected+ Contents, one phrase for each object.
        def differences(expected)
          (definitions.keys | expected.definitions.keys).sort.filter_map do |name|
            next "#{name} is missing" unless definitions.key?(name)
            next "#{name} should not exist" unless expected.definitions.key?(name)
            next "#{name} has another definition" if definitions[name] != expected.definitions[name]

            row_difference(name, rows.fetch(name, []), expected.rows.fetch(name, []))
          end
        end

        private

        def objects(session, kind, source)
          found = session.query(<<~SQL)
            WITH objects (db, name, body) AS (SELECT #{source})
            SELECT CONCAT(HEX(db), '.', HEX(name)), SUM(CRC32(body)) FROM objects
            WHERE #{format(Comparison::Catalog::OF_USERS, schema: 'db')} GROUP BY 1
          SQL
          found.to_h { |row| ["#{kind} #{Comparison::Table.name_of(row.fetch(0))}", row.fetch(1)] }
        end

        def checksums(session, tables, progress)
          tables.each_with_index.to_h do |table, index|
            query = "EXECUTE IMMEDIATE #{Sql.text(table.checksum_query)}"
            found = session.query(query) { progress.call("read #{index} of #{tables.size} tables") }
            [Comparison::Table.name_of(table.key), found.fetch(0)]
          end
        end

        def row_difference(name, found, expected)
          return if found == expected
          return "#{name} has other values" if found.first == expected.first

          "#{name} has #{found.first} rows instead of #{expected.first}"
        end
      end
    end
  end
end
