# frozen_string_literal: true

require_relative 'table_list'

module PuppetX
  module Galera
    module Doctor
      # Applies the plan's table of checks, and what the site has accepted, to the doctor's own findings.
      class CheckTable
        # The other checks of a member have the name of their code.
        CODES = { 'engines' => 'unreplicated_tables', 'member' => nil }.freeze

        # The codes of the findings that were set aside
        attr_reader :accepted

        def initialize(overview)
          @severities = overview['checks'].to_h
          @acceptances = overview['acceptances'].to_a
          @accepted = overview['accepted'].to_a.map { |entry| entry['code'] }.uniq
        end

        # The finding with its code and severity, and without accepted tables; nil if all of it is accepted.
        def apply(finding)
          code = finding['code'] || CODES.fetch(finding['check'], finding['check'])
          own = @acceptances.select { |one| one['code'] == code && [nil, finding['member']].include?(one['member']) }
          tables = own.map { |one| one['table']&.delete('`') }
          rest = without_tables(finding, tables) unless tables.include?(nil)
          @accepted |= [code] unless rest == finding
          rest && { 'code' => code, 'severity' => @severities[code] }.merge(rest)
        end

        private

        def without_tables(finding, tables)
          gone, left = finding['tables'].to_a.partition { |name| tables.include?(name.delete('`')) }
          return finding if gone.empty?

          count = finding['count'] - gone.size
          finding.merge('text' => TableList.new(finding['heading'], left, count).text) if count.positive?
        end
      end
    end
  end
end
