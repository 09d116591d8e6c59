# frozen_string_literal: true

require_relative '../../plan/cli/operator'

module PuppetX
  module Galera
    # For commands that call the orchestrator through a Plan::Operator.
    module OperatorErrors
      private

      # Raises the operator's errors as Puppet::Error, with the original as its cause, from which Bolt tasks take the
      # kind. +note+ is appended if the orchestrator cannot be reached or does not know the cluster.
      def with_puppet_errors(note = nil)
        yield
      rescue Plan::Operator::NotTaken => e
        help = e.code == 'refused' ? 'nothing was changed' : e.help # the name of the plan's action helps no operator
        raise Puppet::Error, [e.message, help].reject { |text| text.to_s.empty? }.join('; ')
      rescue Plan::Operator::Failed, Plan::Operator::UnknownCluster => e
        raise Puppet::Error, [e.message, note].compact.join('; ')
      end
    end
  end
end
