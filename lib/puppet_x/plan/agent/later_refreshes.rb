# frozen_string_literal: true

require_relative 'kept'
require_relative 'relationships'
require_relative '../shared/rich_data'

module PuppetX
  module Plan
    # Warns of `notify` and `subscribe` in the requests of a cluster's member. Later runs repair what a plan has
    # requested, with these relationships and without asking the plan, so all members could restart at once.
    #
    # Only the agent can tell: it knows the references, and which services the plan has taken over.
    class LaterRefreshes
      def initialize(run)
        @run = run
        @requested = []
      end

      # +descriptions+: a batch that the plan requests in this run.
      def note(descriptions)
        @requested.concat(descriptions.reject { |one| refreshes(one).empty? }.map { |one| reference(one) })
      end

      # At the end of the run, because the plan may have requested a resource again without the relationship.
      def warnings
        return [] if @requested.empty? || @run.leaving?

        status = @run.status
        return [] unless status['orchestrated']

        kept = Kept.new(status['desired'] || [], @run.takeover).descriptions.to_h { |one| [reference(one), one] }
        pairs = kept.slice(*@requested).values.flat_map { |one| refreshes(one) }.uniq
        pairs.select { |source, target| repaired?(kept[source]) && refreshed?(target, kept) }
             .map { |source, target| warning(source, target) }
      end

      private

      # The references of source and target, for each refresh that the resource declares.
      def refreshes(description)
        given = (description['parameters'] || {}).slice('notify', 'subscribe')
        relations = Relationships.take(RichData.decode(given))
        own = [reference(description)]
        targets = relations['notify'].map { |other| Relationships.text(other) }
        sources = relations['subscribe'].map { |other| Relationships.text(other) }
        own.product(targets) + sources.product(own)
      rescue Puppet::Error, ArgumentError, TypeError, NoMethodError
        [] # Batch fails such a resource, with the reason
      end

      def reference(description)
        Relationships.reference(description['type'].to_s, description['title'].to_s)
      end

      def repaired?(description)
        !description.nil? && description.dig('parameters', 'refreshonly').to_s != 'true'
      end

      # The refresh of an `event`, or of a service that the plan has taken over, only informs the plan.
      def refreshed?(target, kept)
        return false if target.start_with?('Event[')
        return Puppet::Type.type(target[/\A[^\[]*/])&.method_defined?(:refresh) if kept.key?(target)

        resource = Relationships.in_catalog(@run.host.catalog, target)
        resource.respond_to?(:refresh) && !@run.takeover.covers?(resource.type, resource.name)
      end

      def warning(source, target)
        "a later run that repairs #{source} will refresh #{target} without asking the plan, so outside of any turn. " \
          "Remove 'notify' or 'subscribe' from the plan's request, and let the plan request an Exec in its turn"
      end
    end
  end
end
