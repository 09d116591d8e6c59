# frozen_string_literal: true

require 'time'
require_relative 'stored_event'

module PuppetX
  module Galera
    module Cli
      # An entry of the orchestrator's timeline, with commands in place of the plan's inputs and states. The page does
      # the same in native/orchestrator/page/words.js; spec/fixtures/timeline.yaml has the cases of both.
      module HistoryEntry
        COMMANDS = { 'accepted_losses' => 'bootstrap', 'exclusions' => 'exclude', 'gone_machines' => 'exclude --forget',
                     'job_requests' => 'job', 'maintenance_requests' => 'maintenance', 'pause_requests' => 'pause',
                     'rebuild_requests' => 'rebuild', 'restart_requests' => 'restart',
                     'restore_cancellations' => 'restore --cancel', 'resume_requests' => 'resume',
                     'starts' => 'start', 'stop_requests' => 'stop' }.freeze
        STATES = { 'unborn' => 'The cluster has not been bootstrapped yet',
                   'granted' => 'A member may bootstrap the cluster',
                   'armed' => 'A member is bootstrapping the cluster',
                   'born' => 'The cluster has a Primary component',
                   'stopped' => 'The cluster has no Primary component' }.freeze
        ORDER_ID = / (?:\d+\.\d+|\h{12})(?=,|(?: \w+)?\))/.freeze

        def self.of(stored)
          event = StoredEvent.complete(stored)
          { 'time' => Time.at(event['at_ms'] / 1000).utc.iso8601, 'by' => event['by'], 'member' => event['member'],
            'text' => text(event) || event['text'], 'person' => event['person'], 'reason' => event['reason'] }
        end

        def self.text(event)
          case event['topic']
          when 'command' then command(event)
          when 'run' then event['text'].gsub(ORDER_ID, '')
          when 'state' then with_changes(STATES[event['value']], event)
          when 'health' then with_changes('The health of the cluster is unknown', event) if event['value'] == 'unknown'
          end
        end

        def self.with_changes(text, event)
          text && event['changes'].to_i > 1 ? "#{text} (#{event['changes']} changes since the previous entry)" : text
        end

        # The first answer to a job names its members, and the second repeats its JobSummary.
        def self.command(event)
          first, *rest = event['answers']
          input = event['input'].delete_prefix('galera::')
          name = [COMMANDS.fetch(input, input), event['value']].compact.join(' ')
          parts = [[name, first].compact.join(': '), *rest]
          parts = ["#{event['summary']} (sent to #{first})", *rest.drop(1)] if event['summary']
          (parts | [event['reason'] && "reason: #{event['reason']}"].compact).join('; ')
        end
        private_class_method :text, :with_changes, :command
      end
    end
  end
end
