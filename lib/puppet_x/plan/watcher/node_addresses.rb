# frozen_string_literal: true

require 'socket'

module PuppetX
  module Plan
    # Lets the parameters of a stored catalog follow the node to a new IP address. A compiler would take that from the
    # facts, but a run of the watcher does without one.
    module NodeAddresses
      module_function

      # For each parameter that is an address of this node: its interface, and all addresses that this has now.
      def locate(parameters)
        interfaces = by_interface
        parameters.filter_map do |name, value|
          interface, addresses = interfaces.find { |_, all| all.include?(value) }
          [name, { 'interface' => interface, 'addresses' => addresses }] if interface
        end.to_h
      end

      # Replaces an address that the node has lost by a new one of the same interface and IP version. An address that
      # was there before is no replacement: the lost one may be a second address that is not up yet.
      def follow(parameters, located)
        interfaces = by_interface
        moved = located.filter_map do |name, place|
          old = parameters[name]
          next if interfaces.values.flatten.include?(old)

          added = interfaces.fetch(place['interface'], []) - place['addresses']
          successor = added.find { |address| address.include?(':') == old.include?(':') }
          [name, successor] if successor
        end
        parameters.merge(moved.to_h)
      end

      def by_interface
        usable = Socket.getifaddrs.select { |one| one.addr&.ip? && !link_local?(one.addr) }
        usable.group_by { |one| text(one.name) }.transform_values { |all| all.map { |one| text(one.addr.ip_address) } }
      end

      # Ruby returns binary strings, which a catalog would turn into Binary values.
      def text(bytes)
        bytes.dup.force_encoding(Encoding::UTF_8).scrub
      end

      def link_local?(address)
        address.ipv6_linklocal? || address.ip_address.start_with?('169.254.')
      end
      private_class_method :by_interface, :text, :link_local?
    end
  end
end
