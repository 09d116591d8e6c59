# frozen_string_literal: true

require_relative 'option'
require_relative 'spare_memory'

module PuppetX
  module Galera
    # The buffer pool of a crash recovery that an agent runs. The memory may have shrunk since the member chose its
    # pool, and galera-unit only helps the service.
    module RecoveryPool
      # As the plan writes it. A pool that the user has set is never changed.
      CHOSEN = /\A--loose_innodb_buffer_pool_size=(\d+)M\z/.freeze
      STEP_MEGABYTES = 128

      # The arguments to add to a server with these options
      def self.options(configured)
        last = configured.reverse.find { |text| Option.new(text).name == 'innodb_buffer_pool_size' }
        chosen = last.to_s[CHOSEN, 1] or return []
        half = (SpareMemory.new(0).bytes >> 20) / 2
        fitting = [half - (half % STEP_MEGABYTES), STEP_MEGABYTES].max.to_i
        fitting < chosen.to_i ? ["--innodb-buffer-pool-size=#{fitting}M"] : []
      end
    end
  end
end
