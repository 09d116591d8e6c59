# frozen_string_literal: true

require_relative 'components'
require_relative 'data_marks'
require_relative 'kept_copies'

module PuppetX
  module Galera
    module Gate
      # Clears a member's data for a start that joins the cluster. Either the cluster has all its rows, or it is kept
      # aside first, or an operator has agreed to lose it. native/unit/start_rule.cc refuses the starts that need this.
      class Clearance
        # +replace+: the plan wants a full state transfer. +keep+: :always, :if_possible or :never.
        def initialize(datadir, verdict:, copies:, replace:, keep:)
          @datadir = datadir
          @marks = DataMarks.new(datadir)
          @verdict = verdict
          @copies = copies
          @replace = replace
          @keep = keep
        end

        # Whether the cluster may lack some of the rows
        def needed?
          @replace || @marks.foreign? || @marks.damaged? || @marks.unsaved? ||
            (@marks.suspect? && !@verdict.failed_otherwise?)
        end

        # Raises KeptCopies::NotKept if +grant+ would. The server may still run.
        def check
          @copies.check if @keep == :always && needed? && anything_to_keep?
        end

        # No server may run. Nothing is replaced before Galera has found a donor: until then the cluster may need the
        # data.
        def grant
          if needed?
            keep if anything_to_keep?
            @datadir.forget_seqno
            @marks.note_diverged
            Components.new.forget
          elsif @marks.suspect?
            @marks.note_contained
          end
        end

        private

        # Further attempts to join find the data kept already, or partly replaced.
        def anything_to_keep?
          !@marks.diverged? && !@marks.overwritten? && @datadir.user_data?
        end

        def keep
          what = "a full state transfer replaces the data in #{@datadir.path}"
          Puppet.notice("#{what}; #{@keep == :never ? 'an operator has given it up' : "it is kept in #{@copies.make}"}")
        rescue KeptCopies::NotKept => e
          raise if @keep == :always

          Puppet.warning("#{what}; it is not kept, as 'replace_without_copy' allows: #{e.message}")
        end
      end
    end
  end
end
