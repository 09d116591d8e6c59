# frozen_string_literal: true

require_relative '../mariadb/option'

module PuppetX
  module Galera
    # The module's default `sync_binlog = 1`, which gives way to any value that the user sets.
    class BinlogSync
      NAME = 'sync_binlog'
      # The line in the plan's option file, as the server lists it.
      DEFAULT = '--sync_binlog=1'
      # mariadbd accepts unambiguous abbreviations; this is the shortest.
      SHORTEST = 'sync_b'
      ORIGIN = 'SELECT GLOBAL_VALUE_ORIGIN FROM information_schema.SYSTEM_VARIABLES ' \
               "WHERE VARIABLE_NAME = 'SYNC_BINLOG';\n"

      def initialize(server)
        @server = server
      end

      # Whether an option file or an argument has another value, in any group that the server reads.
      def set_by_user?
        (@server.options - [DEFAULT]).any? do |option|
          name = Option.new(option).name
          name.start_with?(SHORTEST) && NAME.start_with?(name)
        end
      end

      # Sets it in a running server that still has MariaDB's built-in value. A value from SET GLOBAL stays.
      def apply_default
        return if set_by_user? || @server.execute(ORIGIN).strip != 'COMPILE-TIME'

        @server.execute("SET GLOBAL sync_binlog = 1;\n")
        Puppet.notice('set sync_binlog = 1 in the running database server')
      rescue Puppet::Error => e
        Puppet.warning("cannot check or set sync_binlog in the running database server: #{e.message}")
      end
    end
  end
end
