# frozen_string_literal: true

require 'json'
require_relative '../system/durable'
require_relative '../system/node_certificate'
require_relative 'cluster_authority'

module PuppetX
  module Galera
    # A Galera::Keyring on a member, with the certificates that were made from it. Its file is for root alone.
    class Keyring
      PUPPET = 'puppet'
      AUTHORITIES = %w[current next previous].freeze

      # Without a file, the member uses Puppet's certificates.
      def self.read(path)
        stored = JSON.parse(File.read(path))
        new(stored.fetch('keyring'), stored.fetch('made'))
      rescue Errno::ENOENT
        new(nil)
      rescue JSON::ParserError, KeyError
        # The parser's message would quote secrets.
        raise Puppet::Error, "#{path} is damaged: remove it, and the member gets the keys from its cluster", cause: nil
      end

      def self.from_plan(fields)
        new(fields.transform_values { |value| value.respond_to?(:unwrap) ? value.unwrap : value })
      end

      attr_reader :fields

      def initialize(fields, made = {})
        @fields = fields
        @made = made
      end

      def to_plan
        fields&.to_h do |name, value|
          secret = AUTHORITIES.include?(name) && value != PUPPET
          [name, secret ? Puppet::Pops::Types::PSensitiveType::Sensitive.new(value) : value]
        end
      end

      # An orchestrator whose store was set back sends an earlier revision.
      def replaces?(other)
        own = fields
        stored = other.fields
        own != stored && !(own && stored && own['origin'] == stored['origin'] && own['revision'] < stored['revision'])
      end

      def authorities
        fields&.values_at(*AUTHORITIES)&.compact || [PUPPET]
      end

      def ca_pem
        authorities.map do |one|
          next File.read(NodeCertificate.authority_path) if one == PUPPET

          @made[one] ||= ClusterAuthority.new(one).certificate
        end.join("\n")
      end

      # A running server keeps one key for each algorithm, so only one of the same kind replaces Puppet's.
      def member_pem
        current = authorities.fetch(0)
        return NodeCertificate.key + File.read(NodeCertificate.path) if current == PUPPET

        @made['member'] ||= ClusterAuthority.new(current).issue(Puppet[:certname], elliptic: NodeCertificate.elliptic?)
      end

      # After +ca_pem+ and +member_pem+, which then stay the same
      def write(path)
        return Durable.unlink(path) unless fields

        Durable.write(path, JSON.generate('keyring' => fields, 'made' => @made), mode: 0o600)
      end

      def inspect
        '#<Keyring>'
      end
    end
  end
end
