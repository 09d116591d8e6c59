# frozen_string_literal: true

module PuppetX
  module Galera
    module Backup
      module Logs
        # DDL whose result is not in the log, and is computed again by each member and by each replay.
        module Volatile
          QUOTED = /'(?:[^'\\]|\\.)*+'|"(?:[^"\\]|\\.)*+"|`[^`]*`/mn.freeze
          FILLS = /\bALTER\s+(?:ONLINE\s+|IGNORE\s+)*TABLE\b.*?\bADD\b(.*)/imn.freeze
          VALUE = /\b(UUID\w*|SYS_GUID|RAND|RANDOM_BYTES|SYSDATE|CONNECTION_ID|(SESSION_|SYSTEM_)?USER)\s*\(\s*\d*\s*\)|
                   \b(CURRENT_USER|CURRENT_ROLE|NEXTVAL|NEXT\s+VALUE|AUTO_INCREMENT(?!\s*[=\d]))\b/inx.freeze
          # Unlike that of privileges, the GRANT of a role is logged without its sender.
          OWN_ROLE = /\A\s*(GRANT|REVOKE)\b(?!.*\bON\b|\s+ALL\b).*\bCURRENT_(USER|ROLE)\b/imn.freeze

          def self.statement?(query)
            text = query.b.gsub(QUOTED, ' ')
            VALUE.match?(text[FILLS, 1].to_s) || OWN_ROLE.match?(text)
          end
        end
      end
    end
  end
end
