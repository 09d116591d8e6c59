# frozen_string_literal: true

require_relative '../mariadb/unit'
require_relative '../system/durable'

module PuppetX
  module Galera
    # Makes a running server read a changed certificate. A marker file exists until it has, so a later run tries again.
    class Reload
      # Yields to a server that takes SQL. Returns whether no server uses the old files any more: one that is starting
      # has read them, and takes no SQL yet.
      def self.in_server(server, service)
        status = server.status
        return !(service && Unit.new(service).look.running?) if status.sql == 'none'
        unless status.sql == 'ok'
          raise Puppet::Error, "the database server still uses its old certificate: #{status.reason}"
        end

        yield status
        true
      end

      def initialize(marker)
        @marker = marker
      end

      # Before the files change. +in_use+: the certificate that the server has now.
      def request(in_use = '')
        Durable.write(@marker, in_use) unless pending?
      end

      def pending?
        File.exist?(@marker)
      end

      def in_use
        File.read(@marker) if File.size?(@marker)
      end

      # The block reloads, and returns whether that is complete.
      def attempt
        Durable.unlink(@marker) if pending? && yield
      end
    end
  end
end
