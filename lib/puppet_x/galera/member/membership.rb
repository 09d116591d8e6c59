# frozen_string_literal: true

require_relative '../mariadb/datadir'
require_relative '../mariadb/server'

module PuppetX
  module Galera
    # Whether this node's database is a member of a cluster, was one, or is somebody's who never had a cluster: the
    # catalog's `ensure => stopped` is for a server that nobody uses yet.
    module Membership
      module_function

      # A member records its position from its first start in a cluster on. One that runs with another data directory
      # is asked. Where neither can be told it may be a member.
      def traces?(datadir = Datadir::DEFAULT)
        server = Server.new
        places = [Datadir.of(datadir, server), Datadir.new(server.datadir)].uniq(&:path)
        return true if places.any? { |files| files.recorded_position.uuid }

        status = server.status
        status.sql != 'none' && (!status.disconnected? || places.any?(&:user_data?))
      rescue SystemCallError, Server::Unreadable, DatadirLibrary::Unavailable
        true
      end
    end
  end
end
