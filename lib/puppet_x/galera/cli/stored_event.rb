# frozen_string_literal: true

module PuppetX
  module Galera
    module Cli
      # Timeline entries that were stored before 0.5.0 have only a sentence. This adds their fields. No other command
      # code may read the orchestrator's sentences.
      module StoredEvent
        COMMAND = /\A(?!The )(?<by>.+?) sent (?<input>(?:\w+::)?\w+)(?: (?<value>.*?))?(?:: (?<answers>.*))?\z/m.freeze
        JOB_SUMMARY = /\A(\w+|preview of a restore)(: |\z)/.freeze

        def self.complete(given)
          text = given['text']
          return given if given['topic']
          return given.merge(command(text) || change(text)) unless given['member']

          text.start_with?('is asked to run') ? given.merge('topic' => 'run') : given
        end

        def self.command(text)
          found = COMMAND.match(text) or return
          answers = found[:answers].to_s.split('; ')
          summary = answers[1] if found[:input].to_s.end_with?('job_requests') && JOB_SUMMARY.match?(answers[1])
          { 'topic' => 'command', 'by' => found[:by], 'input' => found[:input], 'value' => found[:value],
            'answers' => answers, 'summary' => summary }
        end

        def self.change(text)
          return { 'topic' => 'health', 'value' => 'unknown' } if text == 'The cluster is unknown'

          state = text[/\AThe state of the cluster is '(\w+)'\z/, 1]
          state ? { 'topic' => 'state', 'value' => state } : {}
        end
        private_class_method :command, :change
      end
    end
  end
end
