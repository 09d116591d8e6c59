# frozen_string_literal: true

require_relative '../mariadb/datadir_library'

module PuppetX
  module Galera
    module Tuning
      # The settings that suit a machine's Capacity, as docs/sizing.md describes them.
      module Sizes
        POOL = 'innodb_buffer_pool_size'
        REDO_LOG = 'innodb_log_file_size'
        GCACHE = 'gcache.size'
        # Older servers round a pool up to this. No default of MariaDB or Galera is larger.
        STEP = 128 << 20
        # After a crash Galera scans all of its cache, which takes seconds for each GB.
        LARGEST_GCACHE = 1 << 30
        LARGEST_FILE = 2 << 30
        ROOM_PER_FILE = 50

        # The values by name, as an option file has them; only those above the default.
        # +own_memory+: the bytes that a running server has taken already.
        def self.for(capacity, own_memory: 0)
          available = capacity.available_memory + own_memory
          pool = [DatadirLibrary.call(:pool_for, capacity.memory), available / 2].min.to_i
          file = [capacity.room / ROOM_PER_FILE, LARGEST_FILE].min.to_i
          { POOL => megabytes(pool), REDO_LOG => megabytes([pool / 2, file].min.to_i),
            GCACHE => megabytes([pool, file, LARGEST_GCACHE].min.to_i) }.compact
        end

        def self.megabytes(bytes)
          "#{(bytes / STEP * STEP) >> 20}M" if bytes >= 2 * STEP
        end
      end
    end
  end
end
