# frozen_string_literal: true

require_relative '../mariadb/unit'
require_relative '../system/command'
require_relative '../system/disk'
require_relative '../system/kernel_files'

module PuppetX
  module Galera
    module Tuning
      # What the machine offers a service, which need not be running. Sizes are bytes.
      class Capacity
        PROPERTIES = %w[MemoryMax MemoryHigh MemoryLimit Slice].freeze
        # A container sees its own limits at the top of the hierarchy, in version 2 or 1.
        MEMORY_GROUPS = [KernelFiles::CGROUPS, "#{KernelFiles::CGROUPS}/memory"].freeze

        def initialize(service, datadir, root: '/')
          @service = service
          @datadir = datadir
          @kernel = KernelFiles.new(root)
        end

        def memory
          limits = MEMORY_GROUPS.map { |group| @kernel.memory_limit(group) } +
                   units.flat_map { |unit| unit.values_at('MemoryMax', 'MemoryHigh', 'MemoryLimit') }
          [@kernel.meminfo('MemTotal'), *limits.map(&:to_i).select(&:positive?)].min.to_i
        end

        # What running programs have left
        def available_memory
          @kernel.meminfo('MemAvailable')
        end

        def room
          path = @datadir
          path = File.dirname(path) until File.exist?(path)
          Disk.room(path)
        end

        private

        # The service and the slices above it. Without systemd there are no such limits.
        def units
          @units ||= with_slices("#{@service.delete_suffix('.service')}.service")
        end

        def with_slices(name)
          lines = Unit.systemctl('show', "--property=#{PROPERTIES.join(',')}", '--', name).out
          unit = PROPERTIES.to_h { |property| [property, lines[/^#{property}=(.+)/, 1]] }
          slice = unit['Slice']
          slice ? [unit, *with_slices(slice)] : [unit]
        end
      end
    end
  end
end
