# frozen_string_literal: true

require 'fileutils'
require_relative 'host'

module PuppetX
  module Galera
    module Replica
      # One process at a time changes the replica. A command has priority: the service abandons its round for it.
      module Lock
        # For a command
        def self.take(&block)
          hold('wanted') { hold('work', &block) }
        end

        def self.hold(name)
          open_file(name) do |file|
            file.flock(File::LOCK_EX)
            yield
          end
        end

        def self.held?(name)
          open_file(name) { |file| !file.flock(File::LOCK_SH | File::LOCK_NB) }
        end

        def self.open_file(name, &block)
          FileUtils.mkdir_p(Host::RUN_DIRECTORY, mode: 0o700)
          File.open(File.join(Host::RUN_DIRECTORY, "#{name}.lock"), File::RDWR | File::CREAT, 0o600, &block)
        end
        private_class_method :open_file
      end
    end
  end
end
