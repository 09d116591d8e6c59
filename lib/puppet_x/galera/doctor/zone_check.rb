# frozen_string_literal: true

module PuppetX
  module Galera
    module Doctor
      # Finds the segments whose loss would leave the other members without a quorum.
      class ZoneCheck
        # +rows+: the members in the overview. +results+: those of their MemberChecks, by certname.
        def initialize(rows, results)
          @servers = rows.select { |row| row['role'] && row['address'] }
          @facts = @servers.filter_map { |row| results.dig(row['certname'], 'facts') }
        end

        # The doctor reports a server without a result as unchecked.
        def findings
          return [] if @facts.empty? || @facts.size < @servers.size || weights.size < 2

          weights.select { |_, weight| weight * 2 >= total }.map do |segment, weight|
            { 'check' => 'weight', 'code' => 'zones',
              'text' => "gmcast.segment #{segment} has #{weight} of #{total} votes: its loss stops the cluster",
              'next' => 'give each zone less than half, and leave segment 0 to an arbitrator (docs/zones.md)' }
          end
        end

        private

        def total
          @facts.map { |facts| facts['wsrep_cluster_weight'].to_i }.max.to_i
        end

        # The weight that no server has belongs to arbitrators, which are in segment 0.
        def weights
          all = Hash.new(0)
          @facts.each { |facts| all[facts['gmcast.segment'].to_i] += facts['pc.weight'].to_i }
          rest = total - all.values.sum
          all[0] += rest if rest.positive?
          all
        end
      end
    end
  end
end
