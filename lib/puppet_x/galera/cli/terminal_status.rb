# frozen_string_literal: true

require 'time'
require_relative '../../plan/shared/table'
require_relative 'health'

module PuppetX
  module Galera
    module Cli
      # The entries and members of one cluster of ClusterStatus, for a person at a terminal. Scripts get another text.
      class TerminalStatus
        SEVERITIES = %w[critical warning info].freeze
        HEADING = %w[MEMBER SERVICE ADDRESS STATE WRITER MARIADB POSITION SEEN LAG RECV-Q SEND-Q PAUSED].freeze
        WRITER = { 'writer' => 'yes', 'leaving' => 'handing over' }.freeze

        def initialize(cluster, now: Time.now)
          @cluster = cluster
          @now = now
        end

        # The worst comes first. Entries with the same next step share it, and consequences stand below their cause.
        def entries
          step_lines + groups_with_results.flat_map { |group, results| cause_lines(group) + result_lines(results) }
        end

        # 'critical', 'warning' or nil
        def severity
          (SEVERITIES.take(2) & (problems + waits + notices).map { |one| one['severity'] }).first
        end

        # The entries without their advice and consequences
        def causes
          groups_with_results.flat_map { |group, _results| group.map { |one| line(one) } }
        end

        # Without columns that are empty
        def members
          columns = [HEADING, *@cluster['members'].map { |member| row(member) }].transpose
          Plan::Table.lines(columns.select { |column| column.drop(1).any? }.transpose)
        end

        private

        def step_lines
          step = @cluster['step'] or return []
          ["now#{" (#{step['members'].join(', ')})" if step['members'].any?}: #{step['text']}"]
        end

        def groups_with_results
          consequences, causes = (problems + waits + notices).partition { |one| one['cause'] }
          groups = causes.group_by { |one| one['code'] }
          results = consequences.group_by { |one| one['cause'] }
          codes = groups.keys.sort_by.with_index { |code, index| [rank(groups[code] + results[code].to_a), index] }
          codes.map { |code| [groups[code], results[code].to_a] }
        end

        def problems
          joined(@cluster['problems'].zip(@cluster['doubts']).map { |one, text| one.merge('alone' => text) })
        end

        # A member knows only the whole sentence.
        def waits
          given = @cluster['waits'] || @cluster['waits_for'].map { |text| { 'for' => text } }
          given.map { |one| one.merge('text' => "the cluster waits for #{one['for']}") }
        end

        def notices
          joined(@cluster['notices'].map do |one|
                   one.merge('alone' => one.values_at('member', 'text').compact.join(' '))
                 end)
        end

        # Entries that differ only in their member become one. 'alone' is the whole text of an entry that stays single.
        def joined(entries)
          entries.group_by { |one| one.values_at('code', 'text', 'detail', 'next') }.values.map do |same|
            names = same.filter_map { |one| one['member'] }.sort
            shared = "#{names.join(', ')}: each #{same.first.values_at('text', 'detail').compact.join('; ')}"
            same.first.merge('text' => names.size > 1 ? shared : same.first['alone'])
          end
        end

        def rank(entries)
          entries.map { |one| SEVERITIES.index(one['severity']).to_i }.min.to_i
        end

        def cause_lines(group)
          group.group_by { |one| one.slice('risk', 'next').compact }.flat_map do |advice, same|
            rest = advice.reject { |_, text| @cluster['step']&.values_at('code', 'text') == [group[0]['code'], text] }
            same.map { |one| line(one) } + rest.map { |name, text| "  #{name}: #{text}" }
          end
        end

        def result_lines(results)
          results.empty? ? [] : ['  as a result:'] + results.map { |one| "    #{line(one)}" }
        end

        def line(entry)
          entry['code'] ? "[#{entry['severity']}: #{entry['code']}] #{entry['text']}" : entry['text']
        end

        def row(member)
          lag, received, unsent, paused = member['replication'].to_h.values_at('lag_seconds', 'recv_queue',
                                                                               'send_queue', 'paused_percent')
          age = member['seen'] && "#{Health.span(@now - Time.iso8601(member['seen']))} ago"
          [*member.values_at('certname', 'service', 'address', 'state'), WRITER[member['writer']], member['release'],
           position(member), age, lag && "#{lag} s", received, unsent, paused && "#{paused}%"]
        end

        # The start of a state UUID is enough to tell it from another.
        def position(member)
          short = member['position']&.sub(/-[\h-]{27}:/, ':')
          member['old_position'] ? "#{short} (old)" : short
        end
      end
    end
  end
end
