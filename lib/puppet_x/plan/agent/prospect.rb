# frozen_string_literal: true

module PuppetX
  module Plan
    # Whether Puppet would change anything, were it to evaluate now what stands behind some events (Behind). It only
    # looks, in the order of the run, and no further than to the first change: what comes after that may depend on it.
    #
    # What cannot be told counts as a change. So does a notification that waits for somebody there.
    class Prospect
      def initialize(behind, transaction)
        @behind = behind
        @transaction = transaction
      end

      def change?
        return true if @behind.refresh_due?

        before = prefetched
        found = @behind.in_order.any? { |resource| changes?(resource) }
        # Somebody else may change it before we do.
        forget_prefetched(before) if found
        found
      end

      private

      def changes?(resource)
        return false if resource.noop? || left_out?(resource)
        return true unless resource.suitable?

        @transaction.prefetch_if_necessary(resource)
        resolve(resource)
        [resource, *generated(resource)].any? { |one| out_of_sync?(one) }
      rescue StandardError => e
        Puppet.debug { "#{resource.ref} cannot be checked yet: #{e.message}" }
        true
      end

      # By tags, a schedule, or because it is virtual.
      def left_out?(resource)
        unwanted = resource.catalog.host_config? ? @transaction.skip_tags.to_a : []
        resource.virtual? || @transaction.missing_tags?(resource) || (unwanted.any? && resource.tagged?(*unwanted)) ||
          !@transaction.resource_harness.scheduled?(resource)
      end

      # Files of a recursive folder.
      def generated(resource)
        resource.respond_to?(:eval_generate) ? Array(resource.eval_generate) : []
      end

      # As Puppet::Transaction::ResourceHarness decides it: of what is absent only `ensure` counts.
      def out_of_sync?(resource)
        current = resource.retrieve_resource.to_hash
        properties = resource.present?(current) ? resource.properties : [resource.parameter(:ensure)].compact
        properties.any? { |property| differs?(property, current[property.name]) }
      end

      def differs?(property, value)
        property.should && !property.noop && !property.safe_insync?(value) ? true : false
      end

      # Puppet calls a function that the catalog leaves to the agent (Deferred) just before it evaluates the resource.
      def resolve(resource)
        deferred = resource.parameters.values.select { |one| one.value.class.name.to_s.end_with?('::DeferredValue') }
        deferred.each { |parameter| parameter.value = parameter.value.resolve }
      end

      # ---- providers that look at all of their resources at once

      # Those that have done so, as [type, name].
      def prefetched
        looked.flat_map { |all| all.flat_map { |type, names| names.keys.map { |name| [type, name] } } }.uniq
      end

      def looked
        [@transaction.prefetched_providers, @transaction.prefetch_failed_providers]
      end

      # They are to look again, but for those of +others+.
      def forget_prefetched(others)
        (prefetched - others).each do |type, name|
          looked.each { |all| all[type].delete(name) }
          @transaction.catalog.resources.each do |resource|
            resource.provider = name if resource.type == type && resource.provider&.class&.name == name
          end
        end
      end
    end
  end
end
