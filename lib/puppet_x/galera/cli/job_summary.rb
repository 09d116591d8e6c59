# frozen_string_literal: true

module PuppetX
  module Galera
    module Cli
      # Names a job in the cluster's history. The timeline keeps only the answers of the plan, which cannot read a job's
      # options. So the request has a summary, and the plan repeats it.
      module JobSummary
        MAX_LENGTH = 300

        # Yields the request, and returns the block's result (that of OperatorWord) without the repeated summary.
        def self.attach(request, options)
          summary = text(request['task'], options)[0, MAX_LENGTH]
          word = yield(request.merge('summary' => summary))
          word.merge('said' => word['said'].reject.with_index { |answer, place| place == 1 && answer == summary })
        end

        def self.text(task, options)
          case task
          when 'preview' then 'preview of a restore'
          when 'restore' then "restore: #{restored(options['target'].to_h, options['from'])}"
          else [task, options['name']].compact.join(': ')
          end
        end

        def self.restored(target, from)
          skipped = ", without #{target['skip']}" if target['skip']
          "backup #{target['backup']}#{" of cluster #{from}" if from} up to position #{target['position']} " \
            "at #{target['time']}#{skipped}"
        end
        private_class_method :text, :restored
      end
    end
  end
end
