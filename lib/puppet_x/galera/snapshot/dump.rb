# frozen_string_literal: true

require 'tempfile'
require_relative '../system/client_words'
require_relative '../system/pipeline'
require_relative 'contents'
require_relative '../mariadb/private_client'
require_relative '../mariadb/sql'

module PuppetX
  module Galera
    module Snapshot
      # A SQL dump that is loaded into a private server.
      class Dump
        # The client runs nothing but SQL: in binary mode a dump cannot give it commands such as `system`.
        CLIENT = %w[--default-character-set=utf8mb4 --binary-mode --batch --show-warnings].freeze
        # By the error's number: what is wrong with the dump, and the way out.
        ADVICE = {
          1046 => 'the dump does not select a schema: set the parameter `schema`, or create the dump with ' \
                  '`mariadb-dump --databases NAME`',
          1045 => "put root's password in /root/.my.cnf",
          1115 => 'MariaDB does not know this character set: replace its name in the dump, then change `sha256`',
          1193 => 'the dump is from a different kind of server: remove the line, or create the dump without it ' \
                  "(MySQL's mysqldump has --set-gtid-purged=OFF), then change `sha256`",
          1273 => 'the dump is from MySQL 8 or a newer MariaDB: replace the collation in it (sed -i ' \
                  "'s/utf8mb4_0900_ai_ci/utf8mb4_uca1400_ai_ci/g'), then change `sha256`",
          1366 => 'a value does not fit its column: if it is text that is not UTF-8, declare its encoding in the ' \
                  'first line of the dump (`SET NAMES latin1;`), then change `sha256`',
          1524 => 'the dump has accounts with an authentication plugin that only MySQL has: dump only your schemas, ' \
                  'with --databases'
        }.freeze
        # By which the server says that it has replaced bytes by question marks.
        NOT_UTF8 = /^Warning \(Code 1366\):(?:.* for column (`.*`) at row)?/.freeze
        ACCOUNTS_MISSING = <<~SQL
          SELECT DISTINCT definer FROM (
            SELECT definer FROM information_schema.views UNION SELECT definer FROM information_schema.triggers
            UNION SELECT definer FROM mysql.proc UNION SELECT definer FROM mysql.event) of_objects
          WHERE definer NOT IN (SELECT CONCAT(User, '@', Host) FROM mysql.global_priv) ORDER BY 1;
        SQL

        # +decompress+: a command, or nil. +schema+: where the dump names none.
        def initialize(path, decompress, schema: nil)
          @path = path
          @decompress = decompress
          @schema = schema
        end

        # Returns what came of it, as `Contents` does.
        def load(socket, timeout:)
          client = PrivateClient.new(socket, timeout: timeout)
          client.query("CREATE DATABASE IF NOT EXISTS #{Sql.identifier(@schema)}") if @schema
          feed(client, timeout)
          warn_of_accounts(client)
          Contents.new(client, timeout: timeout).digest
        end

        private

        def feed(client, timeout)
          Tempfile.create('galera-dump') do |said|
            command = client.command('mariadb', *CLIENT, *("--database=#{@schema}" if @schema))
            Pipeline.new([@decompress, command].compact, input: @path, output: said.path, env: client.environment)
                    .run(timeout: timeout)
            check_text(said)
          end
        rescue Puppet::Error => e
          advice = ADVICE[ClientWords.number(e.message)]
          raise advice ? Puppet::Error.new("#{e.message}; #{advice}") : e
        end

        def check_text(said)
          found = said.each_line.lazy.map { |line| NOT_UTF8.match(line.scrub('?')) }.find(&:itself)
          return unless found

          raise Puppet::Error, "the dump's text is not UTF-8, so characters in #{found[1] || 'a column'} would be " \
                               'lost: declare its encoding in its first line (`SET NAMES latin1;`), then change ' \
                               '`sha256`'
        end

        # They are loaded all the same, and fail when they are used.
        def warn_of_accounts(client)
          missing = client.query(ACCOUNTS_MISSING).lines(chomp: true)
          return if missing.empty?

          Puppet.warning('The dump has views, triggers, routines or events whose definer does not exist: ' \
                         "#{missing.join(', ')}. They fail until you create the account")
        rescue Puppet::Error => e
          Puppet.warning("Cannot check that the definers of the dump's views and routines exist: #{e.message}")
        end
      end
    end
  end
end
