# frozen_string_literal: true

require_relative '../system/account_files'
require_relative '../system/account'
require_relative '../system/activity'
require_relative '../system/advised_error'
require_relative '../system/command'
require_relative 'server_program'
require_relative 'private_client'
require_relative 'unit'

module PuppetX
  module Galera
    module Snapshot
      # A private mariadbd in a transient systemd unit, which outlives the command that starts it.
      class ServerUnit
        SOCKET = 'copy.sock'
        LONGEST_SOCKET = 107
        STALL_SECONDS = 600
        POLL = 0.1

        # Why no such server can run in +directory+, or nil
        def self.obstacle(directory)
          return 'is too long for a socket' if File.join(directory, SOCKET).bytesize > LONGEST_SOCKET

          'has a character that systemd would expand' if directory.match?(/[$%]|[[:cntrl:]]/)
        end

        def initialize(name, description)
          @name = name
          @description = description
        end

        # Returns the socket when the server answers.
        def start(directory, user, options)
          socket = File.join(directory, SOCKET)
          AccountFiles.new(user).remove(socket)
          unit = Unit.new(@name)
          check(unit.launch("--description=#{@description}", '--property=OOMScoreAdjust=1000',
                            "--property=LimitNOFILE=#{Command::OPEN_FILES}", '--', *Account.command_as(user),
                            ServerProgram.path, "--datadir=#{directory}", "--socket=#{socket}",
                            "--pid-file=#{directory}/copy.pid", *options, timeout: STALL_SECONDS))
          pid = unit.look.main_pid
          wait_for(socket, Activity.new(pid, limit: STALL_SECONDS))
          PrivateClient.new(socket, timeout: Command::Stall.new(STALL_SECONDS, [pid])).query('DO 0')
          socket
        end

        def stop
          check(Unit.new(@name).control('stop', timeout: STALL_SECONDS)) if active?
        end

        def active?
          Unit.new(@name).active?
        end

        private

        def wait_for(socket, activity)
          until File.socket?(socket)
            if !active? || activity.stalled?
              raise AdvisedError.new('the private server did not start', "check 'journalctl -u #{@name}'")
            end

            Kernel.sleep(POLL)
          end
        end

        def check(result)
          raise AdvisedError, "systemd: #{result.complaint}" unless result.ok?
        end
      end
    end
  end
end
