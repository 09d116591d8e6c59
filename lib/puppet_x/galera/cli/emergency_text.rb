# frozen_string_literal: true

require_relative '../../plan/shared/table'

module PuppetX
  module Galera
    module Emergency
      # The result of a Command, for people. A member's line comes last, so that scripts can take it.
      module Text
        module_function

        def of(result)
          rows = result['members'].map { |member| member.values_at('member', 'position', 'note') }
          table = rows.empty? ? [] : PuppetX::Plan::Table.lines([%w[MEMBER POSITION NOTE], *rows])
          lines = [*risks(result), *result['said'], ("Refused: #{result['refusal']}" if result['refusal']),
                   ("To do it: #{result['to_do_it']}" if result['to_do_it']), result['line']]
          (table + lines.compact.map { |line| PuppetX::Plan::Table.printable(line) }).join("\n")
        end

        def risks(result)
          if result['risks'].empty? && result['to_do_it']
            return ['No known risk, if the lines are from this outage: all members are stopped, and ' \
                    "#{result['member']} has the newest data."]
          end

          result['risks'].map { |name, text| "#{result['done'] ? 'Accepted' : 'Risk'} #{name}: #{text}." }
        end
        private_class_method :risks
      end
    end
  end
end
