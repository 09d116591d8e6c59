# frozen_string_literal: true

module PuppetX
  module Galera
    module Rolling
      # The steps of a turn, and the checks between turns. `check` and `restart` run within a Task.
      #
      # Each step is recorded before it begins: an agent that is killed must not report a healthy service next.
      class Restarts
        # The node before this one may have passed its health check a moment before this node would.
        SECONDS_BEFORE_RESTART = 30

        # +commands+: the ShellCommands by step, 'before' and 'after'
        def initialize(service, record, pending, health, commands)
          @service = service
          @record = record
          @pending = pending
          @execs = pending.execs
          @health = health
          @commands = commands
          @timeout = health.timeout
        end

        # Checks a start that no run has checked, and finishes a turn that has failed in an earlier run. +started+:
        # :changed or :unchanged if Puppet has started the service in this run.
        def check(started)
          seconds = note_start(started)
          @pending.clear_if_done
          @record.update(step: 'after') if @record.step == 'before' && !@record.pending?
          if @record.restarted?
            check_after_restart(seconds)
          elsif @record.unhealthy?
            check_without_restart(seconds)
          end
          finish_turn if @record.step == 'after' && !@record.restarted?
        end

        def repeat_refused(execs)
          @pending.add if @execs.repeat_refused(execs)
        rescue Puppet::Error => e
          raise Puppet::Error, "#{@service.ref} is not restarted while #{e.message}"
        end

        # Yields as soon as the service has restarted.
        def restart
          check_before_restart unless @record.restarted?
          fully = @pending.needs_new_process?
          @pending.force if fully
          begin_turn
          @execs.repeat_overwritten
          @record.update(restarted: true)
          @service.restart(fully: fully)
          @record.update(checked: @service.invocation, step: ('after' if @record.step))
          @pending.clear
          yield
          fault = confirm(@timeout)
          raise Puppet::Error, not_back(fault) if fault

          finish_turn if @record.step
        end

        def in_turn?
          @record.restarted? || !@record.step.nil?
        end

        # The fields of `Findings` in plans/rolling/service.plan
        def findings
          { 'resource' => @service.ref, 'noop' => @service.noop?, 'running' => @service.running?,
            'pending' => @pending.any?, 'restarted' => @record.restarted?, 'unhealthy' => @record.unhealthy?,
            'failed' => (@record.step unless @record.restarted?), 'refused' => @execs.refused.map(&:ref) }
        end

        private

        # A start with a change counts as a restart, so that a correction gets a turn although the service is unhealthy.
        # After another start, the health check may fail because the cluster cannot spare this node. Returns the seconds
        # to wait for the service: later runs check only once, since they hold the agent's lock.
        def note_start(started)
          start = @service.invocation
          @record.note_restart(start) if started == :changed
          return @timeout if started == :changed || @pending.note_taken
          return 0 unless (started || start != @record.checked) && @service.running?

          @record.update(checked: start, unhealthy: !@record.restarted?)
          short_wait
        end

        def short_wait
          [@timeout, SECONDS_BEFORE_RESTART].min.to_i
        end

        # A new change may be the correction, so a run that has one neither waits nor fails here.
        def check_after_restart(seconds)
          running = @service.running?
          correctable = running && @pending.any?
          fault = confirm(running && !correctable ? seconds : 0)
          raise Puppet::Error, not_back(fault) if fault && !correctable
        end

        def check_without_restart(seconds)
          fault = note_health(seconds) or return
          raise Puppet::Error, not_restarted(fault) if @pending.any?

          Puppet.warning("#{@service.ref} is not healthy, so its group counts this node as away: #{fault}")
        end

        def check_before_restart
          fault = note_health(short_wait)
          raise Puppet::Error, not_restarted(fault) if fault
        end

        def note_health(seconds)
          @health.fault_after(seconds).tap { |fault| @record.update(unhealthy: !fault.nil?) }
        end

        # A service that has not come back from its restart is still drained, and may be too sick to be drained again.
        def begin_turn
          return if @commands.empty? || (@record.restarted? && @record.step)

          @record.update(step: 'before')
          fault = @commands['before']&.fault or return
          @record.update(step: nil) if @record.restarted?
          raise Puppet::Error, "#{@service.ref} was not restarted: #{fault}. This node keeps its turn, and the next " \
                               'run tries again'
        end

        def finish_turn
          fault = @commands['after']&.fault
          return @record.update(step: nil) unless fault

          raise Puppet::Error, "#{@service.ref} has restarted, but #{fault}. This node keeps its turn, and the next " \
                               'run repeats that command'
        end

        def confirm(seconds)
          @health.fault_after(seconds).tap { |fault| @record.update(restarted: false, unhealthy: false) unless fault }
        end

        def not_restarted(fault)
          "#{@service.ref} was not restarted, because it is not healthy: #{fault}. The next run tries again. If the " \
            'pending change is the correction, restart the service by hand'
        end

        def not_back(fault)
          "#{@service.ref} is not healthy after its restart: #{fault}. This node keeps its turn, and the next run " \
            'checks again'
        end
      end
    end
  end
end
