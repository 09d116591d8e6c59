# frozen_string_literal: true

require 'date'
require 'time'

module PuppetX
  module Galera
    # Reads the values of command-line options, for classes that have them in @options.
    module OptionValues
      TIME = /\A(\d{4})-(\d\d)-(\d\d)[T ]([01]\d|2[0-3]):[0-5]\d(:[0-5]\d)? ?(Z|UTC|[+-]\d\d:?\d\d)?\z/.freeze

      private

      def refuse_with(word, *names)
        given = names.find { |name| @options[name] }
        raise ArgumentError, "--#{given.to_s.tr('_', '-')} cannot be combined with #{word}" if given
      end

      # Time.parse alone accepts nearly anything, and turns 30 February into March.
      def time(text)
        match = TIME.match(text)
        return Time.parse(text) if match && Date.valid_date?(*match.captures.first(3).map(&:to_i))

        raise ArgumentError, "--until must be a time such as '2027-01-31 18:00', not #{text.inspect}"
      end
    end
  end
end
