# frozen_string_literal: true

module PuppetX
  module Galera
    module Rolling
      # Whether a change waits for a restart of the service, and whether a start by other means has taken it.
      class Pending
        attr_reader :execs

        def initialize(service, record, execs, packages)
          @service = service
          @record = record
          @execs = execs
          @packages = packages
        end

        # Like Puppet, this ignores the refresh of a stopped service, which gets the change when it starts.
        def add
          return unless @service.running?

          note_taken
          @record.update(pending: true, invocation: @service.invocation, outputs: @execs.take_outputs,
                         unloaded: @service.unit_changed?)
        end

        # For the moment at which Puppet would restart the service. It would also have systemd load a changed unit, so
        # that each later start has it. The change is recorded even if that fails.
        def add_and_load
          @service.load_unit
        ensure
          add
        end

        # For an operator's restart, and for that of a package
        def force
          add unless recorded?
          @record.update(fully: true)
        end

        def any?
          recorded? || @packages.upgraded?
        end

        # Whether a reload would not do
        def needs_new_process?
          @record.fully? || @packages.upgraded?
        end

        # Records, once, that the service has been started by hand or by systemd while a change was waiting.
        def note_taken
          start = @service.invocation
          checked = @record.checked
          return false if start.nil? || start == checked

          had_change = @record.pending? && ![nil, start].include?(@record.invocation)
          had_package = !checked.nil? && @packages.requested == checked
          (had_change || had_package).tap { |taken| @record.note_restart(start) if taken }
        end

        def clear
          @record.update(pending: false, fully: false, refused: [], outputs: {})
        end

        def clear_if_done
          clear if (@record.pending? || @record.refused.any?) && !any?
        end

        private

        # A start since the change has the change already, unless it may have had the old unit or the old settings.
        def recorded?
          return false unless @record.pending?

          found = @record.invocation
          return true if found.nil? || [nil, found].include?(@service.invocation)

          @record.unloaded? || @service.unit_changed? || @execs.overwritten.any?
        end
      end
    end
  end
end
