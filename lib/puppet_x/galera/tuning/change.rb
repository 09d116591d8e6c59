# frozen_string_literal: true

require_relative 'assignments'
require_relative 'variables'

module PuppetX
  module Galera
    module Tuning
      # Brings the running server as close to changed settings as it gets without a restart.
      #
      # The target of each setting is the value that mariadbd's Help has computed from all option files, so a removed
      # setting gets what a start would give it. Whatever is in doubt stays pending, and the start applies it.
      class Change
        # The server refuses a value. All variables are as they were.
        class Refused < StandardError; end

        # Options whose variable has another name, in some releases or in all
        VARIABLES = { 'default_time_zone' => 'time_zone', 'table_cache' => 'table_open_cache',
                      'transaction_isolation' => 'tx_isolation', 'transaction_read_only' => 'tx_read_only' }.freeze
        # The server's errors about a value, as opposed to its state or the connection
        WRONG_VALUE = /ERROR (?:1210|1231|1232|1286|1298) /.freeze
        # The help shows this or more where a start computes the value.
        AUTOMATIC = (2**32) - 1

        # The keys of the settings that need a start; the assignments that `apply` has made
        attr_reader :pending, :done

        # +changed+, +secret+: keys of settings. +needs_start+: a Regexp for variables.
        def initialize(help, variables, changed:, secret:, needs_start:, provider_options: {}) # rubocop:disable Metrics/ParameterLists
          @help = help
          @variables = variables
          @needs_start = needs_start
          @pending = []
          @done = []
          @was_set = false
          @due = provider_options.map { |name, value| ProviderAssignment.new(variables, name, value) }.reject(&:done?)
          changed.select { |key| help.reads?(key) }.group_by { |key| help.option(key) }.each do |option, keys|
            (keys & secret).empty? ? classify(option, keys) : @pending.concat(keys)
          end
        end

        def due?
          !@due.empty?
        end

        # One variable can limit another, so what fails gets a second try after all others.
        def apply
          @due.each { |assignment| attempt(assignment) }
          errors = @due.reject(&:done?).to_h { |assignment| [assignment, attempt(assignment)] }
          refuse(errors)
          @done, failed = @due.partition(&:done?)
          failed.each { |assignment| postpone(assignment, errors[assignment]) }
          @due = []
        end

        # Whether the server has one of the changed values
        def in_effect?
          @was_set || !@done.empty?
        end

        # Also after `apply` has failed. Returns whether all variables have their old values again.
        def revert
          (@due + @done).reverse.map { |assignment| undo(assignment) }.all?
        end

        private

        def classify(option, keys)
          variable = variable_of(option)
          return @pending.concat(keys) if variable.nil? || variable.name.match?(@needs_start)

          value = variable.in_sql(@help.value(option))
          return @pending.concat(keys) if beyond_limits?(variable.name, value.to_i) || variable.missed_by_appliers?
          return @was_set = true if variable.has?(value)
          return @pending.concat(keys) if !variable.dynamic || variable.kept_by_appliers?

          @due << Assignment.new(@variables, variable.name, value, keys)
        end

        def variable_of(option)
          @variables[option] || @variables[VARIABLES[option]] if @help.shows?(option)
        end

        # What SET GLOBAL would take, or take in part, but only a start makes room for
        def beyond_limits?(name, number)
          case name
          when 'innodb_buffer_pool_size' then number > (@variables["#{name}_max"]&.value || number).to_i
          when 'innodb_io_capacity_max' then number >= AUTOMATIC
          when 'max_connections', 'table_open_cache' then lacks_files?(number)
          end
        end

        # The server reserves file descriptors at its start. Its help reduces both variables to fit the agent's limit.
        def lacks_files?(number)
          limit = @variables['open_files_limit'].value.to_i
          number * 2 > limit || Process.getrlimit(:NOFILE).last < limit
        end

        # The error, or nil
        def attempt(assignment)
          assignment.apply
          nil
        rescue Puppet::Error => e
          e.message
        end

        # Beside a setting that needs a start, the value may only be wrong until then, such as an engine of a new
        # plugin.
        def refuse(errors)
          assignment, error = errors.find { |one, text| one.refusable? && text&.match?(WRONG_VALUE) }
          return unless assignment && @pending.empty?

          @due.reverse_each { |one| undo(one) }
          raise Refused, "the running server refuses the value of #{assignment.name} (#{brief(error)})"
        end

        def postpone(assignment, error)
          Puppet.notice("cannot set #{assignment.name} in the running server: " \
                        "#{error ? brief(error) : 'it takes another value'}")
          undo(assignment)
          @pending |= assignment.keys
        end

        def undo(assignment)
          assignment.undo
          true
        rescue Puppet::Error => e
          Puppet.warning("cannot restore #{assignment.name} in the running server (#{brief(e.message)}), so it may " \
                         'differ from the option file until the next start')
          false
        end

        # The server's text quotes the value.
        def brief(error)
          error[/ERROR \d+/] || error
        end
      end
    end
  end
end
