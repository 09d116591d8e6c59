# frozen_string_literal: true

require 'set'
require_relative 'batch'
require_relative 'changed_files'
require_relative 'later_refreshes'
require_relative 'outcome'
require_relative 'run_id'
require_relative 'traversal'

module PuppetX
  module Plan
    # What a Place does each time it is evaluated, at the end of a traversal that it keeps prolonging:
    #
    #   catalog's resources … | drift: what the plan put in place | catalog_done | wait, batch | wait, batch | … | end
    #
    # "Catalog's resources" are those that wait for no word of a plan (Gate). Those that do are such a batch when the
    # plan gives its word (Opening), or else are skipped at the end.
    #
    # One step ends either with resources spliced into the traversal and the loop behind them, or with the end of the
    # run of the process.
    class Loop
      # The longest single wait: a stop that is only polled for is seen within this time.
      SLICE = 0.5
      # How long before people are told what is waited for, and how long before they are told again.
      PATIENCE = 5
      REMINDER = 60
      # A wait that was interrupted so often in a row has a reason that Puppet does not know of.
      MAX_INTERRUPTIONS = 20

      # +clock+: monotonic seconds.
      def initialize(resource, run, clock: -> { Process.clock_gettime(Process::CLOCK_MONOTONIC) })
        @resource = resource
        @run = run
        @host = run.host
        @clock = clock
        @left = @host[:wait].to_f
        @phase = :catalog
        @earlier = {}
        @refreshes = LaterRefreshes.new(run)
        @synced_files = Set.new
        @told = nil
        @told_at = 0
      end

      def traversal
        @run.traversal
      end

      def over?
        @phase == :over
      end

      # False once before each step while something was not evaluated: that lets what waits for a provider go first.
      # Puppet returns to a deferred loop only when nothing else is ready, so a loop that requeues itself defers, too.
      def ready?
        return true if over? || @deferred || !(traversal.pending? || others.any?(&:deferred?))

        @deferred = true
        false
      end

      def deferred?
        @deferred
      end

      def step
        @deferred = false
        return if over?
        return traversal.requeue(@resource) if put_off?
        return skip if @phase == :catalog && host_out?
        return finish(:failed) unless @run.open?

        ChangedFiles.sync(@resource.catalog, traversal, @synced_files)
        collect if @batch
        proceed
      rescue StandardError => e
        Puppet.debug { Array(e.backtrace).join("\n") }
        fail_host("The plan process stopped because of an engine error: #{e.message}")
        abandon
      rescue Exception # rubocop:disable Lint/RescueException -- a signal, too, must not leave the session open
        abandon
        raise
      end

      # So many seconds have gone by in which nothing was done.
      def spend(seconds)
        @left -= seconds if @phase == :waiting && @batch.nil?
      end

      # What of the catalog waits for a word of this plan.
      def held_back
        gates.select(&:closed?).flat_map { |gate| [gate.event, *gate.resources] }
      end

      # Does this resource stand behind a word of this plan, given or not?
      def before?(resource)
        gates.any? { |gate| gate.resources.any? { |one| one.equal?(resource) } }
      end

      # It has begun, or will: its host waits for a word of others that do, and not, in the end, for its own.
      def begins?(asking = [])
        return true unless @phase == :catalog && traversal.status(@host).nil?

        awaited = others.select { |other| other.before?(@host) }
        awaited.any? && awaited.all? { |other| !asking.include?(other) && other.begins?([*asking, self]) }
      end

      private

      # What the plan let go is under way; or the host itself waits for a word of another process.
      def put_off?
        return batch_going_on? if @batch

        @phase == :catalog && traversal.status(@host).nil? && begins?
      end

      # While a resource of this plan waits, the other processes wait, too.
      def batch_going_on?
        before = @clock.call
        return false unless @batch.going_on?

        seconds = [@clock.call - before, SLICE].min
        others.each { |loop| loop.spend(seconds) }
        true
      end

      def gates
        @gates ||= @run.leaving? || @host.awaited_by.empty? ? [] : awaited_gates
      end

      # Most runs have none, and do without the file.
      def awaited_gates
        require_relative 'gate'
        @host.awaited_by.map { |event| Gate.new(event, traversal.behind([event])) }
      end

      def proceed
        case @phase
        when :catalog then drift
        when :drift then catalog_done
        else wait
        end
      end

      # Asked once: a host that was skipped gets nothing done, unless its plan has to recover. Later it can have
      # failed by what its plan asked for, which ends nothing.
      def host_out?
        status = traversal.status(@host)
        status.nil? || status.failed? || (status.skipped && !@run.recovering?)
      end

      def skip
        @run.briefing.before_plan if @run.open? && traversal.failed_dependency(@host)
        finish(:skipped)
      end

      # What a plan put in place is kept as it was, in every run.
      def drift
        @phase = :drift
        kept = @run.leaving? ? [] : @run.kept.descriptions
        kept += @run.takeover.expected(@run.status['desired'] || []) if @run.noop? && !@run.leaving?
        kept.empty? ? proceed : splice(nil, kept)
      end

      def catalog_done
        @phase = :waiting
        @run.briefing.before_plan
        return finish(:noop) if @run.noop?

        announce
        @run.announce_partial_run
        @run.session.catalog_done(JSON.generate(summary.merge('run' => RunId.of(@resource.catalog))))
        wait
      end

      # The plan hears which words somebody waits for; the others are given at once.
      def announce
        idle, awaited = gates.partition { |gate| gate.resources.empty? }
        idle.each(&:open)
        awaited.uniq(&:message).each { |gate| @run.post(gate.message, nil, gate.event.ref) }
      end

      # References of the catalog's resources by how they ended, but for those that wait for a word. One of the others
      # that was never evaluated has no provider here.
      def summary
        lists = { 'changed' => [], 'failed' => [], 'skipped' => [] }
        left_out = @earlier.values + [self, *others].flat_map(&:held_back)
        left_out = left_out.to_h { |resource| [resource, true] }.compare_by_identity
        @resource.catalog.resources.each do |resource|
          next if %i[component stage whit].include?(resource.class.name) || left_out[resource]

          list = kind(resource)
          lists[list] << resource.ref if list
        end
        lists
      end

      def kind(resource)
        status = traversal.status(resource)
        return resource.suitable? ? nil : 'failed' unless status
        return 'failed' if status.failed? || status.failed_to_restart?
        return 'skipped' if status.skipped

        'changed' if status.changed
      end

      # ---- batches

      def splice(id, descriptions)
        @run.takeover.note(descriptions) if id
        @refreshes.note(descriptions) if id
        @batch = opening(id, descriptions) || Batch.new(id, descriptions, @host, traversal, @earlier)
        @batch.splice
        @batch.errors.each { |message| fail_host("the plan's #{message}") }
        traversal.requeue(@resource)
      end

      # When the plan gives its word.
      def opening(id, descriptions)
        only, *more = descriptions
        return unless id && more.empty? && only['type'].to_s.casecmp?('event') && !only['parameters'].to_h.key?('to')

        require_relative 'opening'
        Opening.new(id, only, gates, traversal)
      end

      def collect
        batch = @batch
        @batch = nil
        batch.complete
        @run.session.synced(batch.id, JSON.generate(batch.results)) if batch.id
      end

      # ---- waiting

      # Only the time spent waiting counts, not the time that the plan's resources take.
      def wait
        interruptions = 0
        loop do
          return finish(:interrupted) if stop? || interruptions > MAX_INTERRUPTIONS

          answer = wait_slice
          case answer['kind']
          when 'batch' then return splice(answer['id'], answer['resources'])
          when 'settled', 'ended' then return finish(answer['kind'].to_sym)
          when 'interrupted' then interruptions += 1
          else interruptions = 0
          end
          return finish(:over) if @left <= 0

          tell
          return traversal.requeue(@resource) if others?
        end
      end

      # Another process of this catalog may have something to do meanwhile: the loops take turns.
      def others?
        others.any? { |other| !other.over? }
      end

      def others
        (@resource.catalog.resources.grep(Place) - [@resource]).filter_map(&:driver)
      end

      # While one waits, all do that have nothing else to do: a run does not wait for each of its processes in turn.
      def wait_slice
        before = @clock.call
        answer = JSON.parse(@run.session.wait(@left.clamp(0, SLICE)))
        seconds = @clock.call - before
        [self, *others].each { |loop| loop.spend(seconds) }
        @run.tell_news
        answer
      end

      def stop?
        Puppet::Application.stop_requested? || @run.orphaned?
      end

      # One line after some seconds, then one a minute, and one whenever that what is waited for changes. An answer that
      # comes soon is no change.
      def tell
        waited = @host[:wait].to_f - @left
        outcome = Outcome.new(@run)
        @answer_since = outcome.answer_only? ? @answer_since || waited : nil
        return if waited - (@answer_since || 0) < PATIENCE || (outcome.topic == @told && waited - @told_at < REMINDER)

        @told = outcome.topic
        @told_at = waited
        @host.notice("#{outcome.progress} (this run waits at most #{[@left, 0].max.ceil} s more)")
      end

      # ---- the end

      def finish(reason)
        @phase = :over
        outcome = Outcome.new(@run, reason)
        outcome.notices.each { |message| @host.notice(message) }
        (outcome.warnings + @refreshes.warnings).each { |message| @host.warning(message) }
        fail_host(outcome.failure, logged: outcome.logged?)
        close_gates(reason)
        @run.briefing.after_plan(culprit(reason))
        @run.close
        leave(outcome) if @run.leaving? && %i[settled ended over].include?(reason)
      end

      def culprit(reason)
        reason == :skipped ? traversal.failed_dependency(@host) : traversal.failure_among([*@earlier.values, @host])
      end

      # A run that only looks looks at what is behind a word that the plan would give, as far as it knows.
      def close_gates(reason)
        gates.select(&:closed?).each do |gate|
          next gate.open if reason == :noop && @run.wants_event?(gate.message)

          gate.withhold(failed: traversal.failure_among([@host, *@earlier.values]))
        end
      end

      # The session removes its state when nothing is left to be said to anybody; else the next run tries again.
      def leave(outcome)
        return @run.forget unless File.exist?(@run.state_file)

        fail_host(outcome.unreleased) unless outcome.failure
      end

      def fail_host(message, logged: false)
        return unless message

        @host.err(message) unless logged
        traversal.blame(@host, message)
      end

      def abandon
        @phase = :over
        close_gates(:failed)
      ensure
        @run.close
      end
    end
  end
end
