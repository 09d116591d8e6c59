# frozen_string_literal: true

require_relative '../../plan/cli/operator'

module PuppetX
  module Galera
    module Cli
      # An error as data, for --json. The kinds are those of the Bolt tasks, and 'failed' for all other errors.
      module Failure
        def self.to_h(error)
          message = String.new(error.message, encoding: Encoding::UTF_8).scrub('?')
          { 'error' => { 'kind' => kind(error), 'message' => message } }
        end

        def self.kind(error)
          case error
          when nil then 'failed'
          when ArgumentError then 'invalid-input'
          when Plan::Operator::NotTaken then error.code == 'malformed' ? 'invalid-input' : 'refused'
          when Plan::Operator::UnknownCluster then 'unknown-cluster'
          when Plan::Operator::Failed then 'unavailable'
          else kind(error.cause)
          end
        end
      end
    end
  end
end
