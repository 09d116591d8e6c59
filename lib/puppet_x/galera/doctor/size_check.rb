# frozen_string_literal: true

require_relative '../tuning/chosen_sizes'

module PuppetX
  module Galera
    module Doctor
      # Proposes sizes where a server runs with less than half of what a new member would choose.
      class SizeCheck
        SHIFTS = { 'K' => 10, 'M' => 20, 'G' => 30, 'T' => 40 }.freeze

        # +running+: the server's Facts.
        def initialize(running, chosen, capacity)
          @running = running
          @chosen = chosen
          @capacity = capacity
        end

        # Pairs of a problem and its fix
        def problems
          sizes = proposals
          return [] if sizes.empty?

          settings = sizes.map do |name, value|
            name == Tuning::Sizes::GCACHE ? "#{name}=#{value} in wsrep_provider_options" : "#{name} = #{value}"
          end
          [["has settings that are small for its machine: #{sizes.keys.join(', ')}",
            "set #{settings.join(', ')} (docs/sizing.md#existing-members)"]]
        end

        private

        def proposals
          Tuning::Sizes.for(@capacity, own_memory: @running[Tuning::Sizes::POOL].to_i).select do |name, value|
            @running.key?(name) && number(@running[name]) * 2 < number(value) && !@chosen.set_by_user?(name)
          end
        end

        def number(text)
          text.to_i << SHIFTS.fetch(text[-1].to_s.upcase, 0)
        end
      end
    end
  end
end
