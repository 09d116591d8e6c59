# frozen_string_literal: true

require_relative '../member/peer_probe'
require_relative '../member/watcher_report'
require_relative '../system/reach'

module PuppetX
  module Galera
    # What a planned stop of this member's server has to wait for.
    #
    # A state transfer between two other members cannot be seen from here. The cluster's plan gives no turn during one.
    class StopObstacle
      # Most schema changes take a moment. Only one that outlasts these checks is an obstacle.
      CHECKS = 5
      POLL = 0.25
      # Comments may come first, and so may the executable comments of a dump. Appliers show the statement as well.
      DDL = '(?is)^(?:\s|/[*]M?!\d*|/[*].*?[*]/|(?:--|#)[^\n]*\n)*+(?:SET\s+STATEMENT\s.*?\sFOR\s+)?' \
            '(?:ALTER|CREATE|DROP|RENAME|TRUNCATE|OPTIMIZE|REPAIR)\b(?!\s+(?:OR\s+REPLACE\s+)?TEMPORARY\b)'
      # The statement itself stays in the server: it may contain a password.
      SCHEMA_CHANGE = 'SET SESSION wsrep_on = OFF; SELECT ID, TIME FROM information_schema.PROCESSLIST ' \
                      "WHERE INFO REGEXP '#{DDL.gsub('\\') { '\\\\' }}' ORDER BY TIME DESC LIMIT 1;\n"
      DESYNC = "SET SESSION wsrep_on = OFF; SELECT @@GLOBAL.wsrep_desync;\n"

      def initialize(unit:, server:)
        @unit = unit
        @server = server
      end

      # A sentence, or nil if the server may be stopped. +members+: how many its Primary component must have.
      def reason(members:)
        return unless @unit.look.running?
        return 'a state transfer is under way' if Reach.transferring?(PeerProbe::PORT)

        status = @server.status
        return unless status.cluster_status == 'Primary'

        quorum(status, members) || transfer(status.local_state) || schema_change
      rescue Puppet::Error => e
        raise unless status

        "cannot check for a schema change: #{e.message}"
      end

      private

      # After a clean stop, any weight is a quorum.
      def quorum(status, members)
        if status.cluster_size < members
          "its component has #{status.cluster_size} of the #{members} members that it needs"
        elsif members > 1 && status.weight && status.weight == status.cluster_weight
          'the others have no quorum without it until pc.weight is above 0 on one of them'
        end
      end

      # An operator's wsrep_desync does not end by itself. Nor may a lock that the watcher takes for a fault.
      def transfer(state)
        case state
        when /\AJoin/ then "it is still catching up with the cluster (#{state})"
        when /\ADonor/
          return if WatcherReport.new.codes.include?('member_desynced')

          'it is a donor, or is desynced for a backup' unless @server.execute(DESYNC).strip == '1'
        end
      end

      def schema_change
        id = seconds = nil
        CHECKS.times do |check|
          Kernel.sleep(POLL) if check.positive?
          id, seconds = @server.execute(SCHEMA_CHANGE).split
          break unless id
        end
        "a schema change has been running for #{seconds} s (thread #{id} in SHOW PROCESSLIST)" if id
      end
    end
  end
end
