# frozen_string_literal: true

require_relative '../mariadb/data_release'
require_relative 'start_watch'

module PuppetX
  module Galera
    # A Primary component uses the newest protocols that all its members support, and never goes back to older ones. So
    # once only upgraded members were in it, Galera may abort each start of a member with an older release.
    class ProtocolRefusal
      def initialize(unit:, server:, state:)
        @unit = unit
        @server = server
        @state = state
      end

      # The errors of the last start, if it ended that way; else nil.
      def find
        look = @unit.look
        return unless look.failed?

        reason = StartWatch.new(unit: @unit, server: @server).late_reason(look)
        reason if reason.match?(DataRelease::NEWER_PROTOCOL)
      end

      # systemd would repeat the start forever, and each attempt interrupts the writes of the other members.
      def end_retries
        @state.hold
        @unit.stop(patience: 0)
      end
    end
  end
end
