# frozen_string_literal: true

module PuppetX
  module Galera
    # Reads a time window as people write it in a manifest, for the function galera::checked_window.
    module TimeWindow
      KEYS = %w[hours days time_zone].freeze
      DAYS = %w[Monday Tuesday Wednesday Thursday Friday Saturday Sunday].freeze
      HOURS = /\A([01]?\d|2[0-3]):([0-5]\d) *- *(?:([01]?\d|2[0-3]):([0-5]\d)|24:00)\z/.freeze
      # The orchestrator reads the same names from the same folder, on its own host.
      ZONE_NAME = %r{\A[\w+-][\w+/-]{0,99}\z}.freeze
      ZONES = '/usr/share/zoneinfo'
      EXAMPLE = "{ 'days' => ['Saturday', 'Sunday'], 'hours' => '01:00-04:00', 'time_zone' => 'Europe/Berlin' }"

      class << self
        # Returns a Galera::Window, or raises an ArgumentError whose message continues the parameter's name.
        def normalize(window, zones = ZONES)
          periods = (window.is_a?(Array) && !window.empty? ? window : [window]).map { |one| period(one, zones) }
          if periods.map { |one| one['time_zone'] }.uniq.size > 1
            raise ArgumentError, "has periods in different time zones: give each the same 'time_zone'"
          end

          window.is_a?(Array) ? periods : periods.fetch(0)
        end

        private

        def period(given, zones)
          unless given.is_a?(Hash)
            raise ArgumentError, "must be a hash such as #{EXAMPLE}, or an array of them, not #{given.inspect}"
          end

          unknown = given.keys - KEYS
          raise ArgumentError, "has no key #{unknown.first.inspect}: write it as #{EXAMPLE}" unless unknown.empty?

          { 'hours' => hours(given['hours']), 'days' => days(given['days']),
            'time_zone' => zone(given['time_zone'], zones) }.compact
        end

        def hours(given)
          match = HOURS.match(given.to_s)
          unless match
            found = given.nil? ? '' : ", not #{given.inspect}"
            raise ArgumentError, "needs 'hours' such as '01:00-04:00' or '22:00-02:00'#{found}"
          end

          from = "#{match[1].to_s.rjust(2, '0')}:#{match[2]}"
          to = match[3] ? "#{match[3].to_s.rjust(2, '0')}:#{match[4]}" : '24:00'
          raise ArgumentError, "starts and ends at #{from}: write '00:00-24:00' for the whole day" if from == to

          "#{from}-#{to}"
        end

        def days(given)
          return if given.nil?
          raise ArgumentError, "has no 'days', and would never open: leave the key out for every day" if given == []

          [given].flatten.map { |name| day(name) }.uniq
        end

        def day(name)
          DAYS.find { |one| [one, one[0, 3]].include?(name.to_s.capitalize) } ||
            raise(ArgumentError, "has the day #{name.inspect}: list each day, such as ['Saturday', 'Sunday']")
        end

        def zone(name, zones)
          return name if name.nil? || name == 'UTC' || (name.is_a?(String) && zone?(name, zones))

          raise ArgumentError, "has the unknown time zone #{name.inspect}: use a name that " \
                               "'timedatectl list-timezones' shows, such as 'Europe/Berlin' or 'UTC'. On Debian 13, " \
                               "old names such as 'US/Eastern' and 'CET' need the package tzdata-legacy on the " \
                               "Puppet Server's and the orchestrator's host"
        end

        # A compiler without tzdata cannot tell. The status then reports a zone that the orchestrator does not have.
        def zone?(name, zones)
          return false unless name.match?(ZONE_NAME)

          path = File.join(zones, name)
          !File.directory?(File.join(zones, 'Europe')) || (File.file?(path) && File.binread(path, 4) == 'TZif')
        end
      end
    end
  end
end
