# frozen_string_literal: true

require 'json'
require_relative 'batch'
require_relative 'needs'
require_relative 'purges'

module PuppetX
  module Plan
    # What a plan put in place in earlier runs and keeps so in every run: its configuration file, for instance. Not what
    # it acts with, nor what it has taken over. A command is run again only if its condition or a refresh says so.
    #
    # It is not in the catalog until the catalog's own resources are done, and yet must not be purged by them.
    class Kept
      # Each says whether an `exec` is to be run.
      CONDITIONS = %w[creates onlyif unless].freeze

      # What a state file says that its process wants; for a run in which the process itself cannot be asked.
      def self.desired_in(state_file)
        state = JSON.parse(File.read(state_file, encoding: 'UTF-8'))
        Array(state.dig('engine', 'desired')).grep(Hash)
      rescue SystemCallError, JSON::ParserError, TypeError, NoMethodError => e
        Puppet.debug { "cannot read the plan's resources from #{state_file}: #{e.message}" }
        []
      end

      # As the session describes resources.
      attr_reader :descriptions

      def initialize(desired, takeover)
        @desired = desired
        kept = desired.reject { |one| Batch.act?(one['type'].to_s) || taken_over?(one, takeover) }
        @descriptions = kept.map { |one| unconditional?(one) ? only_refreshed(one) : one }
      end

      # Before the traversal of the catalog begins. +own+: the files of the process itself, as a part of Needs.
      # A recursive folder leaves alone what it finds a resource for among the vertices of the catalog.
      def protect(host, own)
        kept = descriptions.filter_map { |description| resource(description) }
        files, others = kept.partition { |resource| resource.type == :file }
        files.each { |file| host.catalog.add_vertex(file) }
        purges = Purges.new(host.catalog)
        return unless purges.any?

        names = others.group_by(&:type).transform_values { |resources| resources.map(&:name) }
        purges.spare(Needs.new([own, { files: files.map { |file| file[:path] }, resources: names }, *of_types(host)]))
      end

      private

      # What providers create: those of the requested resources, and those with which the plan may act.
      def of_types(host)
        uses = @desired.map { |description| description.values_at('type', 'parameters') } +
               Array(host[:acts_by]).map { |type| [type, host[:parameters]] }
        uses.filter_map do |type, parameters|
          klass = Puppet::Type.type(type.to_s.downcase.to_sym)
          klass.plan_needs(parameters || {}) if klass.respond_to?(:plan_needs)
        end
      end

      def unconditional?(description)
        description['type'].to_s.casecmp?('exec') && (description['parameters'] || {}).values_at(*CONDITIONS).none?
      end

      def only_refreshed(description)
        description.merge('parameters' => (description['parameters'] || {}).merge('refreshonly' => true))
      end

      def taken_over?(description, takeover)
        names = [description['title'], *(description['parameters'] || {}).values_at('name', 'path')]
        names.any? { |name| takeover.covers?(description['type'].to_s, name) }
      end

      # Only to be compared with; it is never applied.
      def resource(description)
        parameters = RichData.decode(description['parameters'] || {}).transform_keys(&:to_s)
        Batch.instance(description['type'].to_s, description['title'].to_s, parameters)
      rescue Puppet::Error, ArgumentError, TypeError, NoMethodError => e
        Puppet.debug { "#{description['type']}[#{description['title']}] cannot be created: #{e.message}" }
        nil
      end
    end
  end
end
