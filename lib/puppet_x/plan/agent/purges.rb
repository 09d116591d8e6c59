# frozen_string_literal: true

module PuppetX
  module Plan
    # The ways in which a catalog removes what it does not declare: folders with `purge`, `resources` and `tidy`. What
    # a manifest itself declares absent is none of them.
    class Purges
      # After `resources` and `tidy` have generated their resources, and before the traversal begins.
      def initialize(catalog)
        resources = catalog.resources
        @folders = resources.select { |resource| resource.type == :file && resource.purge? && resource.recurse? }
        @removals = resources.select { |resource| resource.purging? || tidied?(resource) }
      end

      def any?
        !(@folders.empty? && @removals.empty?)
      end

      # +needs+: see Needs. A folder finds its children only when it is evaluated.
      def spare(needs)
        @removals.select { |resource| needs.resource?(resource) }.each { |resource| keep(resource) }
        filter = Module.new do
          define_method(:eval_generate) do
            super().reject { |file| file[:ensure] == :absent && (needs.path?(file[:path]) || needs.data?(file[:path])) }
          end
        end
        @folders.each { |folder| folder.extend(filter) }
      end

      private

      # Puppet does not mark these as purging. They have the tags of their `tidy`, and no place in a manifest.
      def tidied?(resource)
        resource.type == :file && resource.line.nil? && resource[:ensure] == :absent && resource.tagged?('tidy')
      end

      # Another process of the catalog may have spared it already.
      def keep(resource)
        resource.delete(:ensure) if resource.parameter(:ensure)
      end
    end
  end
end
