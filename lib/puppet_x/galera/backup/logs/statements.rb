# frozen_string_literal: true

require_relative '../../../plan/shared/table'
require_relative '../archive'
require_relative 'interval'
require_relative 'leg_reader'
require_relative 'request'
require_relative 'statement_text'

module PuppetX
  module Galera
    module Backup
      module Logs
        # `puppet galera statements`: what the archive has around a time, with the options that restore to just before.
        # DDL comes from the indexes. Transactions need the segments, and show only operations and tables.
        class Statements
          DEFAULT_LIMIT = 50
          DEFAULT_WINDOW = 300
          NOTHING = 'Nothing found. The last half minute may not be archived yet.'
          OWN_TABLES = /\bmysql\.galera_(archive|backup_\w+|start|writer|comparison\w*)\b/.freeze
          SEGMENTS_AT_ONCE = 16
          BYTES_AT_ONCE = 64 << 20
          # Without a time, so much is searched for transactions at most. That many segments are about a day.
          MOST_SEGMENTS = 3500
          MOST_BYTES = 500_000_000
          HEADING = ['TIME', 'TO STOP BEFORE IT', 'TO SKIP IT', 'SCHEMA', 'STATEMENT'].freeze

          # +rank+: the lowest are shown. +before+: the Position on the +route+.
          Entry = Struct.new(:rank, :route, :before, :time, :seqno, :schema, :text)

          def self.text(result)
            rows = result['statements'].map { |one| one.values_at(*%w[time stop_before skip schema statement]) }
            table = rows.empty? ? [NOTHING] : Plan::Table.lines([HEADING, *rows])
            (table + result['notes']).join("\n")
          end

          # +filters+: :around (a Time), :window (seconds on each side of it), :match, :transactions and :limit.
          def initialize(repository, **filters)
            @repository = repository
            @archive = Archive.new(repository)
            @around = filters[:around] && History.milliseconds(filters[:around])
            @window = (filters[:window] || DEFAULT_WINDOW) * 1000
            @match = filters[:match]&.downcase&.delete('`')
            @transactions = filters[:transactions]
            @limit = filters[:limit] || DEFAULT_LIMIT
            @notes = []
            @found = []
            @segments = @bytes = 0
          end

          # The newest ones, or the nearest to the time, in the order of their commits.
          def call
            @backups = @repository.backups
            raise Error.new("the repository #{@repository.location} has no backup", 'make one first') if @backups.empty?

            @backups.zip(@backups.drop(1)).reverse.each_with_index do |(backup, following), age|
              break if @around.nil? && @found.size > @limit

              @age = age
              search(Interval.new(@archive, backup, following)) if wanted?(backup, following)
            end
            { 'statements' => chosen.map { |entry| fields(entry) }, 'notes' => @notes }
          end

          private

          def times
            @times ||= @around ? (@around - @window)..(@around + @window) : 0..Float::INFINITY
          end

          def wanted?(backup, following)
            !backup.long_term? && History.milliseconds(backup.started) <= times.end &&
              (following.nil? || History.milliseconds(following.time) >= times.begin)
          end

          def chosen
            if @found.size > @limit
              @notes << "Only the #{@around ? 'nearest' : 'newest'} #{@limit} are shown; see --limit and --match."
            end
            trim
            @found.first(@limit).sort_by { |entry| entry.rank.drop(1) }.reverse
          end

          def search(interval)
            ddl = interval.ddl
            @route = Route.new(interval.backup, Position.new(*ddl['origin']), [], nil)
            note(ddl)
            ddl['statements'].each { |seqno, count, *fields| add(Position.new(seqno, count), *fields) }
            search_transactions(interval.legs) if @transactions
          end

          def note(ddl)
            ddl['local'].each do |seqno, text|
              @notes << "A replay ends at position #{seqno} without --skip local-ddl: #{text}."
            end
            return @notes << "Not listed: #{ddl['gap']}." if ddl['gap']

            time, seqno = ddl['end']
            @notes << "The archive ends at #{time_text(time)}, position #{seqno}." if @age.zero?
          end

          # The most promising legs first, until no other one can have anything that would be shown.
          def search_transactions(legs)
            waiting = legs.select { |leg| leg.segment.closed >= times.begin && leg.segment.since <= times.end }
                          .sort_by { |leg| best_rank(leg) }
            while promising?(waiting.first)
              return give_up(waiting.first) if @around.nil? && (@segments >= MOST_SEGMENTS || @bytes >= MOST_BYTES)

              read_batch(waiting)
            end
          end

          def read_batch(waiting)
            bytes = 0
            batch = waiting.first(SEGMENTS_AT_ONCE).map(&:segment).take_while do |segment|
              (bytes += segment.bytes) <= BYTES_AT_ONCE || bytes == segment.bytes
            end
            @archive.fetch(batch) do |_, path|
              read(waiting.shift, path)
              break unless promising?(waiting.first)
            end
          end

          def read(leg, path)
            @segments += 1
            @bytes += leg.segment.bytes
            LegReader.new(details: true).each_group(leg, path) do |group, _, before|
              seqno = group.seqno or next
              add(before, leg.segment.sighting(seqno).last, nil, StatementText.of_group(group), seqno)
            end
          end

          def give_up(leg)
            @transactions = false
            @notes << "Before #{time_text(leg.segment.closed)} only DDL was searched; --around and --within search " \
                      'earlier transactions.'
          end

          def promising?(leg)
            trim
            leg && (@found.size <= @limit || (best_rank(leg) <=> @found.last.rank).negative?)
          end

          # A transaction can be seen in the millisecond after its segment was closed.
          def best_rank(leg)
            rank(leg.to, @around&.clamp(*[leg.segment.since, leg.segment.closed + 1].sort))
          end

          def rank(position, time)
            [@around ? (time - @around).abs : 0, @age, -position.seqno, -position.statements]
          end

          def add(before, time, schema, text, seqno = nil)
            return if !times.cover?(time) || text.match?(OWN_TABLES)
            return if @match && !"#{schema} #{text}".downcase.delete('`').include?(@match)

            @found << Entry.new(rank(before, time), @route, before, time, seqno, schema, text)
            trim if @found.size > 4 * @limit
          end

          # One more than the limit shows that there are more.
          def trim
            @found = @found.sort_by(&:rank).first(@limit + 1) if @found.size > @limit
          end

          # Seqnos of an earlier state UUID mean something else without its backup.
          def fields(entry)
            route = entry.route
            backup = "--backup #{route.backup.id} " unless route.backup.state_uuid == @backups.last.state_uuid
            skip = entry.seqno || route.text(Position.new(entry.before.seqno, entry.before.statements + 1))
            { 'time' => time_text(entry.time), 'seqno' => entry.seqno, 'schema' => entry.schema,
              'statement' => entry.text, 'stop_before' => "#{backup}--until-seqno #{route.text(entry.before)}",
              'skip' => "#{backup}--skip #{skip}" }
          end

          def time_text(milliseconds)
            Time.at(milliseconds / 1000).iso8601
          end
        end
      end
    end
  end
end
