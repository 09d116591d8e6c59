# frozen_string_literal: true

module PuppetX
  module Galera
    module Cli
      # What the status of a rolling group shows in place of a cluster's members. Each row is one service of a node.
      module GroupStatus
        HEADING = %w[MEMBER SERVICE STATE SEEN].freeze

        def self.group?(rows)
          !rows.empty? && rows.all? { |row| row['service'] }
        end

        # '2 of 3 nodes healthy, 1 waiting for a turn'
        def self.count(rows)
          nodes = rows.reject { |row| row['state'] == 'excluded' }.group_by { |row| row['certname'] }.values
          healthy = nodes.count { |services| services.all? { |row| row['health'] == 'healthy' } }
          waiting = nodes.count { |services| services.any? { |row| row['turn'] == 'waits' } }
          all = "#{nodes.size} #{nodes.size == 1 ? 'node' : 'nodes'}"
          [healthy == nodes.size ? all : "#{healthy} of #{all} healthy",
           ("#{waiting} waiting for a turn" if waiting.positive?)].compact.join(', ')
        end

        def self.table(rows)
          [HEADING, *rows.map { |row| row.values_at('certname', 'service', 'state', 'seen') }]
        end
      end
    end
  end
end
