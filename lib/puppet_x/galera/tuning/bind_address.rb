# frozen_string_literal: true

require 'socket'
require_relative '../mariadb/option'

module PuppetX
  module Galera
    module Tuning
      # The bind-address of the site's own option files, beside the plan's line that opens all addresses.
      class BindAddress
        # As the plan aligns it. A line from override_options has single spaces.
        PLANS_LINE = /^bind-address {2,}= /.freeze

        # +config_file+: the plan's option file, which need not exist.
        def initialize(server, config_file)
          @server = server
          @text = File.file?(config_file) ? File.binread(config_file) : ''
        end

        # Whether the plan's file must leave the address to the site. Once a server listens on all addresses, clients
        # may use any of them, so the plan's line goes only while the server still runs with the site's.
        def stays?(answers:)
          return false unless site
          return true unless @text.match?(PLANS_LINE)

          answers && @server.execute("SELECT @@bind_address;\n").chomp == site
        end

        # The site's address, if the plan's line is in force instead.
        def overridden
          site if @text.match?(PLANS_LINE) && own.length == 1 && all.last == own.last && site != own.last
        end

        private

        # Distributions ship loopback, and 0.0.0.0 would close IPv6 on a member that needs it.
        def site
          others = all
          own.each { |value| others.delete_at(others.rindex(value) || others.length) }
          address = others.last
          address if address && address != '0.0.0.0' && !address.split(',').all? { |one| loopback?(one.strip) }
        end

        def all
          values(@server.options)
        end

        def own
          values(@text.lines)
        end

        def values(texts)
          options = texts.map { |text| Option.new(text) }.select { |option| option.sets?('bind_address', 'bind') }
          options.map { |option| option.value.to_s.strip.delete('"\'') }
        end

        # A name that does not resolve stays, since a failure of DNS must not open all addresses.
        def loopback?(host)
          host != '*' && Addrinfo.getaddrinfo(host, nil).all? { |one| one.ipv4_loopback? || one.ipv6_loopback? }
        rescue SocketError
          false
        end
      end
    end
  end
end
