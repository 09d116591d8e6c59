# frozen_string_literal: true

module PuppetX
  module Galera
    # What MariaDB's clients say when a statement fails, fit for logs and reports. They print the whole statement, and
    # the server's message may quote values of it: rows of users, or passwords. What is told is the error's number, the
    # line and the server's reason without any value.
    module ClientWords
      PROGRAMS = %w[mariadb mysql mariadb-dump mysqldump mariadb-admin mysqladmin].freeze
      NUMBERED = /^(?:\S+:\ )?ERROR\ (?<number>\d+)\ \((?<state>\w+)\)(?<place>(?:\ at\ line\ \d+)?)
                 (?:\ in\ file:\ '.*?')?(?::\ (?<reason>.*))?/x.freeze
      # Of the client itself, about what it was given to read.
      UNNUMBERED = /^ERROR(?<place>(?: at line \d+)?):
                   \ (?<reason>Unknown\ command|DELIMITER\ must|ASCII\ '\\0'\ appeared)/x.freeze
      # In root's own configuration, for instance. What is set there may be a password.
      SETTING = /^\S+: unknown (?<kind>variable|option) '(?:--)?(?<name>[\w-]+)/.freeze
      # Messages that name schemas, tables, accounts and settings, and never a value of a row. Those from 2000 on are
      # the client's own, about its connection.
      HARMLESS = [1005, 1007, 1008, 1016, 1030, 1044, 1045, 1046, 1049, 1050, 1051, 1071, 1114, 1115, 1118, 1146, 1153,
                  1193, 1227, 1231, 1235, 1273, 1286, 1290, 1304, 1305, 1396, 1419, 1449, 1524, 1698,
                  *2000..2999].freeze
      PLACEHOLDER = /'?%[-.*\d]*[a-zA-Z]+'?/.freeze

      # A misspelt setting in a configuration file, whose value may be a password.
      MISSPELT = /(unknown (?:variable|option) '[^'=]*)=.*'/.freeze
      # What a server writes of rows: that of a failed write, and the statement in which it crashed.
      ROWS = /(Duplicate\ entry\ |Incorrect\ \w+\ value:\ |Truncated\ incorrect\ \w+\ value:\ )'.*'(?=\ for\ |$)|
             (Query\ \(\w+\):\ ).*/x.freeze

      module_function

      # For the words of the server and of other programs.
      def without_values(text)
        text.gsub(MISSPELT, "\\1'").gsub(ROWS, '\1\2…')
      end

      def client?(program)
        PROGRAMS.include?(File.basename(program.to_s))
      end

      # The last error in +text+, at which a client ends; nil when there is none that may be told. Before it stands the
      # statement, in which anything may look like an error.
      def tell(text)
        text.scrub('?').lines.reverse.lazy.map do |line|
          numbered(line) || unnumbered(line) || setting(line)
        end.find(&:itself)
      end

      # The number of an error that was told, or nil.
      def number(text)
        text.scrub('?')[NUMBERED, :number]&.to_i
      end

      def numbered(line)
        found = NUMBERED.match(line) || return
        number = found[:number].to_i
        reason = HARMLESS.include?(number) ? found[:reason] : template(number)
        ["ERROR #{number} (#{found[:state]})#{found[:place]}", reason].compact.join(': ')
      end
      private_class_method :numbered

      def unnumbered(line)
        found = UNNUMBERED.match(line)
        "ERROR#{found[:place]}: #{found[:reason]} …" if found
      end
      private_class_method :unnumbered

      def setting(line)
        found = SETTING.match(line)
        "unknown #{found[:kind]} '#{found[:name]}' in the client's configuration files" if found
      end
      private_class_method :setting

      # The server's message as it is before values are put in; nil where nobody knows it.
      def template(number)
        result = Command.run('perror', '--silent', number.to_s)
        text = result.ok? ? result.out.lines.first.to_s.strip : ''
        return 'error in the SQL syntax' if number == 1064

        text.gsub(PLACEHOLDER, '…') unless text.empty?
      end
      private_class_method :template
    end
  end
end
