# frozen_string_literal: true

require_relative '../mariadb/refused_settings'
require_relative '../mariadb/option'

module PuppetX
  module Galera
    module Tuning
      # What mariadbd objects to in a Draft. Its messages quote values, so they are only passed on if none is secret.
      class Complaints
        # After these it prints its help and exits with 0, but would not start, or would ignore the setting.
        FATAL = /Error while setting value|Parsing options for plugin|Couldn't load plugins|\Aerror: /.freeze
        NO_FAULT = /already (?:installed|exists)/.freeze
        ADJUSTED = /option '([\w-]+)': (.*(?:adjusted to|Set to) .*)/.freeze
        NOISE = /\[(?:Warning|Note)\]/.freeze
        PREFIX = /\A(?:.*\[ERROR\] )?(?:Buffered error: )?(?:\S*(?:mariadbd|mysqld): )?/.freeze

        # +changed+, +secret+: keys of settings
        def initialize(help, changed:, secret:)
          @help = help
          @changed = changed
          @secret = secret
        end

        # Why the server would not start, or nil. +datadir+: where plugins are installed that mariadbd has not loaded.
        def refusal(datadir: nil)
          return 'cannot check the settings: mariadbd --help timed out' if @help.result.timed_out

          faults = errors.reject { |line| of_plugin?(line, datadir) }
          return if @help.complete? && faults.none?(FATAL) && (faults.empty? || !fatal?(faults))

          # A plugin with a wrong value is disabled, and then all its settings are unknown.
          faults = faults.grep_v(/unknown (?:variable|option)/) if faults.any?(FATAL)
          "mariadbd does not accept #{subject(faults)}#{detail(faults)}"
        end

        # Of changed settings that the server would take with another value
        def warnings
          @help.result.err.scan(ADJUSTED).uniq.filter_map do |name, how|
            key = @changed.find { |one| @help.reads?(one) && @help.option(one) == Option.new(name).spelling }
            "mariadbd uses another value for #{name_of(key)}#{": #{how.strip}" unless @secret.include?(key)}" if key
          end
        end

        private

        def errors
          @help.result.err.lines.map(&:strip).reject(&:empty?).grep_v(NOISE).grep_v(NO_FAULT)
        end

        def fatal?(faults)
          !@help.result.ok? || faults.any?(RefusedSettings::COMPLAINT)
        end

        def of_plugin?(line, datadir)
          datadir && line.match?(RefusedSettings::COMPLAINT) && RefusedSettings.new(datadir).in(line).nil?
        end

        # Some errors name no setting, such as that about an unknown collation.
        def subject(faults)
          quoted = faults.join.scan(/'(?:--)?([\w.-]+)(?=['=])/).flatten.map { |name| Option.new(name).spelling }
          named = @changed.select { |key| (spellings(key) & quoted).any? }
          return names(named) unless named.empty?

          @changed.empty? ? 'its configuration' : "its configuration with the change of #{names(@changed)}"
        end

        def spellings(key)
          [Option.new(name_of(key)).stem, Option.new(name_of(key)).spelling,
           @help.option(key)]
        end

        def detail(faults)
          unknown = faults.filter_map { |line| line.sub(PREFIX, '')[RefusedSettings::UNKNOWN, 1] }
          return ": unknown variable '#{unknown.uniq.join("', '")}'" unless unknown.empty?
          return ": it exits with status #{@help.result.status}" if faults.empty?

          ": #{faults.first.sub(PREFIX, '').chomp('.')}" if @secret.empty?
        end

        def names(keys)
          keys.map { |key| name_of(key) }.uniq.join(', ')
        end

        def name_of(key)
          key.split('/').last
        end
      end
    end
  end
end
