# frozen_string_literal: true

require 'fileutils'
require 'json'
require_relative '../system/durable'

module PuppetX
  module Galera
    module Background
      # What work outside of agent runs says about itself. galera-watch sends each of these files to the orchestrator,
      # so they must be small, and contain neither secrets nor rows.
      class StatusFile
        DIRECTORY = '/var/lib/galera-member/status'

        def initialize(name, directory: DIRECTORY)
          @path = File.join(directory, "#{name}.json")
        end

        # Empty if there is no such file.
        def read
          JSON.parse(File.read(@path, encoding: Encoding::UTF_8))
        rescue Errno::ENOENT
          {}
        end

        def write(content)
          FileUtils.mkdir_p(File.dirname(@path), mode: 0o700)
          Durable.write(@path, JSON.generate(content), mode: 0o600) unless content == read
        end

        def update(fields)
          write(read.merge(fields))
        end

        def remove
          Durable.unlink(@path)
        end
      end
    end
  end
end
