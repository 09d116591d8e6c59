# frozen_string_literal: true

require 'json'
require_relative '../mariadb/table'
require_relative '../member/status_file'

module PuppetX
  module Galera
    class Comparison
      # What the last comparison after DDL has left open. Each member that took part keeps the same record, so it
      # outlasts any of them. The watcher reports it, and plans/cluster/repair_rule.plan explains its fields.
      class Differences
        FACTS = %w[sides covers failed after_ddl rewritable].freeze
        # The watcher drops a status file of more than 16 KiB.
        MAX_BYTES = 12_000
        MAX_NAMES = 20

        def initialize(directory: Background::StatusFile::DIRECTORY)
          @file = Background::StatusFile.new('differences', directory: directory)
          @tables = Background::StatusFile.new('_differing-tables', directory: directory) # too long to be reported
        end

        # By the key of each table that differs, whether DDL has led to that
        def tables
          @tables.read
        end

        # +found+: by key, the FACTS, a 'text', and perhaps a 'remedy'. +heading+: further fields of the record.
        def record(found, heading)
          @tables.write(found.transform_values { |one| one['after_ddl'] })
          groups = found.sort.group_by { |_, one| one.slice(*FACTS) }.values.map { |pairs| group(pairs) }
          @file.write(heading.merge('differences' => shortened(groups)))
        end

        # An operator may have repaired a table by hand. The cluster then compares it again.
        def outdate
          record = @file.read
          @file.write(record.merge('circumstances' => '')) if record.fetch('differences', []).any?
        end

        # The member's data is being replaced, perhaps by that of one that differs. So the tables stay to be compared.
        def clear(marks)
          marks.keep(tables.select { |_, after_ddl| after_ddl }.keys)
          [@file, @tables].each(&:remove)
        end

        private

        # A migration of many tenants leaves thousands of tables with the same facts.
        def group(pairs)
          names = pairs.first(MAX_NAMES).map { |key, _| Table.name_of(key) }
          pairs.fetch(0).last.merge('tables' => names, 'count' => pairs.size)
        end

        # An entry without sides stands for the rest, and allows no repair.
        def shortened(groups)
          bytes = 0
          shown = groups.take_while { |one| (bytes += JSON.generate(one).bytesize) <= MAX_BYTES }
          rest = groups.drop(shown.size).sum { |one| one['count'] }
          return shown if rest.zero?

          shown << { 'sides' => [], 'covers' => {}, 'failed' => [], 'after_ddl' => false, 'rewritable' => false,
                     'text' => "#{rest} tables differ", 'tables' => [], 'count' => rest }
        end
      end
    end
  end
end
