# frozen_string_literal: true

require_relative '../mariadb/datadir'
require_relative '../mariadb/server'

module PuppetX
  module Galera
    # The value of the fact `galera`: what this node's database is in its cluster, as cheaply as can be said. Nothing
    # is recovered for it, so that after a crash the position is unknown here; plans look closer (Observation).
    class MemberFact
      def initialize(server = Server.new)
        @server = server
      end

      # provider_version::  of the Galera library, while the server runs
      # cluster_name::      as the members call it among themselves, while the server runs
      # cluster_status::    Primary or non-Primary, while the server runs
      # cluster_size::      members of its component, while the server runs
      # local_state::       Synced, Donor/Desynced, …, while the server runs
      # state_uuid::        of the history that its data belongs to
      # seqno::             the last transaction that it has; -1 when that is not known
      # safe_to_bootstrap:: whether it was the last one to leave
      #
      # nil where no database was ever in a cluster, and for a user who may not see that.
      def value
        of_member
      rescue Errno::EACCES, Server::Unreadable
        raise if Process.uid.zero?
      rescue DatadirLibrary::Unavailable
        nil # on a member, the plan's resource reports that
      end

      private

      def of_member
        datadir = Datadir.new(@server.datadir)
        return nil unless datadir.exist? && datadir.grastate?

        status = @server.status
        recorded = datadir.recorded_position
        status.to_h.slice(:provider_version, :cluster_name, :cluster_status, :cluster_size, :local_state)
              .merge(state_uuid: status.state_uuid || recorded.uuid, seqno: status.seqno || recorded.seqno,
                     safe_to_bootstrap: datadir.safe_to_bootstrap?)
              .compact.transform_keys(&:to_s)
      end
    end
  end
end
