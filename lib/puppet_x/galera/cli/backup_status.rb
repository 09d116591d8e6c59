# frozen_string_literal: true

require 'time'
require_relative '../../plan/shared/table'
require_relative '../system/bytes'
require_relative 'health'

module PuppetX
  module Galera
    # The backups of a cluster in `puppet galera status`. Errors and overdue backups are among the cluster's notices.
    module BackupStatus
      module_function

      # The overview's `backups`, with ISO 8601 times: `time_ms` becomes `time`.
      def from_overview(value)
        case value
        when Array then value.map { |one| from_overview(one) }
        when Hash
          value.to_h do |key, one|
            key.end_with?('_ms') ? [key.delete_suffix('_ms'), iso8601(one)] : [key, from_overview(one)]
          end
        else value
        end
      end

      def lines(backup, now: Time.now)
        rows = [['newest', stored(backup['newest'], backup, now)], ['verified', verified(backup, now)],
                ['archived', archived(backup)], *rehearsal_rows(backup['rehearsal'], now),
                *backup['running'].map { |one| ['running', running(one, now)] }]
        head = ["backup '#{backup['name']}'", backup['count'] && "#{backup['count']} kept"].compact.join(': ')
        [Plan::Table.printable(head), *Plan::Table.lines(rows).map { |line| "  #{line}" }]
      end

      def iso8601(milliseconds)
        Time.at(milliseconds / 1000).utc.iso8601 if milliseconds&.positive?
      end

      def stored(one, backup, now)
        return backup['count'] ? 'none' : 'unknown' unless one

        size = one['bytes'] && Backup::Bytes.text(one['bytes'])
        [one['id'], "#{age(one['time'], now)} ago", size, one['member'] && "by #{one['member']}"].compact.join(', ')
      end

      def verified(backup, now)
        one = backup['verified']
        one && one == backup['newest'] ? 'the newest' : stored(one, backup, now)
      end

      def archived(backup)
        span, archive, oldest = backup.values_at('restorable', 'archive', 'oldest')
        return oldest ? "only the backups, from #{oldest['time']} on" : nil unless span

        "#{from_to(span)}#{', then a gap' if archive['has_gap']}"
      end

      def from_to(span)
        seqno = span['until_seqno'] && " (seqno #{span['until_seqno']})"
        "#{span['from']} to #{span['until']}#{seqno}" if span['from'] && span['until']
      end

      def rehearsal_rows(rehearsal, now)
        return [] unless rehearsal

        last, passed = rehearsal.values_at('last', 'passed')
        texts = [("FAILED #{age(last['time'], now)} ago" if last&.fetch('problem')), passed && passed_text(passed, now)]
        texts = [rehearsal['every_seconds'] ? 'not yet' : 'off'] if texts.none?
        texts.compact.map { |text| ['rehearsed', text] } +
          rehearsal['running'].map { |one| ['rehearsing', running(one, now)] }
      end

      def passed_text(result, now)
        took = result['seconds'] && "restored in #{Health.span(result['seconds'])}"
        [from_to(result), "passed #{age(result['time'], now)} ago", took].compact.join(', ')
      end

      def running(one, now)
        ["on #{one['member']}#{one['since'] && " for #{age(one['since'], now)}"}", one['progress']].compact.join(': ')
      end

      def age(time, now)
        Health.span(now - (time ? Time.iso8601(time) : Time.at(0)))
      end

      private_class_method :iso8601, :stored, :verified, :archived, :from_to, :rehearsal_rows, :passed_text,
                           :running, :age
    end
  end
end
