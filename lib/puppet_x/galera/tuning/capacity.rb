# frozen_string_literal: true

require 'etc'
require_relative '../system/command'
require_relative '../system/disk'
require_relative '../system/kernel_files'

module PuppetX
  module Galera
    module Tuning
      # What the machine offers a service, which need not be running. Sizes are bytes.
      class Capacity
        PROPERTIES = %w[MemoryMax MemoryHigh MemoryLimit CPUQuotaPerSecUSec Slice].freeze
        SECONDS = { 'us' => 1e-6, 'ms' => 1e-3, 's' => 1.0, 'min' => 60.0 }.freeze
        # A container sees its own limits at the top of the hierarchy, in version 2 or 1.
        MEMORY_GROUPS = [KernelFiles::CGROUPS, "#{KernelFiles::CGROUPS}/memory"].freeze
        CPU_FILES = [%w[cpu.max], %w[cpu/cpu.cfs_quota_us cpu/cpu.cfs_period_us]].freeze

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

        def cores
          quotas = units.map { |unit| seconds(unit['CPUQuotaPerSecUSec'].to_s) } + CPU_FILES.map { |one| quota(one) }
          [Etc.nprocessors, *quotas.select(&:positive?).map(&:ceil)].min.to_i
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
          lines = Command.run('systemctl', 'show', "--property=#{PROPERTIES.join(',')}", '--', name).out
          unit = PROPERTIES.to_h { |property| [property, lines[/^#{property}=(.+)/, 1]] }
          slice = unit['Slice']
          slice ? [unit, *with_slices(slice)] : [unit]
        end

        # systemd prints "1min 4s" or "1.500000s".
        def seconds(text)
          text.split.sum(0.0) { |part| part.to_f * SECONDS.fetch(part[/[a-z]+/].to_s, 0.0) }
        end

        def quota(files)
          time, period = files.flat_map { |name| @kernel.read("#{KernelFiles::CGROUPS}/#{name}").split }
          period ? time.to_f / Integer(period) : 0.0
        end
      end
    end
  end
end
