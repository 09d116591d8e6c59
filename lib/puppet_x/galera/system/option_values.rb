# frozen_string_literal: true

require 'date'
require 'time'

module PuppetX
  module Galera
    # Reads the values of command-line options, for classes that have them in @options.
    module OptionValues
      ZONE = /Z|UTC|GMT|[+-](?:[01]\d|2[0-3])(?::?[0-5]\d)?/i.freeze
      DATE = %r{(?<year>\d{4})[-/](?<month>\d\d?)[-/](?<day>\d\d?)}.freeze
      CLOCK = /(?<hour>[01]?\d|2[0-3]):(?<minute>[0-5]\d)(?::(?<second>[0-5]\d(?:[.,]\d{1,9})?))?/.freeze
      # '9:00-10:00' is no time with an offset.
      TIME = /\A(?:#{DATE}[T ]|(?!.*-\d\d:))#{CLOCK} ?(?:(?<zone>#{ZONE})|(?<zone_name>[a-z]{3,5}))?\z/i.freeze
      DATE_ONLY = /\A#{DATE}\z/.freeze
      DAYS = { 'yesterday' => -1, 'today' => 0, 'tomorrow' => 1 }.freeze
      DAY_NAME = /\A(?:#{DAYS.keys.join('|')})\b/i.freeze
      BINLOG_DATE = /\A#?(\d\d)(\d\d)(\d\d) /.freeze
      BACKUP_ID = /\A(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)/.freeze
      DAY = 86_400

      # Without the odd spaces of pasted text
      def self.plain(text)
        String.new(text.to_s, encoding: Encoding::UTF_8).scrub.gsub(/[[:space:]\u200B\uFEFF]+/, ' ').strip
      end

      # Without a zone it is local time, and without a date today. +option+ is named in the ArgumentError.
      # Time.parse accepts nearly anything, and turns 30 February into March.
      def self.time(text, option)
        read(plain(text), "#{option} #{text.inspect}") or refuse_time(text, option)
      end

      # For a restore, which never guesses the day. 'yesterday' could change between the preview and the command.
      def self.past_time(text, option)
        found = time(text, option)
        return found unless undated?(text) && found > Time.now

        raise ArgumentError, "#{option} #{text.inspect} is later today; for yesterday, write " \
                             "'#{found.to_date - 1} #{plain(text)}'"
      end

      # For searches. It also reads 'yesterday 23:00', and a time of day after +latest+ is yesterday's.
      # With +whole_days+, a day alone means its start.
      def self.recent_time(text, option, latest: Time.now, whole_days: false)
        dated = with_date(text)
        dated += ' 00:00' if whole_days && dated.match?(DATE_ONLY)
        found = read(dated, "#{option} #{text.inspect}") or refuse_time(text, option)
        undated?(text) && found > latest ? time("#{found.to_date - 1} #{dated}", option) : found
      end

      def self.undated?(text)
        plain(text).match?(/\A#{CLOCK}/o)
      end

      def self.with_date(text)
        plain(text).sub(DAY_NAME) { |name| (Time.now.to_date + DAYS.fetch(name.downcase(:fold))).to_s }
      end

      def self.refuse_time(text, option)
        dated = with_date(text)
        forms = if dated.match?(DATE_ONLY) then "'#{dated} 18:00', with the time of day"
                elsif plain(text).match?(DAY_NAME) && dated.match?(TIME) then "'#{dated}', with the date"
                else
                  "'2027-01-31 18:00', '2027-01-31 18:00:05+02' or '9:05' (today)"
                end
        raise ArgumentError, "#{option} must be a time such as #{forms}, not #{text.inspect}"
      end

      # nil if it is not a time
      def self.read(text, given)
        match = TIME.match(text.sub(BINLOG_DATE, '20\1-\2-\3 ').sub(BACKUP_ID, '\1-\2-\3 \4:\5:\6')) or return
        offset = Time.zone_offset(match[:zone]) if match[:zone]
        fields = fields_of(match, offset)
        return unless Date.valid_date?(*fields.first(3))
        return named_time(fields, match[:zone_name], given) if match[:zone_name]
        return local_time(fields, given) unless offset

        offset.zero? ? Time.utc(*fields) : Time.new(*fields, offset)
      end

      def self.fields_of(match, offset)
        today = Time.now.getlocal(offset)
        date = match[:year] ? match.values_at(:year, :month, :day) : [today.year, today.month, today.day]
        [*date, match[:hour], match[:minute]].map(&:to_i) << match[:second].to_s.tr(',', '.').to_r
      end

      # Only this host's own zone is known by name: CST and IST each stand for several, and people write CET in summer.
      def self.named_time(fields, name, given)
        found = readings(fields).find do |time|
          time.getlocal.utc_offset == time.utc_offset && name.casecmp?(time.getlocal.zone)
        end
        return found.getlocal if found

        raise ArgumentError, "#{given}: #{name} is not this host's time zone at that time; write UTC or the zone's " \
                             "offset, as in '2027-01-31 18:00+02:00'"
      end

      # The time with each offset that this host has around that day
      def self.readings(fields)
        offsets = [-DAY, DAY].map { |shift| (Time.utc(*fields) + shift).getlocal.utc_offset }.uniq
        offsets.map { |offset| Time.new(*fields, offset) }
      end

      def self.local_time(fields, given)
        candidates = readings(fields)
        valid = candidates.select { |time| time.getlocal.utc_offset == time.utc_offset }
        return valid.first.getlocal if valid.one?

        raise ArgumentError, "#{given} #{valid.empty? ? 'does not exist' : 'occurs twice'} in this host's time zone, " \
                             "because the clocks change: write #{candidates.map(&:iso8601).join(' or ')}"
      end
      private_class_method :undated?, :with_date, :refuse_time, :read, :fields_of, :named_time, :readings, :local_time

      private

      def refuse_with(word, *names)
        given = names.find { |name| @options[name] }
        raise ArgumentError, "--#{given.to_s.tr('_', '-')} cannot be combined with #{word}" if given
      end
    end
  end
end
