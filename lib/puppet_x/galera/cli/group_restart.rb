# frozen_string_literal: true

module PuppetX
  module Galera
    module Cli
      # Follows an operator's restart of a rolling group.
      class GroupRestart
        # +progress+: a Progress. +patience+: seconds to wait for the next node. +member+: a certname, or nil for all.
        def initialize(progress, patience, member)
          @progress = progress
          @patience = patience
          @member = member
        end

        # Returns nil when all are back, and otherwise the last overview: a node has failed or is late, or somebody has
        # cancelled the restart.
        def follow(overview)
          failing = failures(overview).select(&:last)
          until (left = remaining(overview)).empty?
            overview = @progress.follow(@patience) { |now| remaining(now) != left || ended?(now, failing) }
            return overview if remaining(overview) == left || ended?(overview, failing)
          end
        end

        private

        def rows(overview)
          overview['members'].select { |row| [nil, row['certname']].include?(@member) }
        end

        def remaining(overview)
          rows(overview).select { |row| row['order'] || row['turn'] == 'has' }
                        .map { |row| row.values_at('certname', 'resource') }
        end

        # A node that has failed before the command may be the reason for it. It counts again when it has restarted.
        def failures(overview)
          rows(overview).select { |row| row['health'] == 'degraded' }
                        .map { |row| row.values_at('certname', 'resource', 'order') }
        end

        def ended?(overview, failing)
          (failures(overview) - failing).any? || rows(overview).any? { |row| row['order'] == 'cancelled' }
        end
      end
    end
  end
end
