# frozen_string_literal: true

require 'securerandom'
require 'tempfile'
require_relative '../system/client_words'
require_relative '../system/command'
require_relative 'private_client'

module PuppetX
  module Galera
    module Snapshot
      # One lasting connection to a private server that was started with --skip-grant-tables. It switches the grant
      # tables on, so that accounts can be changed, and keeps all privileges whatever happens to root's account.
      class PrivateSession
        SETUP = "SET SESSION sql_mode = '', autocommit = 1, max_statement_time = 0, wait_timeout = 2147483, " \
                'sql_select_limit = DEFAULT, sql_safe_updates = 0; FLUSH PRIVILEGES'

        def self.open(socket)
          Tempfile.create('galera-session') do |errors|
            command = PrivateClient.new(socket, timeout: nil).command(
              'mariadb', '--batch', '--skip-column-names', '--unbuffered', '--skip-reconnect',
              '--default-character-set=utf8mb4'
            )
            IO.popen([Command.environment, *command, { err: errors }], 'r+', external_encoding: 'UTF-8') do |client|
              yield new(client, errors.path).tap { |session| session.query(SETUP) }
            end
          end
        end

        def initialize(client, errors)
          @client = client
          @errors = errors
          @ending = SecureRandom.hex(16)
        end

        # Like PrivateClient#query. The session ends with the first error.
        def query(sql)
          @client.write("#{sql.strip.delete_suffix(';')};\nSELECT '#{@ending}';\n")
          answer = +''
          while (line = @client.gets)
            return answer if line.chomp == @ending

            answer << line.scrub('?')
          end
          raise failure
        rescue Errno::EPIPE
          raise failure
        end

        private

        def failure
          Puppet::Error.new("MariaDB: #{ClientWords.tell(File.read(@errors)) || 'the client has ended'}")
        end
      end
    end
  end
end
