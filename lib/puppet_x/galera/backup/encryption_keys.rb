# frozen_string_literal: true

require_relative '../mariadb/session'
require_relative '../mariadb/sql'
require_relative 'error'

module PuppetX
  module Galera
    module Backup
      # The keys of encryption at rest, which are not in a backup. Without its key a table looks corrupt, and a server
      # starts all the same. A block runs a query, and returns its output.
      module EncryptionKeys
        ADVICE = "give this member the keys of encryption at rest that the backup's member had, and its settings " \
                 'for them, such as file_key_management_filename'
        PLUGIN = "SELECT 1 FROM information_schema.PLUGINS WHERE PLUGIN_TYPE = 'ENCRYPTION' " \
                 "AND PLUGIN_STATUS = 'ACTIVE'"
        ENCRYPTED = 'FROM information_schema.INNODB_TABLESPACES_ENCRYPTION WHERE MIN_KEY_VERSION > 0'
        USED = "SELECT DISTINCT CURRENT_KEY_ID #{ENCRYPTED}"
        MISSING = "#{USED} AND CURRENT_KEY_VERSION = 0xffffffff"
        # A table for each key, among those whose name InnoDB does not encode
        SAMPLES = "SELECT CURRENT_KEY_ID, MIN(NAME) #{ENCRYPTED} AND NAME RLIKE '^[a-z0-9_]+/(?!FTS_)[a-z0-9_]+$' " \
                  'GROUP BY 1'

        # Their ids
        def self.used
          yield(PLUGIN).empty? ? [] : yield(USED).split.map(&:to_i).sort
        end

        # On a server with the backup's data
        def self.check(manifest)
          missing = yield(PLUGIN).empty? ? manifest.to_h['encryption_keys'].to_a : yield(MISSING).split
          return if missing.empty?

          raise Error.new("backup #{manifest.id} needs the encryption key #{missing.join(', ')}", ADVICE)
        end

        # Finds another key with the same id. That cannot be told from a corrupt table.
        def self.try(manifest, session)
          return if manifest.problem || session.query(PLUGIN).empty?

          session.query(SAMPLES).each do |id, name|
            table = name.to_s.split('/').map { |part| Sql.identifier(part) }.join('.')
            begin
              session.query("SELECT 1 FROM #{table} LIMIT 1")
            rescue Session::Failed => e
              raise Error.new("cannot read #{table} with the encryption key #{id}: #{e.message}", ADVICE)
            end
          end
        end
      end
    end
  end
end
