# frozen_string_literal: true

require 'time'
require_relative '../../plan/shared/table'
require_relative '../system/duration'
require_relative '../system/option_values'
require_relative 'history_entry'
require_relative 'operator_errors'

module PuppetX
  module Galera
    module Cli
      # `puppet galera history`: the newest entries of the orchestrator's timeline, oldest first.
      class History
        include OperatorErrors

        DEFAULT_LIMIT = 50
        # The orchestrator keeps this many commands for each cluster, and as many other entries.
        KEPT = 1000

        def self.text(result)
          rows = result['events'].map do |event|
            [event['time'], event.values_at('person', 'by').compact.join('@'),
             event.values_at('member', 'text').compact.join(' ')]
          end
          table = rows.empty? ? ['no entries'] : Plan::Table.lines([%w[TIME BY EVENT], *rows])
          [*result['notes'], *table].join("\n")
        end

        def initialize(options)
          @options = options
          @since = options[:since] ? milliseconds(options[:since]) : 0
          @limit = Integer(options.fetch(:limit, DEFAULT_LIMIT).to_s, 10, exception: false).to_i
          raise ArgumentError, "--limit must be a positive number, not #{options[:limit].inspect}" if @limit < 1
        end

        def of(cluster)
          stored = with_puppet_errors { Plan::Operator.at(@options[:orchestrator]).timeline(cluster) }
          recent = stored.select { |event| event['at_ms'] >= @since }
          events = recent.reverse.map { |event| HistoryEntry.of(event) }
          events = events.select { |event| event['by'] } if @options[:commands]
          { 'cluster' => cluster, 'events' => events.last([@limit, events.size].min), 'notes' => notes(events, recent) }
        end

        private

        def notes(events, recent)
          return ["The last #{@limit} of #{events.size} entries; --limit shows more."] if events.size > @limit
          return [] if recent.size < KEPT

          ["Only the last #{KEPT} commands and #{KEPT} other entries are kept; the journal may have older ones."]
        end

        def milliseconds(text)
          plain = OptionValues.plain(text)
          time = if plain.match?(%r{[:/-]|\dT\d}) || plain.match?(OptionValues::DAY_NAME)
                   OptionValues.recent_time(text, '--since', whole_days: true)
                 else
                   Time.now - Duration.seconds('--since', plain.delete_suffix(' ago'))
                 end
          (time.to_r * 1000).floor
        end
      end
    end
  end
end
