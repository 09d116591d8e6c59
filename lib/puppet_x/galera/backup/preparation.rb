# frozen_string_literal: true

require 'fileutils'
require_relative '../mariadb/private_server'
require_relative '../mariadb/session'
require_relative 'archive'
require_relative 'logs/replay'
require_relative 'unpacking'
require_relative '../system/disk'

module PuppetX
  module Galera
    module Backup
      # Makes the data directory of a Target, while the member's own server may be running.
      class Preparation
        STOP_TIMEOUT = 3600

        def initialize(repository, target, progress)
          @repository = repository
          @target = target
          @progress = progress
          @user = repository.config.user
        end

        # +directory+ must be missing or empty, and is empty after a failure. Yields a Session for last
        # statements. InnoDB still has the backup's position afterwards, so the data needs a new state UUID.
        def into(directory, &block)
          legs = @target.legs
          Unpacking.new(@repository, @target.backup, @progress).into(directory)
          begin
            finish(directory, legs, &block)
            finished = directory
          ensure
            FileUtils.rm_rf(Dir.children(directory).map { |name| File.join(directory, name) }) unless finished
          end
        end

        # Arguments for a private server on that directory.
        def server_options(directory)
          Snapshot::PrivateServer.beside(directory) + @target.backup.server_options
        end

        private

        def finish(directory, legs)
          @progress.call('starting a private server')
          options = server_options(directory) + Logs::Replay::OPTIONS
          Snapshot::PrivateServer.run(directory, user: @user, stop_timeout: STOP_TIMEOUT, options: options) do |socket|
            Session.open_private(socket) do |session|
              replay = Logs::Replay.new(Archive.new(@repository), directory, @user, @progress)
              replay.call(session, legs, @target.transactions) if legs.any?
              yield session if block_given?
            end
            @progress.call('writing the data to disk')
          end
          Disk.sync(directory)
        end
      end
    end
  end
end
