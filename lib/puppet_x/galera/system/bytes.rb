# frozen_string_literal: true

module PuppetX
  module Galera
    module Backup
      # Sizes for people, in decimal units.
      module Bytes
        UNITS = { 'TB' => 10**12, 'GB' => 10**9, 'MB' => 10**6, 'kB' => 10**3 }.freeze

        module_function

        # '1.2 GB'
        def text(bytes)
          name, unit = unit_for(bytes)
          "#{(bytes.to_f / unit).round(1)} #{name}"
        end

        # '1.2 of 2.0 GB'
        def share(done, total)
          total = [done, total].max
          "#{(done.to_f / unit_for(total).last).round(1)} of #{text(total)}"
        end

        def unit_for(bytes)
          UNITS.find { |_, unit| bytes >= unit } || UNITS.to_a.last
        end
      end
    end
  end
end
