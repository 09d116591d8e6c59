# frozen_string_literal: true

require_relative '../../../plan/shared/table'
require_relative '../../system/bytes'

module PuppetX
  module Galera
    module Backup
      module Logs
        # The beginning of a statement, up to the first place where a value or a password can be. Masking only the
        # literals would depend on the session's sql_mode.
        module StatementText
          LONGEST = 200
          TOKEN = %r{
            (?<name>`[^`]*`|'[\w.-]*'@'[\w.%:/-]*'|(?:CHARACTER|\A\s*)\s*SET\b)|
            (?<comment>/\*M?!\d*|/\*.*?\*/|\*/|(?:--\s|\#)[^\n]*)|
            (?<value>['"]|/\*|\b0x|\b(?:SELECT|VALUES?|WHERE|SET|CALL|DO)\b)
          }mix.freeze

          module_function

          def of(query)
            text = query.dup.force_encoding(Encoding::UTF_8).scrub('?')
            kept = catch(:value) do
              shown = +''
              while (found = TOKEN.match(text))
                shown << found.pre_match
                throw :value, "#{shown} …" if found[:value] || shown.size > 10 * LONGEST

                shown << (found[:name] || ' ')
                text = found.post_match
                throw :value, "#{shown} …" if text.match?(/\A\s*SET\b/i) && shown.match?(/\S/)
              end
              shown + text
            end
            shortened(Plan::Table.printable(kept.split.join(' ')))
          end

          # +group+: a Binlog::Group with details.
          def of_group(group)
            changes = group.changes.map { |(operation, table), bytes| "#{operation} #{table} (#{Bytes.text(bytes)})" }
            [*(group.query && of(group.query)), *changes].join(', ')
          end

          def shortened(text)
            text.size > LONGEST ? "#{text[0, LONGEST - 1]}…" : text
          end
          private_class_method :shortened
        end
      end
    end
  end
end
