# frozen_string_literal: true

require 'digest'
require 'tempfile'
require_relative '../system/pipeline'

module PuppetX
  module Galera
    module Snapshot
      # Whether a loaded dump gave the same on two members. The same dump need not: rows may depend on the time, on
      # chance, on settings or on the order in which they were written.
      #
      # What is compared is all that MariaDB itself puts into a dump of this server, as bytes, and what it leaves out of
      # one or shortens: accounts, routines and events, how tables are stored, floating-point numbers of four bytes.
      # Where there is anything else nothing is claimed, and members take all data from each other.
      class Contents
        # Tables whose rows are wholly in a dump, by type and engine. Not those WITH SYSTEM VERSIONING: each row has the
        # time at which it was written, which no dump shows.
        PROVABLE = ["BASE TABLE\tInnoDB\t", "SEQUENCE\tInnoDB\t", "VIEW\tNULL\t"].freeze
        TABLES = <<~SQL
          SELECT table_type, engine, table_schema, table_name, row_format, table_collation, create_options
          FROM information_schema.tables WHERE table_schema NOT IN ('information_schema', 'performance_schema', 'mysql')
          AND NOT (table_schema = 'sys' AND (table_type = 'VIEW' OR table_name = 'sys_config'));
        SQL
        # Each server's own: statistics, logs, help texts.
        LOCAL = %w[innodb_index_stats innodb_table_stats index_stats table_stats column_stats general_log slow_log
                   help_category help_keyword help_relation help_topic].freeze
        # Those that have, beside what counts, the time at which it was written.
        TIMED = %w[global_priv proxies_priv tables_priv columns_priv procs_priv proc event].freeze
        # Makes one query for each of them.
        WITHOUT_TIMES = <<~SQL
          SELECT CONCAT('SELECT ', GROUP_CONCAT(IF(column_name = 'Priv', "JSON_REMOVE(Priv, '$.password_last_changed')",
            CONCAT('`', column_name, '`')) ORDER BY ordinal_position), ' FROM mysql.', table_name, ';')
          FROM information_schema.columns WHERE table_schema = 'mysql'
          AND table_name IN (#{TIMED.map { |name| "'#{name}'" }.join(', ')})
          AND column_name NOT IN ('Timestamp', 'created', 'modified', 'last_executed')
          GROUP BY table_name ORDER BY table_name;
        SQL
        # A dump has six digits of them.
        WITH_FLOATS = <<~SQL
          SELECT DISTINCT CONCAT('`', REPLACE(c.table_schema, '`', '``'), '`.`', REPLACE(c.table_name, '`', '``'), '`')
          FROM information_schema.columns c JOIN information_schema.tables t USING (table_schema, table_name)
          WHERE c.data_type = 'float' AND t.table_type = 'BASE TABLE' AND t.table_schema NOT IN
          ('information_schema', 'performance_schema', 'mysql', 'sys') ORDER BY 1;
        SQL
        DUMP = ['--all-databases', '--single-transaction', '--order-by-primary', '--hex-blob', '--skip-comments',
                '--default-character-set=binary',
                *(LOCAL + TIMED).map { |name| "--ignore-table-data=mysql.#{name}" }].freeze

        def initialize(client, timeout:)
          @client = client
          @timeout = timeout
        end

        # The same text for the same contents; nil, with a notice why, where that cannot be known.
        def digest
          tables = @client.query(TABLES).lines(chomp: true).sort
          unprovable = tables.reject { |line| line.start_with?(*PROVABLE) }
          return unknown(names(unprovable)) unless unprovable.empty?

          Digest::SHA256.hexdigest([tables, without_times, floats, dump].join("\n"))
        rescue Puppet::Error => e
          unknown(e.message)
        end

        private

        def unknown(why)
          Puppet.notice('Members will join by a full state transfer: cannot verify that this dump loads identically ' \
                        "on each (#{why})")
          nil
        end

        def names(tables)
          named = tables.first(3).map do |line|
            type, engine, schema, name = line.split("\t")
            "#{schema}.#{name}: #{type}, #{engine}"
          end
          [*named, *(['…'] if tables.length > 3)].join('; ')
        end

        def without_times
          queries = @client.query(WITHOUT_TIMES).lines(chomp: true)
          unless queries.length == TIMED.length
            raise Puppet::Error, "found #{queries.length} of the #{TIMED.length} system tables for accounts and " \
                                 'routines'
          end

          queries.flat_map { |query| [query, *@client.query(query).lines(chomp: true).sort] }
        end

        def floats
          tables = @client.query(WITH_FLOATS).lines(chomp: true)
          tables.each_slice(50).map { |some| @client.query("CHECKSUM TABLE #{some.join(', ')}") }
        end

        def dump
          Tempfile.create('galera-contents') do |sum|
            Pipeline.new([@client.command('mariadb-dump', *DUMP), %w[sha256sum]], output: sum.path,
                                                                                  env: @client.environment)
                    .run(timeout: @timeout)
            File.read(sum.path)
          end
        end
      end
    end
  end
end
