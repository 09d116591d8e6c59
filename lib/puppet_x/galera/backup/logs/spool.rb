# frozen_string_literal: true

require 'fileutils'
require 'json'
require_relative '../../system/command'
require_relative '../../system/durable'
require_relative '../../system/bytes'
require_relative '../../system/disk'
require_relative 'segment'

module PuppetX
  module Galera
    module Backup
      module Logs
        # The segments that wait for their upload, and how far the member's log was read. A state transfer deletes the
        # logs, but not this directory.
        class Spool
          DIRECTORY = '/var/lib/galera-archive'
          LARGEST = 10**9
          # So much is always allowed: an archiver that stops on a nearly full disk would not purge logs either.
          SMALLEST = 10**8
          COMPRESS_TIMEOUT = 600

          def initialize(name, directory: DIRECTORY)
            @all = directory
            @directory = File.join(directory, name)
            FileUtils.mkdir_p(directory, mode: 0o700)
            FileUtils.mkdir_p(@directory, mode: 0o700)
          end

          def path(name)
            File.join(@directory, name)
          end

          # One of its small JSON files; nil if it is missing.
          def read(name)
            JSON.parse(File.read(path("#{name}.json"), encoding: Encoding::UTF_8))
          rescue Errno::ENOENT
            nil
          end

          def write(name, content)
            Durable.write(path("#{name}.json"), JSON.generate(content), mode: 0o600)
          end

          # Compresses +file+ as the data of +segment+.
          def add(segment, file)
            result = Command.run('zstd', '--quiet', '--force', '-1', file, '-o', data(segment),
                                 timeout: COMPRESS_TIMEOUT)
            raise Error, "cannot compress binary logs in #{@directory}: #{result.complaint}" unless result.ok?

            File.open(data(segment), &:fsync)
            write("segment-#{segment.name}", segment.dump)
          end

          # The oldest ones.
          def segments(count)
            Dir.glob('segment-*.json', base: @directory).sort.first(count)
               .map { |name| Segment.from_h(read(File.basename(name, '.json'))) }
          end

          def data(segment)
            path("segment-#{segment.name}.zst")
          end

          def remove(segment)
            File.unlink(path("segment-#{segment.name}.json"), data(segment))
          end

          # What a killed archiver has left. Call it before anything is added.
          def clean
            Dir.glob('{segment-*.zst,*.json.*}', base: @directory).map { |name| path(name) }.each do |file|
              File.unlink(file) unless file.end_with?('.zst') && File.exist?(file.sub(/zst\z/, 'json'))
            end
          end

          # Returns true, or raises if it must not grow.
          def check
            bytes = Dir.glob('segment-*.zst', base: @directory).sum { |name| File.size?(path(name)).to_i }
            return true unless bytes > LARGEST || (bytes > SMALLEST && Disk.room(@directory).negative?)

            raise Error.new("#{Bytes.text(bytes)} of binary logs wait in #{@directory}, and further ones pile up on " \
                            "the database's disk", 'make the repository available')
          end

          # For each archiver of this member the log up to which it has uploaded, or nil.
          def uploaded_files
            Dir.children(@all).map { |name| self.class.new(name, directory: @all).read('uploaded')&.fetch('file') }
          end
        end
      end
    end
  end
end
