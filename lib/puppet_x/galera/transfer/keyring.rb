# frozen_string_literal: true

require 'json'
require_relative '../system/durable'
require_relative 'cluster_authority'

module PuppetX
  module Galera
    # A Galera::Keyring on a member, with the certificates that were made from it. Its file is for root alone.
    class Keyring
      PUPPET = 'puppet'
      AUTHORITIES = %w[current next previous].freeze

      # +first+: the FirstCertificate, for which the authority PUPPET stands. Without a file, the member uses that.
      def self.read(path, first)
        stored = JSON.parse(File.read(path))
        new(stored.fetch('keyring'), first, stored.fetch('made'))
      rescue Errno::ENOENT
        new(nil, first)
      rescue JSON::ParserError, KeyError
        # The parser's message would quote secrets.
        raise Puppet::Error, "#{path} is damaged: remove it, and the member gets the keys from its cluster", cause: nil
      end

      def self.from_plan(fields, first)
        new(fields.transform_values { |value| value.respond_to?(:unwrap) ? value.unwrap : value }, first)
      end

      attr_reader :fields

      def initialize(fields, first, made = nil)
        @fields = fields
        @first = first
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
        authorities.map { |one| one == PUPPET ? @first.ca_pem : made.fetch(one) }.join("\n")
      end

      def member_pem
        current == PUPPET ? @first.member_pem : made.fetch('member')
      end

      # What a donor logs in with
      def rsync_login
        ClusterAuthority.new(current).rsync_login unless current == PUPPET
      end

      # The logins that a joiner accepts; nil while a donor may have none.
      def rsync_accepted
        return if authorities.include?(PUPPET) || fields&.fetch('open_rsync', false)

        authorities.map { |one| ClusterAuthority.new(one).rsync_login }.join
      end

      def write(path)
        return Durable.unlink(path) unless fields

        Durable.write(path, JSON.generate('keyring' => fields, 'made' => made), mode: 0o600)
      end

      def inspect
        '#<Keyring>'
      end

      private

      def current
        authorities.fetch(0)
      end

      def made
        @made ||= (authorities - [PUPPET]).to_h { |one| [one, ClusterAuthority.new(one).certificate] }.merge(issue)
      end

      # A running server keeps one key for each algorithm, so only one of the same kind replaces Puppet's.
      def issue
        return {} if current == PUPPET

        { 'member' => ClusterAuthority.new(current).issue(Puppet[:certname], elliptic: @first.elliptic?) }
      end
    end
  end
end
