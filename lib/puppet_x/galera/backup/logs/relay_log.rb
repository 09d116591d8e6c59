# frozen_string_literal: true

require_relative '../../system/account_files'
require_relative 'binlog'

module PuppetX
  module Galera
    module Backup
      module Logs
        # A file of event groups for the replication thread of a private server. It is written under another name,
        # while the thread applies the previous one.
        class RelayLog
          NAME = 'relay.000001'
          NEXT = 'relay.next'
          RETRY = 'relay.retry'
          FILES = /\Arelay\.(\d+|index)\z/.freeze
          CREATE = File::RDWR | File::CREAT | File::EXCL
          COPY_BYTES = 1 << 20

          # For each group, the Positions before and after it
          attr_reader :positions
          attr_reader :bytes

          def initialize(directory, files, name = NEXT)
            @directory = directory
            @files = files
            @ends = []
            @positions = []
            @merged = {}
            @bytes = 0
            @buffer = ''.b
            @file = files.open(@path = File.join(directory, name), CREATE)
            @file.sync = false
            write(Binlog::MAGIC)
          end

          # A thread that continues in the middle of the file expects the checksums of its first format description.
          def takes?(group)
            @checksum == group.checksum?
          end

          # The block adds the group's events with #write and #copy.
          def add(group, positions, merged = nil)
            @merged[@ends.size] = merged if merged
            write(@description = group.description) unless @description.equal?(group.description)
            @checksum = group.checksum?
            yield
            @ends << bytes
            @positions << positions
          end

          def write(events)
            @bytes += @file.write(events)
          end

          def copy(file, start, stop)
            start.step(stop - 1, COPY_BYTES) do |offset|
              write(file.pread((stop - offset).clamp(0, COPY_BYTES), offset, @buffer))
            end
          end

          # Gives it the name under which the server reads it. The previous one must have been removed.
          def publish
            @file.flush
            @files.perform do
              File.rename(@path, File.join(@directory, NAME))
              File.open(File.join(@directory, 'relay.index'), CREATE, 0o600) { |index| index.puts("./#{NAME}") }
            end
          end

          # How many groups lie before the thread's position.
          def count_before(name, offset)
            (@ends.bsearch_index { |stop| stop > offset } if name == NAME) || @ends.size
          end

          # How many transactions and statements are in the first +count+ groups.
          def transactions(count = @ends.size)
            count + @merged.sum { |index, merged| index < count ? merged.size - 1 : 0 }
          end

          # A log with the groups from +index+ on, in which no transactions are merged; nil if that group is not merged.
          def unmerged_from(index)
            return unless @merged.key?(index) && group(index)

            log = self.class.new(@directory, @files, RETRY)
            Binlog.new(@file).each_group do |group|
              at = count_before(NAME, group.start)
              copy_unmerged(group, at, log) if at >= index
            end
            log
          end

          # With its details; nil if it is damaged.
          def group(index)
            Binlog.new(@file, details: true).enum_for(:each_group).find { |group| group.stop == @ends[index] }
          end

          def remove
            @file.close
            @files.remove(*Dir.children(@directory).grep(FILES).map { |name| File.join(@directory, name) })
          end

          private

          def copy_unmerged(group, index, log)
            around = positions.fetch(index)
            merged = @merged[index] or return log.add(group, around) { log.copy(@file, group.start, group.stop) }

            merged.split(group.read(@file), around.first) { |events, own| log.add(group, own) { log.write(events) } }
          end
        end
      end
    end
  end
end
