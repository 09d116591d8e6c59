# frozen_string_literal: true

require_relative '../../plan/cli/operator'
require_relative '../system/option_values'
require_relative 'planned_work'
require_relative '../system/duration'

module PuppetX
  module Galera
    # Reads the command lines of the commands for planned work, and runs the command.
    class PlannedOptions
      include OptionValues

      DEFAULT_TIMEOUT = '30m'
      PAUSE_TIMEOUT = '5m'

      def initialize(cluster, options)
        @cluster = cluster
        @options = options
      end

      def maintenance(member, switch)
        case switch
        when 'on' then work.begin_maintenance(member, reason: @options[:reason], ends_at: ends_at, **consent)
        when 'off'
          refuse_with("'off'", :reason, :for, :until, :allow_read_only, :force)
          work.end_maintenance(member)
        else raise ArgumentError, "the last argument must be 'on' or 'off', not #{switch.inspect}"
        end
      end

      def restart(members)
        raise ArgumentError, 'name one member, or none to restart all' if members.size > 1

        task = @options[:reboot] ? 'reboot' : 'restart'
        return work.restart(task, members.first, **consent) unless @options[:cancel]
        raise ArgumentError, '--cancel takes no member' if members.any?

        refuse_with('--cancel', :reboot, :allow_read_only, :force)
        work.cancel_restart
      end

      def rebuild(member)
        refuse_with('--cancel', :from, :discard, :force) if @options[:cancel]
        work.rebuild(member, @options.slice(:from, :discard, :force, :cancel).transform_keys(&:to_s))
      end

      def stop
        work.stop
      end

      def pause
        work(PAUSE_TIMEOUT).pause(reason: @options[:reason], ends_at: ends_at)
      end

      def resume
        work(PAUSE_TIMEOUT).resume
      end

      private

      def consent
        @options.slice(:allow_read_only, :force)
      end

      def work(default_timeout = DEFAULT_TIMEOUT)
        patience = Duration.seconds('--timeout', @options[:timeout] || default_timeout)
        api = Plan::Operator.at(@options[:orchestrator], reason: @options[:reason])
        PlannedWork.new(api, @cluster, apply: @options[:yes] == true, patience: patience)
      end

      def ends_at
        refuse_with('--until', :for) if @options[:until]
        return OptionValues.time(@options[:until], '--until') if @options[:until]

        text = @options[:for] or return
        seconds = Duration.seconds('--for', text)
        if Duration.unitless?(text)
          Puppet.warning("--for #{seconds} means #{seconds} seconds; write #{seconds}m for minutes, or #{seconds}h")
        end
        Time.now + seconds
      end
    end
  end
end
