# frozen_string_literal: true

require_relative '../backup/unreplicated_tables'
require_relative '../mariadb/catalog'
require_relative '../mariadb/session'

module PuppetX
  module Galera
    module Doctor
      # Finds the tables that Galera handles badly. MariaDB answers from their definitions, and opens none of them.
      class Tables
        KEY = Comparison::Catalog::KEY
        WHERE = Comparison::Catalog::IN_SCHEMAS
        ENGINES = "SELECT #{KEY}, ENGINE FROM information_schema.TABLES #{WHERE} AND TABLE_TYPE <> 'SEQUENCE'"
        SEQUENCES = "SELECT #{KEY} FROM information_schema.TABLES #{WHERE} AND TABLE_TYPE = 'SEQUENCE'"
        # Also a unique index without NULLs, which MariaDB uses as the primary key. A join would take quadratic time.
        WITH_KEY = "SELECT #{KEY} FROM information_schema.COLUMNS #{WHERE} AND COLUMN_KEY = 'PRI'"
        TIMEOUT = 600

        def initialize(server)
          @server = server
        end

        def unreplicated
          Backup::UnreplicatedTables.of(@server, timeout: TIMEOUT) + names(keys_of('MEMORY'))
        end

        def without_key
          names(keys_of('InnoDB') - query(WITH_KEY).flatten)
        end

        def sequences
          names(query(SEQUENCES).flatten)
        end

        private

        def keys_of(engine)
          (@engines ||= query(ENGINES)).filter_map { |key, its| key if its == engine }
        end

        def names(keys)
          keys.sort.map { |key| Comparison::Table.name_of(key) }
        end

        def query(sql)
          Session.new(@server).until_closed { |session| session.query(sql, timeout: TIMEOUT) }
        end
      end
    end
  end
end
