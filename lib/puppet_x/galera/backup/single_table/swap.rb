# frozen_string_literal: true

require_relative '../../../plan/shared/table'
require_relative '../error'

module PuppetX
  module Galera
    module Backup
      module SingleTable
        # What a loaded table needs to take the live one's place: foreign keys, triggers and the AUTO_INCREMENT counter.
        class Swap
          BESIDE = 'load it beside the live table with --as NAME, and take the rows that you need from there'
          # With this, a foreign key is added without a copy of the table, which would pause the whole cluster.
          UNCHECKED = 'SET SESSION foreign_key_checks = 0'
          NO_TABLE = 'ERROR 1146 '

          def initialize(source, loaded, live)
            @source = source
            @loaded = loaded
            @live = live
            @member = live.connection
            @keys = source.foreign_keys
          end

          # A rename would take the triggers and the other tables' foreign keys along to the old table.
          def check
            refuse("#{@source} is system-versioned, and its history cannot be loaded") if versioned?
            type = @live.fact('TABLE_TYPE') or return
            refuse("#{@live} is a #{type.downcase} in the cluster") if %w[VIEW SEQUENCE].include?(type)
            children = @live.children
            refuse("#{children.join(', ')} has a foreign key to #{@live}", 'drop that key first') if children.any?
            triggers = @live.triggers
            return if triggers.empty?

            refuse("#{@live} has the triggers #{triggers.join(', ')}", 'drop them first, to get those of the copy')
          end

          def effects
            names = { 'foreign keys' => @keys.map(&:name), 'triggers' => @source.triggers }
            names.reject { |_, all| all.empty? }.map { |kind, all| "gives it the copy's #{kind} #{all.join(', ')}" }
          end

          # The keys come before their check, so that no parent row can go in between.
          def prepare
            additions = @keys.map { |key| key.addition(interim_name(key), parent(key)) }
            @member.query(UNCHECKED, *alter(@loaded, additions))
            check_references
            @member.query(*@source.triggers_for(@loaded))
            check
            keep_counter
          end

          # The old table must not restrict its former parents. Only then are the names of its keys free.
          def finish(kept)
            drops = kept ? alter(kept, kept.foreign_keys.map { |key| "DROP FOREIGN KEY #{key.name}" }) : []
            names = @keys.map { |key| "DROP FOREIGN KEY #{interim_name(key)}, #{key.addition(key.name, key.parent)}" }
            @member.query(UNCHECKED, *drops, *alter(@live, names))
          rescue Error => e
            raise Error.new("#{@live} is restored, but its foreign keys have interim names: #{e.text}",
                            kept ? "drop those of the old table #{kept}, and rename them" : 'rename them')
          end

          private

          def versioned?
            @source.fact('TABLE_TYPE') == 'SYSTEM VERSIONED'
          end

          def interim_name(key)
            "#{@loaded.name}_#{@keys.index(key)}"
          end

          def parent(key)
            key.parent == @live.quoted ? @loaded.quoted : key.parent
          end

          def alter(table, changes)
            changes.empty? ? [] : ["ALTER TABLE #{table.quoted} #{changes.join(', ')}, ALGORITHM = NOCOPY"]
          end

          # A table that was dropped without foreign key checks may still have children.
          def check_references
            @keys.each { |key| check_orphans(key, @loaded, "the copy's #{@live}") }
            @live.children.each do |child|
              child.foreign_keys.each { |key| check_orphans(key, child, child.to_s) if key.parent == @live.quoted }
            end
          end

          def check_orphans(key, child, shown)
            count = @member.query(key.orphans_query(child.quoted, parent(key))).dig(0, 0)
            refuse("#{count} of the rows of #{shown} would have no parent in #{key.parent}") unless count == '0'
          rescue Error => e
            raise unless e.text.include?(NO_TABLE)

            refuse("#{shown} has a foreign key to the missing table #{key.parent}", 'restore that one first')
          end

          # Numbers that were given out since the copy's time are not used again.
          def keep_counter
            counter = @live.fact('AUTO_INCREMENT').to_i
            return unless @loaded.fact('AUTO_INCREMENT').to_i.between?(1, counter - 1)

            @member.query(*alter(@loaded, ["AUTO_INCREMENT = #{counter}"]))
          end

          def refuse(text, *advice)
            raise Error.new(Plan::Table.printable(text), [*advice, BESIDE].join('; or '))
          end
        end
      end
    end
  end
end
