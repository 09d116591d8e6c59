# frozen_string_literal: true

require_relative '../../plan/shared/table'
require_relative 'check_table'

module PuppetX
  module Galera
    module Doctor
      # Merges the results of the cluster's and the members' checks. What several members have in common stands once.
      module Report
        # +results+: by certname, or nil for the cluster.
        def self.of(results, ignored, overview = {})
          table = CheckTable.new(overview)
          findings = merged(results, 'findings', ignored, table)
          unchecked = merged(results, 'unchecked', ignored, table)
          health = unchecked.empty? ? 'healthy' : 'unknown'
          { 'health' => findings.empty? ? health : 'at_risk', 'findings' => findings, 'unchecked' => unchecked,
            'ignored' => ignored, 'accepted' => table.accepted }
        end

        def self.text(report)
          all = ["#{report['cluster']}: #{verdict(report)}", *lines(report['findings'])]
          all.push('not checked:', *lines(report['unchecked'])) if report['unchecked'].any?
          report.slice('ignored', 'accepted').each { |key, codes| all << "#{key}: #{codes.join(', ')}" if codes.any? }
          all << "for a bug report: #{report['bundle']}" if report['bundle']
          all.map { |line| Plan::Table.printable(line) }.join("\n")
        end

        def self.verdict(report)
          count = report['findings'].size
          return "#{count} problem#{'s' unless count == 1} found" if count.positive?

          report['unchecked'].empty? ? 'no problems found' : 'not everything could be checked'
        end

        def self.merged(results, list, ignored, table)
          all = results.flat_map { |name, result| result.fetch(list, []).map { |one| { 'member' => name }.merge(one) } }
          kept = all.filter_map { |one| table.apply(one) }
                    .select { |one| (ignored & one.values_at('check', 'code')).empty? }
          kept.group_by { |one| one.slice('check', 'code', 'severity', 'text', 'next') }.map do |common, group|
            common.merge('members' => group.filter_map { |one| one['member'] })
          end
        end

        def self.lines(entries)
          entries.flat_map do |one|
            where = "#{one['members'].join(', ')}: " if one['members'].any?
            code = " [#{one['severity']}: #{one['code']}]" if one['severity']
            ["  [#{one['check']}] #{where}#{one['text']}#{code}", one['next'] && "    next: #{one['next']}"].compact
          end
        end
        private_class_method :verdict, :merged, :lines
      end
    end
  end
end
