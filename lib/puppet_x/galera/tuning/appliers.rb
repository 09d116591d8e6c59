# frozen_string_literal: true

require_relative '../mariadb/option'
require_relative 'chosen_sizes'

module PuppetX
  module Galera
    module Tuning
      # Takes back the applier threads that release 0.5.0 gave a new member. Galera misses some dependencies between
      # transactions, so parallel appliers can fail alike on most members, and vote out the one with the right rows.
      class Appliers
        NAME = 'wsrep_slave_threads'
        SHORTEST = 'wsrep_slave_t'
        QUERY = 'SELECT GLOBAL_VALUE, GLOBAL_VALUE_ORIGIN FROM information_schema.SYSTEM_VARIABLES ' \
                "WHERE VARIABLE_NAME = '#{NAME.upcase}';\n"

        # +file+: the plan's option file.
        def initialize(server, file)
          @server = server
          @written = ChosenSizes.written_in(file)[NAME]
        end

        # The number of appliers, if the server runs with those of that release; else nil. The option file may have lost
        # the line since the server read it. Another value from SET GLOBAL is the user's.
        def excess
          return if set_by_user?

          value, origin = @server.execute(QUERY).split
          value.to_i if value.to_i > 1 && (origin == 'CONFIG' || value == @written)
        rescue Puppet::Error => e
          Puppet.warning("cannot check #{NAME} in the running database server: #{e.message}")
          nil
        end

        def restore_default
          @server.execute("SET GLOBAL #{NAME} = 1;\n")
        end

        private

        def set_by_user?
          @server.options.count { |option| Option.new(option).sets?(NAME, SHORTEST) } > (@written ? 1 : 0)
        end
      end
    end
  end
end
