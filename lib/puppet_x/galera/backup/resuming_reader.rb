# frozen_string_literal: true

require 'open3'
require_relative 'retries'

module PuppetX
  module Galera
    module Backup
      # A program around `rclone cat` that continues where a connection broke, which rclone 1.60 does not.
      #
      #   ruby resuming_reader.rb RETRY_SECONDS PATH rclone cat --files-from-raw=- ...
      class ResumingReader
        # rclone also reports this if the connection breaks within the file's header.
        NO_HEADER = 'too short to be encrypted'

        def self.main(arguments)
          errors = new(arguments.fetch(1), arguments.drop(2), Retries.new(Integer(arguments.fetch(0)))).copy_to($stdout)
          abort(errors) if errors
        end

        def initialize(path, command, retries)
          @path = path
          @command = command
          @retries = retries
          @offset = 0
        end

        # Returns nil, or the errors of the last attempt. Earlier ones would make a broken connection look like damage.
        def copy_to(output)
          loop do
            start = @offset
            errors = attempt(output)
            return errors unless errors && (errors.match?(Retries::TEMPORARY) || errors.include?(NO_HEADER))

            @retries.reset if @offset > start
            return errors unless @retries.pause
          end
        end

        private

        def attempt(output)
          Open3.popen3(*@command, "--offset=#{@offset}") do |names, data, log, waiter|
            errors = Thread.new { log.read.force_encoding(Encoding::UTF_8).scrub }
            names.puts(@path)
            names.close
            copied = IO.copy_stream(data, output)
            @offset += copied
            failure(errors.value, waiter.value, copied)
          end
        end

        # rclone succeeds if there is no such file.
        def failure(errors, status, copied)
          return errors.empty? ? "rclone has ended: #{status}" : errors unless status.success?

          "#{@path} is missing or empty" if copied.zero?
        end
      end
    end
  end
end

PuppetX::Galera::Backup::ResumingReader.main(ARGV) if $PROGRAM_NAME == __FILE__
