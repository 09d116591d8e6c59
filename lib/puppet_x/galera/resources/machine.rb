# frozen_string_literal: true

require_relative '../mariadb/data_release'
require_relative '../member/observation'
require_relative '../mariadb/server'
require_relative '../tuning/server_settings'

module PuppetX
  module Galera
    # What the providers of the acts look at and act on: the node's unit, data directory, server and hold, by the
    # resource's own parameters.
    module Machine
      private

      def unit
        @unit ||= Unit.new(resource[:service])
      end

      # Never another one than the server's: what was seen there would be wrong, and decisions rest on it.
      def datadir
        its = server.datadir
        found = Datadir.of(resource[:datadir], server)
        return found if Datadir.same?(its, found.path)

        raise Puppet::Error, "the server's configuration sets datadir = #{its}, but #{resource.ref} expects " \
                             "#{resource[:datadir]}: correct the parameter 'datadir' of galera::host"
      end

      def marks
        DataMarks.new(datadir)
      end

      def server
        @server ||= Server.new(resource[:service])
      end

      # Why the server would not be the member that the plan's file makes it, or nil.
      def contradiction
        return unless resource[:config_file]

        settings = ServerSettings.new(resource[:config_file], service: resource[:service], server: server, state: state)
        settings.contradiction.tap { @bad_settings = settings.bad_settings? }
      end

      # The cluster's plan has decided how this member starts, so the unit need not refuse it or wait for a peer.
      def allow_start
        marks.clear_forced
        return unless Components.new.unapplied_view?

        marks.note_interrupted_ddl # without the view, its zero UUID would look like rejected data
        datadir.put_view_aside
      end

      # Before a start: what the server makes of such data shows later, if at all.
      def warn_of_downgrade
        warning = DataRelease.warning(datadir.path)
        Puppet.warning("#{resource.ref}: #{warning}") if warning
      end

      def state
        @state ||= MemberState.new
      end
    end
  end
end
