# frozen_string_literal: true

require 'socket'
require 'timeout'
require_relative '../../plan/cli/operator'

module PuppetX
  module Galera
    # Fills the configuration of galera::haproxy with the cluster's members. The present file is the memory: a server
    # leaves it only when the orchestrator lists a complete cluster without it.
    #
    # An error in a Deferred function would end the whole agent run, so failures are warnings.
    class HaproxyConfig
      # Not the operator's own Overdue, after which it would try the next orchestrator.
      class Overdue < Plan::Operator::Failed; end

      PLACE = /^ *# each member\n(.*?)^ *# end\n/m.freeze
      SERVER = /^  server (\S+) \[?([\h.:]+)\]?:\d+$/.freeze
      KNOWN_WRITER = /^ *# known writer: (.*\n)/.freeze
      FOREIGN_BIND = /^  bind \[?([\h.:]+)\]?:\d+ transparent$/.freeze
      SECONDS = 20
      MAX_AGE = 3600
      # HAProxy's check of the file fails with this message, and so does only this resource.
      NO_MEMBERS = %(  .alert "no member of the cluster is known yet: see the warning of this agent run"\n)
      ACCESS = "this host needs the route /plan/v1/clusters/*/overview in 'authorization' of galera::orchestrator"

      def initialize(source)
        @source = source
        @known = File.exist?(source['path']) ? File.binread(source['path']).scan(SERVER).to_h : {}
      end

      def fill(template)
        template.scan(FOREIGN_BIND).flatten.uniq.each { |address| check_bind(address.to_s) }
        members = servers.sort.each_with_index.map do |(name, address), index|
          { '{id}' => "member#{index + 1}", '{name}' => name,
            '{address}' => Addrinfo.tcp(address, @source['member_port']).inspect_sockaddr }
        end
        with_known_writer(template).gsub(PLACE) do |place|
          members.empty? ? NO_MEMBERS : members.map { |fields| place[PLACE, 1].to_s.gsub(/\{\w+\}/, fields) }.join
        end
      end

      private

      # HAProxy starts on any address, because keepalived may bring it later.
      def check_bind(address)
        wanted = Addrinfo.ip(address).ip_address
        return if Socket.ip_address_list.any? { |own| own.ip_address == wanted }

        Puppet.notice("Galera::Haproxy[#{@source['cluster']}]: this host does not have the address #{address}, so no " \
                      'client can connect there; correct it, unless keepalived moves it between the proxies')
      rescue SocketError => e
        warn_of("cannot listen on #{address}: #{e.message}")
      end

      # Only a proxy that cannot ask the watchers gets it, since each change of the file causes a reload.
      def with_known_writer(template)
        template.sub(KNOWN_WRITER) { |line| "  #{line[KNOWN_WRITER, 1]}".sub('{name}', @writer.to_s) if @writer }
      end

      # By name, the IP address
      def servers
        overview = read_overview or return @known

        rows = overview['members'].select { |row| row['address'] }
        warn_of("the orchestrator lists no address; run 'puppet agent -t' there and on the members") if rows.empty?
        listed = rows.to_h { |row| [name_of(row), address_of(row)] }.compact
        check_watchers(rows, listed)
        return listed if listed.any? && complete?(overview)

        @known.reject { |_, address| listed.value?(address) }.merge(listed)
      end

      def read_overview
        ask_orchestrator('get the members') { |api| api.overviews(@source['cluster'], MAX_AGE).first }
      end

      def ask_orchestrator(purpose)
        Timeout.timeout(SECONDS, Overdue, "the orchestrator did not answer in #{SECONDS} s") do
          yield Plan::Operator.at(@source['orchestrator'])
        end
      rescue Plan::Operator::Failed, Plan::Operator::UnknownCluster, Puppet::Error, SystemCallError => e
        warn_of("cannot #{purpose}: #{e.message}; #{@known.empty? ? ACCESS : 'it keeps those that it has'}")
        nil
      end

      # After a loss of its store, the orchestrator learns of the members one by one.
      def complete?(overview)
        overview['members'].count { |row| row['role'] } >= overview['size'].to_i
      end

      def name_of(row)
        row['certname'].gsub(/[^\w.-]/, '_')
      end

      # HAProxy would resolve a name only when it starts, and not start if that fails.
      def address_of(row)
        known = @known[name_of(row)]
        found = Addrinfo.getaddrinfo(row['address'].delete('[]'), nil, nil, :STREAM).map(&:ip_address)
        found.find { |address| address == known } || found.min_by { |address| address.count(':') }
      rescue SocketError, ArgumentError => e
        warn_of("cannot resolve #{row['address'].inspect}, the address of #{name_of(row)}: #{e.message}")
        known
      end

      # A member that is down has a closed port anyway. Without watchers, none counts as healthy.
      def worth_checking(rows)
        healthy = rows.select { |row| row['health'] == 'healthy' }
        healthy.empty? ? rows : healthy
      end

      def check_watchers(rows, addresses)
        return if check_ports(worth_checking(rows).filter_map { |row| addresses[name_of(row)] })

        writer = rows.find { |row| row['writer'] == 'writer' } or return
        @writer = name_of(writer)
        ask_orchestrator('report that it reaches none of the members') { |api| api.report_blind(@source['cluster']) }
      end

      # Returns false if all are closed.
      def check_ports(addresses)
        port = @source['health_port']
        closed = addresses.reject { |address| open?(address, port) }
        return true if closed.empty?

        warn_of("port #{port} does not answer on #{closed.join(', ')}, so the proxy has to guess; unless those " \
                "machines are down, set 'galera::watcher::health_port: #{port}' for the members, and open that port " \
                'for this host')
        closed != addresses
      end

      def open?(address, port)
        Addrinfo.tcp(address, port).connect(timeout: 2).close
        true
      rescue SystemCallError, IOError
        false
      end

      def warn_of(text)
        Puppet.warning("Galera::Haproxy[#{@source['cluster']}]: #{text}")
      end
    end
  end
end
