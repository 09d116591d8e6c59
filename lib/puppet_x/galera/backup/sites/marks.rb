# frozen_string_literal: true

require 'fileutils'
require_relative '../../system/durable'
require_relative '../logs/spool'

module PuppetX
  module Galera
    module Backup
      module Sites
        # Empty files on a member. While there is any, the database's unit asks the Fence before it starts the server.
        class Marks
          attr_reader :directory

          # +name+: of the galera::backup.
          def initialize(name, spools: Logs::Spool::DIRECTORY)
            @directory = File.join(spools, name, 'fence')
          end

          def to_a
            File.directory?(directory) ? Dir.children(directory) : []
          end

          def include?(name)
            to_a.include?(name)
          end

          def add(name)
            return if include?(name)

            FileUtils.mkdir_p(directory, mode: 0o700)
            Durable.sync_directory(File.dirname(directory))
            Durable.write_once(File.join(directory, name), '')
          end

          def delete(name)
            Durable.unlink(File.join(directory, name))
          end
        end
      end
    end
  end
end
