# frozen_string_literal: true

require 'yaml'

module Sites
  # The intended differences from the last release.
  class Differences
    class Invalid < StandardError; end

    FILE = File.expand_path('differences.yaml', __dir__)
    REQUIRED = %w[findings reason].freeze
    OPTIONAL = %w[nodes].freeze

    def self.load
      new(YAML.safe_load(File.read(FILE)) || [])
    end

    def initialize(entries)
      @entries = entries.each { |entry| check(entry) }
    end

    def excuse?(summary, traits)
      @entries.any? do |entry|
        (Array(entry['nodes']) - traits).empty? && Array(entry['findings']).any? { |one| match?(one, summary) }
      end
    end

    private

    def match?(pattern, summary)
      summary.match?(/\A#{pattern.split('*', -1).map { |part| Regexp.escape(part) }.join('.*')}\z/)
    end

    def check(entry)
      missing = REQUIRED.select { |key| Array(entry[key]).join.strip.empty? }
      raise Invalid, "a difference lacks its #{missing.join(' and ')}: #{entry}" if missing.any?

      unknown = entry.keys - REQUIRED - OPTIONAL
      raise Invalid, "a difference has the unknown key #{unknown.first}: #{entry}" if unknown.any?
    end
  end
end
