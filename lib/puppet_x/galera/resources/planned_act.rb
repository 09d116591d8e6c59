# frozen_string_literal: true

require_relative '../../plan/agent/run_id'
require_relative 'machine'
require_relative '../drain/stop_obstacle'

module PuppetX
  module Galera
    # What the providers of planned work share. Their resources have the parameters `service`, `run` and `members`.
    module PlannedAct
      include Machine

      private

      # A plan asks again for what a killed agent run left unfinished, although its reasons may be gone by then.
      def outdated?
        !resource[:run].nil? && resource[:run] != Plan::RunId.of(resource.catalog)
      end

      # Why the server must not be stopped now, or nil
      def obstacle
        StopObstacle.new(unit: unit, server: server).reason(members: resource[:members])
      end
    end
  end
end
