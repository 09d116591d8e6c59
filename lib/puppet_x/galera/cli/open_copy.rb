# frozen_string_literal: true

require 'shellwords'
require_relative '../system/account_files'
require_relative '../../plan/cli/noop_actions'
require_relative '../member/kept_copies'
require_relative '../member/workspace'
require_relative '../mariadb/server'
require_relative '../mariadb/private_server'
require_relative '../mariadb/server_unit'

module PuppetX
  module Galera
    module Gate
      # `puppet galera open_copy`: a private server on data that this member has kept aside. It deletes nothing.
      class OpenCopy
        def initialize(service:, noop:)
          @service = service
          @noop = noop
          @unit = Snapshot::ServerUnit.new('galera-kept-copy.service', 'Kept copy of the Galera data')
        end

        # +path+: nil for the only copy.
        def open(path)
          directory = choose(path)
          return preview("starts a private server on #{directory}", directory) if @noop

          @unit.stop
          socket = @unit.start(directory, owner, Snapshot::PrivateServer.beside(directory))
          { 'done' => true, 'directory' => directory, 'socket' => socket, 'said' => instructions(directory, socket) }
        end

        def close
          return preview('stops the private server; the copy stays', nil) if @noop

          said = @unit.active? ? 'The private server has stopped. The copy stays.' : 'No kept copy is open.'
          @unit.stop
          { 'done' => true, 'directory' => nil, 'socket' => nil, 'said' => [said] }
        end

        private

        def preview(effect, directory)
          { 'done' => false, 'directory' => directory, 'socket' => nil,
            'said' => [effect, Plan::NoopActions::UNCHANGED] }
        end

        # Only a listed copy is opened: a second server must never run on the live data.
        def choose(path)
          all = copies
          raise Puppet::Error, "This node keeps no copy: 'puppet galera status' names those that do" if all.empty?

          found = path ? all.find { |one| File.identical?(one, path) } : (all.first if all.size == 1)
          raise Puppet::Error, "Name one of this member's kept copies: #{all.join(', ')}" unless found

          obstacle = Snapshot::ServerUnit.obstacle(found)
          obstacle ||= 'is on a share that root cannot read' unless File.executable?(found)
          raise Puppet::Error, "#{found} #{obstacle}: move it, and leave a link in its place" if obstacle

          found
        end

        def copies
          datadir.exist? ? KeptCopies.new(datadir).paths + Restore::Workspace.new(datadir.path).old_data : []
        end

        def datadir
          @datadir ||= Datadir.new(Server.new(@service).datadir)
        end

        # Not the copy's owner: the copy may be a link to a directory of root.
        def owner
          AccountFiles.of(datadir.path).user
        end

        def instructions(directory, socket)
          options = "--no-defaults --socket=#{socket.shellescape}"
          ["A private server has the data in #{directory}. The cluster is unchanged.", '',
           "Connect:       mariadb #{options}",
           "Save a table:  mariadb-dump #{options} --max-allowed-packet=1G SCHEMA TABLE > TABLE.sql",
           'Stop it:       puppet galera open_copy --close']
        end
      end
    end
  end
end
