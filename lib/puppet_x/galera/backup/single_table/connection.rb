# frozen_string_literal: true

require 'open3'
require 'securerandom'
require_relative '../../mariadb/client'
require_relative '../../mariadb/session'
require_relative '../../system/client_words'
require_relative '../../system/command'
require_relative '../error'

module PuppetX
  module Galera
    module Backup
      module SingleTable
        # Runs statements on the member's server or on the copy, each call in a session of its own. Unlike Session, it
        # passes any text on unchanged, and streams both ways.
        class Connection
          SETTINGS = [Session::SETTINGS,
                      "SET SESSION sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES,NO_ENGINE_SUBSTITUTION', " \
                      'sql_quote_show_create = 1, net_write_timeout = 86400'].freeze
          OPTIONS = ['--comments', '--quick', '--skip-reconnect', '--max-allowed-packet=1G',
                     "--init-command=#{Client::SESSION}"].freeze
          ESCAPES = { '\n' => "\n", '\t' => "\t", '\0' => "\0", '\\\\' => '\\' }.freeze

          def self.to_member(server)
            status = server.status
            return new(server.socket, server.client.admitted, ['SET SESSION wsrep_sync_wait = 15']) if status.synced?

            raise Error.new(status.reason || 'this member is not Synced', "check 'puppet galera status'")
          end

          def self.to_copy(socket)
            new(socket, Client::Login.new(user: 'root', password: nil, options: []), [])
          end

          def initialize(socket, login, settings)
            @delimiter = "//#{SecureRandom.hex(6)}"
            @command = [*Client.command(socket, user: login.user), *login.options, *OPTIONS,
                        "--delimiter=#{@delimiter}"]
            @environment = Command.environment(login.environment)
            @settings = SETTINGS + settings
          end

          def query(*statements)
            rows = []
            each_line(statements) do |line|
              rows << line.split("\t", -1).map { |value| value.gsub(/\\./, ESCAPES).force_encoding(Encoding::UTF_8) }
            end
            rows
          end

          def each_line(statements)
            client do |input, output|
              write(input, statements)
              input.close
              output.each_line { |line| yield line.delete_suffix("\n") }
            end
          end

          # Yields a lambda that takes a statement without a result.
          def feed
            client { |input, _| yield ->(statement) { write(input, [statement]) } }
          end

          private

          def write(input, statements)
            statements.each { |statement| input.write("#{statement}\n#{@delimiter}\n") }
          rescue Errno::EPIPE
            throw input # `client` reports why it has ended
          end

          def client
            Open3.popen3(@environment, *@command) do |input, output, errors, process|
              complaint = Thread.new { errors.read }
              begin
                catch(input) do
                  write(input.binmode, @settings)
                  yield input, output.binmode
                end
              ensure
                [input, output].each(&:close)
                complaint.join
              end
              check(process.value, complaint.value)
            end
          end

          def check(status, errors)
            return if status.success?

            reason = ClientWords.tell(errors.force_encoding(Encoding::UTF_8))&.sub(/ at line \d+/, '')
            raise Error, "MariaDB: #{reason || "the client has ended (#{status})"}"
          end
        end
      end
    end
  end
end
