# frozen_string_literal: true

module PuppetX
  module Plan
    # Makes every action of a face respect `--noop`. Puppet accepts that flag for any command, as a global setting, and
    # does not pass it to the action.
    #
    # An action that is declared with `supports_noop: true` then gets the option `noop`, and none that confirms a
    # change. If it acts without a confirmation, it must return a preview instead. Any other action is refused.
    #
    # `noop = true` in puppet.conf does not count. It is meant for agent runs, and a script or timer on such a host
    # would take the preview's exit code for success.
    module NoopActions
      CONFIRMATIONS = %i[yes accept_data_loss].freeze
      UNCHANGED = 'dry run: nothing was changed'

      # Yields the options for the action. Ruby callers, such as Bolt tasks, pass `noop: true`.
      def self.invoke(name, options, supported)
        confirmed = options.slice(*CONFIRMATIONS).any?
        unless requested?(options)
          warn_of_setting if Puppet[:noop] && confirmed
          return yield(options)
        end
        raise ArgumentError, "'#{name}' does not support --noop, and was not run" unless supported

        result = yield(options.reject { |option, _| CONFIRMATIONS.include?(option) }.merge(noop: true))
        return result unless result.is_a?(Hash) && result['to_do_it']

        result.merge('to_do_it' => next_step(result['to_do_it'], confirmed))
      end

      def self.requested?(options)
        options[:noop] || (Puppet[:noop] && Puppet.settings.set_by_cli?(:noop))
      end

      def self.next_step(step, confirmed)
        return step if step.include?('--noop')

        confirmed && step == 'add --yes' ? 'leave out --noop' : "#{step} (without --noop)"
      end

      def self.warn_of_setting
        Puppet.warning("'noop = true' in puppet.conf does not apply to this command; only --noop does")
      end
      private_class_method :requested?, :next_step, :warn_of_setting

      def action(name, supports_noop: false, &block)
        declared = super(name, &block)
        unguarded = method(name)
        singleton_class.remove_method(name)
        define_singleton_method(name) do |*arguments|
          given = arguments.last.is_a?(Hash) ? arguments.pop : {}
          NoopActions.invoke(name, given.transform_keys(&:to_sym), supports_noop) do |options|
            unguarded.call(*arguments, options)
          end
        end
        declared
      end
    end
  end
end
