# frozen_string_literal: true

require_relative '../error'
require_relative 'leg_reader'
require_relative 'skips'
require_relative 'statement_text'

module PuppetX
  module Galera
    module Backup
      module Logs
        # What a replay up to a position leaves out, as notes for the operator.
        class Omissions
          SHOWN = 5

          def self.list(names)
            "#{names.first(SHOWN).join(', ')}#{" and #{names.size - SHOWN} more" if names.size > SHOWN}"
          end

          # +accepted+: a Position up to which an operator knows the omissions, or nil.
          def initialize(archive, goal, position, skips, accepted = nil)
            @archive = archive
            @goal = goal
            @route = goal.route
            @position = position
            @skips = skips
            @accepted = accepted
            @from = accepted && accepted > @route.origin ? accepted : @route.origin
          end

          # The Position after each transaction or statement that the operator skips
          def skipped
            @skipped ||= @skips.positions.map do |seqno, statement|
              position = statement.zero? ? Position.new(seqno, 0) : @goal.at_seqno(seqno, statement)
              next position if position > @route.origin && position <= @position

              raise unknown(position, 'is not among what this restore replays')
            end
          end

          # +on_empty+: the position after each statement that is known to have found its table empty.
          def notes(on_empty = [])
            ddl = @goal.history.local_ddl(@from.seqno...@position.seqno).map { |_, text| text }
            [*skipped.map { |position| skip_note(position) },
             *@skips.tables.map { |table| table_note(table) },
             ("leaves out DDL: #{Omissions.list(ddl)}" if ddl.any?), *local_writes, unlogged_grants,
             unlogged_charsets, volatile(on_empty)].compact
          end

          private

          def skip_note(position)
            text = describe(position)
            moves = text.match?(/\A(ALTER|RENAME|CREATE OR REPLACE)( ONLINE| IGNORE)* TABLE/i)
            risk = '. WARNING: if that moved or replaced columns, later values go into the wrong ones' if moves
            "skips #{@route.text(position)}: #{text[0, 200]}#{risk}"
          end

          # Where an index does not list its tables, only the replay finds a wrong name.
          def table_note(table)
            segments = @route.legs(@position).map(&:segment)
            raise Skips.unknown_table(table) if segments.any? && segments.none? { |one| may_change?(one, table) }

            "skips the changes to the rows of #{table} after backup #{@route.backup.id}"
          end

          def may_change?(segment, table)
            tables = segment.tables
            tables.nil? || tables.include?(table)
          end

          def describe(position)
            statement = position.statements
            stretch = @route.stretch_above(statement.zero? ? position.seqno - 1 : position.seqno)
            raise unknown(position, 'is no transaction') if statement.zero? && position.seqno < stretch.low

            leg = @route.legs(position).fetch(-1)
            text = ''
            @archive.fetch([leg.segment]) do |_, path|
              LegReader.new(details: true).each_group(leg, path) do |group, _, _, after|
                text = StatementText.of_group(group) if after == position
              end
            end
            text
          end

          def unknown(position, reason)
            Error.new("--skip #{@route.text(position)} #{reason}",
                      "'puppet galera statements --transactions' on a member shows what can be skipped")
          end

          def unlogged_grants
            all = @goal.history.segments
            return if all.none? { |one| one.unlogged_grant?(@from.seqno..@position.seqno, all) }

            'check the accounts afterwards: they may have changed by a statement that MariaDB does not log, such as ' \
              'a GRANT or REVOKE that fails halfway, or CREATE SERVER'
          end

          # The texts of the replayed statements with these digests
          def replayed(digests, except = [])
            all = @route.ddl_stretches.flat_map do |stretch|
              stretch.statements.select.with_index(1) do |one, count|
                position = Position.new(stretch.from, count)
                digests.include?(one.digest) && position > @from && position <= @position &&
                  !except.include?(position.to_a)
              end
            end
            all.map { |one| one.text.sub(/ \(.*/, '') }.uniq
          end

          def volatile(on_empty)
            texts = replayed(@goal.history.segments.flat_map { |segment| segment.volatile.to_a }, on_empty)
            return if texts.empty?

            "check the result of #{Omissions.list(texts.map { |text| text[0, 80].to_s })}: each server computes it " \
              "by itself, so it can differ from the members'. A later backup has that of its member"
          end

          def unlogged_charsets
            texts = replayed(@goal.history.segments.flat_map { |segment| segment.without_charset.to_a })
            return if texts.empty?

            "check the character set after #{Omissions.list(texts)}: MariaDB does not log it for the copy of a " \
              "temporary table, which gets its schema's default"
          end

          def local_writes
            local = @goal.history.segments.select do |one|
              one.local.positive? && one.last_seqno > @route.backup.seqno && one.first_seqno <= @position.seqno
            end
            local.reject! { |one| one.last_seqno <= @from.seqno } if @accepted
            local.empty? ? [] : [local_note(local)]
          end

          def local_note(segments)
            tables = segments.flat_map { |segment| segment.local_tables.to_a }.uniq.sort
            members = Omissions.list(segments.map(&:member).uniq.sort)
            "leaves out up to #{segments.sum(&:local)} writes that #{members} did not replicate " \
              "(MyISAM or Aria tables, wsrep_on = OFF)#{", to #{Omissions.list(tables)}" if tables.any?}"
          end
        end
      end
    end
  end
end
