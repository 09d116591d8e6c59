# frozen_string_literal: true

module PuppetX
  module Plan
    # Decides what a run leaves for galera-watch: the card, the catalog for its runs, and why this run could not help.
    # A failure to write them is a warning, and the run goes on.
    class WatcherBriefing
      def initialize(run)
        @run = run
        @host = run.host
      end

      # When the catalog's own resources are done. Only a regular run that may change things approves a catalog.
      def before_plan
        @cluster = @run.status['cluster'] unless @run.noop?
        return if @host.watcher_run? || (@run.noop? && Puppet[:noop])

        with_card do |card|
          next card.catalog.remove if @run.leaving? || @run.noop?

          update(card.catalog)
          card.write
        end
      end

      # +failed+: the resource that ended the plan's work, if one did. `--noop` on the command line says nothing about
      # the runs of the watcher.
      def after_plan(failed)
        return if @run.leaving? || (@run.noop? && Puppet.settings.set_by_cli?(:noop))

        with_card do |card|
          card.write if @cluster && @cluster != @run.status.fetch('cluster', @cluster) # it was renamed
          card.note_run(noop: @run.noop?, failed: (failed || @missed_because)&.ref)
        end
      end

      private

      def with_card
        card = @run.card
        yield card if card.wanted?
      rescue StandardError => e
        @host.warning("cannot update the configuration of galera-watch: #{e.message}")
      end

      def update(catalog)
        if missed_events.any?
          catalog.remove
        elsif approved?(catalog)
          catalog.write(@run.resolved_attributes, events.select { |event| reached?(event) })
        end
      end

      # Parameters may rely on what has failed. They are only better than no catalog at all.
      def approved?(catalog)
        reached?(@host) || (@run.recovering? && !catalog.exist?)
      end

      def events
        @host.events_sent.select { |event| event[:fire] == :immediately && !event.noop? }
      end

      # The plan still waits for them, and a run of the watcher could not send them.
      def missed_events
        missed = events.select { |event| !reached?(event) && event.wanted? }
        @missed_because = missed.filter_map { |event| @run.traversal.failed_dependency(event) }.first
        missed
      end

      def reached?(resource)
        status = @run.traversal.status(resource)
        status && !status.skipped
      end
    end
  end
end
