# frozen_string_literal: true

require 'json'
require 'zlib'
require_relative 'segment'

module PuppetX
  module Galera
    module Backup
      module Logs
        # A Segment that has only its main runs in memory. Each write conflict ends a run, so a day can have millions.
        # The others, the marks and the tables are read from the index file when they are needed.
        class Outline < Segment
          # What the Cache keeps of a segment's JSON
          def self.summary(text)
            fields = JSON.parse(text)
            runs = fields.fetch('runs')
            main = runs.select do |run|
              run.equal?(runs.first) || run.equal?(runs.last) || Run.notable?(run, fields['accounts_changed'])
            end
            fields.merge('runs' => main, 'marks' => nil, 'tables' => nil, 'all_runs' => main.size == runs.size,
                         'checksum' => Zlib.crc32(text)).compact
          end

          def self.restore(summary, indexes, file)
            from_h(summary).attach(summary, indexes, file)
          end

          def attach(summary, indexes, file)
            @all_runs = summary.fetch('all_runs')
            @checksum = summary.fetch('checksum')
            @indexes = indexes
            @file = file
            self
          end

          def runs
            @all_runs ? main_runs : @indexes.complete(self, @file).runs
          end

          def marks
            @indexes.complete(self, @file).marks
          end

          def tables
            @indexes.complete(self, @file).tables
          end

          def run_above(seqno)
            first = main_runs.fetch(0)
            return first if seqno < first.high

            super if seqno < last_seqno
          end

          def fingerprint
            "#{name} #{@checksum} #{lost}"
          end
        end
      end
    end
  end
end
