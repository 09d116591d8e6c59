# frozen_string_literal: true

module PuppetX
  module Plan
    # An `event` that the catalog waits for (`from`), with all that stands behind it in the order of the run.
    #
    # Puppet evaluates a resource that is not suitable after everything else, and what depends on it after that: as long
    # as the plan has said nothing the event is just that. So the catalog is in two parts, with all of Puppet's own
    # ordering, notifications and failures across them. No edge is added, and nothing of Puppet's is replaced.
    class Gate
      # So many resources are named in a message.
      NAMED = 5

      attr_reader :event

      # +behind+: what stands behind the event (Behind).
      def initialize(event, behind)
        @event = event
        @behind = behind
      end

      def message
        event.text
      end

      def closed?
        event.word.nil?
      end

      # What waits for the event: resources of the catalog, nearest first.
      def resources
        @resources ||= @behind.resources
      end

      def open
        event.word = :come
      end

      # The event does not come in this run. What waits for it is not evaluated: Puppet would ask the providers first,
      # and have a folder list its files, also for a resource that it then skips.
      #
      # +failed+: the resource whose failure is the reason, if one is. Else the next run makes up for it.
      def withhold(failed: nil)
        event.word = :out
        event.virtual = true
        skipped = resources
        @behind.leave_out(failed)
        return if skipped.empty?

        failed ? event.warning(because(skipped, "#{failed.ref} failed")) : event.notice(because(skipped, silence))
      end

      private

      def silence
        "#{event[:from]} did not send '#{message}' in this run (the next run tries again)"
      end

      def because(skipped, reason)
        names = skipped.first(NAMED).map(&:ref)
        names << "#{skipped.length - NAMED} more" if skipped.length > NAMED
        "skipping dependent resources because #{reason}: #{names.join(', ')}"
      end
    end
  end
end
