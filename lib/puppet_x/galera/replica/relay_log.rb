# frozen_string_literal: true

require_relative '../backup/logs/relay_log'
require_relative 'bookmark'

module PuppetX
  module Galera
    module Replica
      # A relay log in which each group has the Bookmark that it leads to.
      class RelayLog < Backup::Logs::RelayLog
        # A group that was taken out of merged ones has lost its stamp.
        def add(group, positions, merged = nil)
          super(group, positions, merged) do
            start = bytes
            yield
            @file.flush
            header = @file.pread(Backup::Logs::Binlog::HEADER, start)
            event = @file.pread(Backup::Logs::Binlog.event_length(header), start)
            stamp = group.stamp if group.seqno && !@path.end_with?(RETRY)
            @file.pwrite(Bookmark.new(positions.last, stamp).label(event, checksum: group.checksum?), start)
          end
        end
      end
    end
  end
end
