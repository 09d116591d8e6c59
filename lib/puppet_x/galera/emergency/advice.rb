# frozen_string_literal: true

require_relative '../mariadb/server'

module PuppetX
  module Galera
    module Emergency
      # What an agent run says about the emergency start when it cannot reach the orchestrator.
      module Advice
        module_function

        # nil if the server is Primary. +parameters+: those of the member's plan.
        def of(parameters)
          return if Server.new(parameters['service_name'] || 'mariadb').status.cluster_status == 'Primary'

          "the database server is not Primary. If the orchestrator stays away, 'puppet galera emergency_start' " \
            'shows how to start or join the cluster without it'
        end
      end
    end
  end
end
