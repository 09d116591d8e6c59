# frozen_string_literal: true

module PuppetX
  module Plan
    # What stands behind events that the catalog waits for (Gate): all that depends on them, containers included.
    #
    # As in Traversal, everything used here is a public method of Puppet, and pinned in traversal_spec.rb.
    class Behind
      WHIT = Traversal::WHIT

      attr_reader :events

      def initialize(events, transaction)
        @events = events
        @transaction = transaction
      end

      # Nearest first.
      def resources
        vertices.grep_v(WHIT)
      end

      # Each after those that it depends on.
      def in_order
        known = vertices.to_h { |vertex| [vertex, true] }.compare_by_identity
        blockers = vertices.to_h { |vertex| [vertex, graph.direct_dependencies_of(vertex).count { |one| known[one] }] }
        free = vertices.select { |vertex| blockers[vertex].zero? }
        free.each do |vertex|
          graph.direct_dependents_of(vertex).each { |other| free << other if (blockers[other] -= 1).zero? }
        end
        free.grep_v(WHIT)
      end

      # Was something notified here that Puppet has not refreshed yet? A container hears of each change in it, and most
      # often there is nobody to pass that on to.
      def refresh_due?
        notified = (events + vertices).select { |vertex| notified?(vertex) }
        notified.each do |vertex|
          return true unless vertex.is_a?(WHIT) || events.include?(vertex)

          edges = graph.adjacent(vertex, direction: :out, type: :edges)
          notified.concat(edges.select(&:callback).map(&:target) - notified)
        end
        false
      end

      # It is never evaluated in this run, and so reported as skipped. +failed+: the dependency that is the reason.
      def leave_out(failed)
        vertices.each do |vertex|
          skip(vertex, failed) unless vertex.is_a?(WHIT)
          graph.remove_vertex!(vertex)
        end
      end

      private

      def vertices
        @vertices ||= events.flat_map { |event| graph.tree_from_vertex(event).keys }.uniq(&:object_id)
      end

      def graph
        @transaction.relationship_graph
      end

      def notified?(vertex)
        @transaction.event_manager.queued_events(vertex) { return true }
        false
      end

      def skip(resource, failed)
        status = @transaction.resource_status(resource)
        status.skipped = true
        status.failed_dependencies = [failed] if failed
        @transaction.persistence.copy_skipped(resource.ref)
      end
    end
  end
end
