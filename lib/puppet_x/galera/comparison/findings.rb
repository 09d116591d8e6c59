# frozen_string_literal: true

require 'json'
require_relative '../mariadb/description'
require_relative '../member/status_file'
require_relative 'differences'
require_relative 'unverified_tables'

module PuppetX
  module Galera
    class Comparison
      # What comparisons have found wrong with this member's data. The watcher reports the file, so a finding stays in
      # the status until a later comparison decides that table, or the data is replaced.
      class Findings
        # The watcher drops a status file of more than 16 KiB.
        MAX_BYTES = 8000
        # The watcher's request for a comparison (native/watch/duties/fault_history.h)
        REQUEST = '/var/lib/galera-watch/replication-was-off'

        def initialize(directory: Background::StatusFile::DIRECTORY)
          @file = Background::StatusFile.new('findings', directory: directory)
          @differences = Differences.new(directory: directory)
        end

        # +found+: see Tally#findings_of. +undecided+: the keys of tables that the comparison could not check.
        def record(found, undecided, outline_only: false)
          kept = tables.select do |one|
            undecided.include?(one['key']) || (outline_only && !Description.outline?(one['key']))
          end
          write(kept + found)
          @differences.outdate
          Durable.unlink(REQUEST)
        end

        def clear(marks = UnverifiedTables.new)
          @file.remove
          @differences.clear(marks)
          Durable.unlink(REQUEST)
        end

        private

        def tables
          @file.read.fetch('tables', [])
        end

        # The worst come first, since the list may be cut short.
        def write(findings)
          return @file.remove if findings.empty?

          all = findings.sort_by.with_index { |one, at| [one['replicated'] ? 0 : 1, at] }
          bytes = 0
          @file.write('tables' => all.take_while { |one| (bytes += JSON.generate(one).bytesize) <= MAX_BYTES },
                      'count' => all.size)
        end
      end
    end
  end
end
