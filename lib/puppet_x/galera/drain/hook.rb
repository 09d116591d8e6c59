# frozen_string_literal: true

require_relative '../system/command'
require_relative '../mariadb/option'

module PuppetX
  module Galera
    module Drain
      # The user's command that switches the member off or on in a proxy.
      class Hook
        MIN_SECONDS = 30
        # Environment variables, and the server's options that they are taken from
        VARIABLES = { 'GALERA_CLUSTER_NAME' => 'wsrep_cluster_name', 'GALERA_NODE_NAME' => 'wsrep_node_name',
                      'GALERA_NODE_ADDRESS' => 'wsrep_node_address', 'GALERA_PORT' => 'port' }.freeze
        DEFAULTS = { 'port' => '3306' }.freeze

        # +action+: 'drain' or 'undrain'
        def initialize(action, command, server:, timeout:)
          @action = action
          @command = command
          @server = server
          @seconds = [timeout, MIN_SECONDS].max
        end

        # The error leaves out the command, which may contain a password.
        def run
          result = Command.run('/bin/sh', '-c', @command, timeout: @seconds, env: environment)
          return if result.ok?

          what = result.timed_out ? "did not end within #{@seconds} seconds" : "failed: #{result.complaint}"
          raise Puppet::Error, "#{@action}_command #{what}; correct the command or the proxy, and run the agent again"
        end

        private

        def environment
          given = @server.options.to_h { |text| Option.new(text).then { |option| [option.name, option.value] } }
          VARIABLES.transform_values { |name| given[name] || DEFAULTS[name] }
                   .merge('GALERA_ACTION' => @action, 'HOME' => '/root')
        end
      end
    end
  end
end
