# frozen_string_literal: true

require_relative '../mariadb/option'

module PuppetX
  module Galera
    # A setting for which the module has another default than MariaDB. It gives way to any value that the user sets.
    class ServerDefault
      # By name: the value in the plan's option file, and the shortest abbreviation that mariadbd accepts. Behind a
      # proxy all clients have one address, which MariaDB would block after 100 checks of the port.
      ALL = { 'sync_binlog' => [1, 'sync_b'], 'max_connect_errors' => [4_294_967_295, 'max_connect_'],
              'wsrep_sync_wait' => [1, 'wsrep_sy'] }.freeze
      ORIGIN = 'SELECT GLOBAL_VALUE_ORIGIN FROM information_schema.SYSTEM_VARIABLES WHERE VARIABLE_NAME = '

      def initialize(server, name)
        @server = server
        @name = name
        @value, @shortest = ALL.fetch(name)
      end

      # Whether an option file or an argument has another value, in any group that the server reads.
      def set_by_user?
        return own_read_wait? if @name == 'wsrep_sync_wait'

        (@server.options - ["--#{@name}=#{@value}"]).any? { |option| Option.new(option).sets?(@name, @shortest) }
      end

      # Whether the running server still has MariaDB's built-in value. A value from SET GLOBAL stays.
      def missing?
        !set_by_user? && @server.execute("#{ORIGIN}'#{@name.upcase}';\n").strip == 'COMPILE-TIME'
      rescue Puppet::Error => e
        Puppet.warning("cannot check #{@name} in the running database server: #{e.message}")
        false
      end

      def assignment
        "#{@name} = #{@value}"
      end

      def apply
        @server.execute("SET GLOBAL #{assignment};\n")
      end

      private

      # A user's 1 counts, too, since it holds on the writer as well. The plan's line differs by its prefix.
      # wsrep_causal_reads is the old name. It counts only when off, because newer servers ignore it.
      def own_read_wait?
        options = (@server.options - ["--loose-#{@name}=#{@value}"]).map { |text| Option.new(text) }
        old = options.reverse.find { |one| Option.new(one.stem).sets?('wsrep_causal_reads', 'wsrep_ca') }
        return true if old&.turned_off?

        options.any? { |one| one.sets?(@name, @shortest) }
      end
    end
  end
end
