# frozen_string_literal: true

require_relative 'option_values'

module PuppetX
  module Galera
    # Reads the durations of all command lines and manifests. Puppet Server 7 runs it as Ruby 2.6.
    module Duration
      YEAR = 365 * 86_400
      # 'M' is left out, since it may mean months.
      UNITS = { /\A(s|secs?|seconds?)\z/i => 1, /\A(m|(?i:mins?|minutes?))\z/ => 60, /\A(h|hrs?|hours?)\z/i => 3600,
                /\A(d|days?)\z/i => 86_400, /\A(w|weeks?)\z/i => 604_800, /\A(y|years?)\z/i => YEAR }.freeze
      # Three decimals may be thousands.
      PART = /(\d+(?:\.\d\d?)?) ?([a-z]+) ?/i.freeze
      # 'unlimited' is a century, so that all durations can be added to a time and sent as a number.
      LONGEST = 100 * YEAR

      # +option+ is named in the error.
      def self.seconds(option, text)
        plain = OptionValues.plain(text)
        return LONGEST if plain == 'unlimited'

        total = unitless?(plain) ? plain.to_i : sum(plain)
        return total.clamp(0, LONGEST) if total

        raise ArgumentError, "#{option} must be a duration such as 90s, 30m, 1h30m or 2d, not #{text.inspect}"
      end

      def self.unitless?(text)
        OptionValues.plain(text).match?(/\A\d+\z/)
      end

      # nil unless each unit is known, and occurs once
      def self.sum(text, year: YEAR)
        return unless text.match?(/\A#{PART}+\z/o)

        parts = text.scan(PART)
        units = parts.map { |part| UNITS.find { |pattern, _| pattern.match?(part[1].to_s) }&.last }.compact.uniq
        return unless units.size == parts.size

        parts.zip(units).sum { |part, unit| (part[0].to_r * (unit == YEAR ? year : unit.to_i)).ceil }
      end
    end
  end
end
