# frozen_string_literal: true

require 'json'

module PuppetX
  module Plan
    # The state file of a plan process, as far as it says which process that is.
    class StoredState
      attr_reader :file, :certname, :reference, :plan, :cluster

      # How many messages the process has had from its orchestrator.
      attr_reader :received

      # Those of this certname. The engine reports a damaged file when it opens it; here it counts as no process.
      def self.all
        directory = File.join(Puppet[:statedir], 'galera')
        states = Dir.glob('*.json', base: directory).sort.filter_map { |name| read(File.join(directory, name)) }
        states.select { |state| state.certname == Puppet[:certname] }
      end

      def self.read(file)
        new(file, JSON.parse(File.read(file, encoding: 'UTF-8')))
      rescue SystemCallError, JSON::ParserError, KeyError, TypeError, NoMethodError => e
        Puppet.debug { "#{file} is not a valid state file: #{e.message}" }
        nil
      end
      private_class_method :read

      def initialize(file, state)
        @file = file
        @certname, @reference = state.fetch('process').fetch_values('certname', 'resource')
        @plan = state.fetch('plan')
        @cluster, @received = state.fetch('conversation').fetch_values('cluster', 'received')
        @variables = state.dig('engine', 'processes', 0, 'variables') || {}
      end

      def variable(name)
        @variables.dig(name, 'value')
      end
    end
  end
end
