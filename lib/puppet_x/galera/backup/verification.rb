# frozen_string_literal: true

require 'json'
require_relative '../mariadb/accounts'
require_relative '../mariadb/private_client'
require_relative '../mariadb/private_server'
require_relative '../system/account_files'
require_relative 'encryption_keys'
require_relative 'unpacking'
require_relative '../mariadb/sql'

module PuppetX
  module Galera
    module Backup
      # Proves that a backup can be restored: reads it back from the repository, starts a private server on it, and
      # checks its tables. The caller holds the MemberLock.
      class Verification
        STALL_SECONDS = 600
        BATCH = 20
        # Tables of other engines may be on other servers. One without an engine cannot be opened.
        TABLES = <<~SQL
          SELECT HEX(table_schema), HEX(table_name) FROM information_schema.tables
          WHERE table_type NOT IN ('VIEW', 'SYSTEM VIEW', 'TEMPORARY')
          AND (engine IN ('InnoDB', 'Aria', 'MyISAM') OR engine IS NULL) ORDER BY 1, 2
        SQL

        def self.directory(config)
          File.join(config.work_directory, 'galera-verification')
        end

        # Also what a power cut has left.
        def self.remove_copy(config)
          AccountFiles.new(config.user).remove_directory(directory(config))
        end

        # +record+: whether the result is written to the repository.
        def initialize(repository, progress, record: true)
          @repository = repository
          @config = repository.config
          @progress = progress
          @record = record
        end

        # Returns the verified Manifest. Raises Damaged if the backup is bad, and another error if this member cannot
        # tell, such as for lack of room.
        def call(manifest)
          directory = self.class.directory(@config)
          self.class.remove_copy(@config)
          Unpacking.new(@repository, manifest, @progress).into(directory)
          record(manifest, 'tables' => check_tables(manifest, directory))
        rescue Damaged => e
          record(manifest, 'problem' => e.text.delete_prefix("backup #{manifest.id} is damaged: "),
                           'whole' => e.is_a?(CorruptTables))
          raise
        ensure
          self.class.remove_copy(@config)
        end

        private

        def check_tables(manifest, directory)
          @progress.call('starting a private server')
          options = Snapshot::PrivateServer.beside(directory) + manifest.server_options
          Snapshot::PrivateServer.run(directory, user: @config.user, options: options) do |socket, pid|
            client = Snapshot::PrivateClient.new(socket, timeout: Command::Stall.new(STALL_SECONDS, [pid]))
            EncryptionKeys.check(manifest) { |query| client.query(query) }
            tables = client.query(TABLES).lines.map { |line| Sql.qualified(line.split) }
            tables.each_slice(BATCH).with_index do |some, index|
              @progress.call("checked #{index * BATCH} of #{tables.size} tables")
              check(client, manifest, some)
            end
            check_accounts(client, manifest)
            tables.size
          end
        end

        # The server's explanation is not shown, because it may quote a row.
        def check(client, manifest, tables)
          rows = client.query("SET NAMES utf8mb4; CHECK TABLE #{tables.join(', ')}").lines.map { |row| row.split("\t") }
          bad = rows.select { |row| row[2].casecmp?('error') }.map(&:first).uniq
          return if bad.empty?

          raise CorruptTables.new("backup #{manifest.id} is damaged: CHECK TABLE fails for #{bad.first(3).join(', ')}",
                                  "run CHECK TABLE on #{manifest.member}, which made it")
        end

        def check_accounts(client, manifest)
          return unless Accounts.lost? { |query| client.query(query) }

          raise CorruptTables.new("backup #{manifest.id} is damaged: the accounts are missing",
                                  "check mysql.global_priv on #{manifest.member}, which made it")
        end

        def record(manifest, result)
          result = { 'time' => Time.now.getutc.iso8601, 'member' => @config.member }.merge(result)
          @repository.write(manifest.path(Manifest::VERIFICATION), JSON.pretty_generate(result)) if @record
          manifest.with(result)
        end
      end
    end
  end
end
