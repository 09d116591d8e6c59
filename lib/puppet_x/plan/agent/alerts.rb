# frozen_string_literal: true

require 'json'
require 'socket'
require 'timeout'
require_relative '../shared/table'

module PuppetX
  module Plan
    # The active alerts of the orchestrator on this host.
    module Alerts
      REQUEST = "GET /status/v1/services/plan-orchestrator HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
      TIMEOUT = 10

      module_function

      # One message for each. It is an alert, too, if the daemon does not answer on its control socket.
      def at(socket)
        response = Timeout.timeout(TIMEOUT) { UNIXSocket.open(socket) { |daemon| (daemon << REQUEST).read } }
        alerts = JSON.parse(response.partition("\r\n\r\n").last).fetch('active_alerts')
        alerts.map { |alert| Table.printable(alert.fetch('message')) }
      rescue SystemCallError, Timeout::Error, JSON::ParserError, KeyError => e
        ["plan-orchestrator does not report its status (#{Table.printable(e.message)}): " \
         "see 'journalctl -u plan-orchestrator'"]
      end
    end
  end
end
