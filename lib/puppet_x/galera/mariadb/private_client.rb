# frozen_string_literal: true

require_relative 'client'
require_relative '../system/command'

module PuppetX
  module Galera
    module Snapshot
      # How root talks to a private server. Nothing of root's client configuration counts but a password: a dump of all
      # databases brings the accounts of the server it was made of, root's among them.
      class PrivateClient
        MAX_PACKET = '--max-allowed-packet=1G'

        attr_reader :environment

        def initialize(socket, timeout:)
          @timeout = timeout
          @connection = [*Client.connection(socket), MAX_PACKET]
          @environment = Client.new(socket).logins.first.environment
        end

        # For mariadb or mariadb-dump; to be run in this environment.
        def command(program, *options)
          [program, *@connection, *options]
        end

        # What the server answers, a row a line, with columns and special characters as --batch writes them. Our own
        # statements mean the same whatever mode the server has.
        def query(sql)
          result = Command.run(*command('mariadb', *Client::SAFE, '--batch', '--skip-column-names',
                                        "--init-command=#{Client::SESSION}", "--execute=#{sql}"),
                               timeout: @timeout, env: environment)
          raise Puppet::Error, "MariaDB: #{result.complaint}" unless result.ok?

          result.out
        end
      end
    end
  end
end
