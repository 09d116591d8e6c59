# frozen_string_literal: true

require_relative '../../plan/shared/table'

module PuppetX
  module Galera
    module Cli
      # A row of the overview's `replicas`, as text.
      module ReplicaStatus
        def self.line(row)
          parts = [row['state'], ("lag #{row['lag_seconds']} s" if row['lag_seconds']), row['problem']]
          Plan::Table.printable("replica #{row['name']}: #{parts.compact.join(', ')}")
        end
      end
    end
  end
end
