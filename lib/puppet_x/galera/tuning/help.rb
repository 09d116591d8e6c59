# frozen_string_literal: true

require_relative '../mariadb/option'

module PuppetX
  module Galera
    module Tuning
      # What `mariadbd --verbose --help` prints: the options that exist, the groups that it reads, and the values that
      # it has computed from its files. Settings are named by keys, "section/name".
      class Help
        TABLE = /^(-+ )-+\n(.*?)\n\nTo see what/m.freeze
        NO_VALUE = '(No default value)'
        SWITCH = /\A(?:skip|disable|enable)_/.freeze

        # The Command::Result
        attr_reader :result

        def initialize(result)
          @result = result
        end

        def complete?
          !values.empty?
        end

        def groups
          @groups ||= result.out[/groups are read:(.*)/, 1].to_s.downcase.split
        end

        def reads?(key)
          groups.include?(key.split('/').first.downcase)
        end

        # All names, also of options without a value in the table
        def options
          @options ||= result.out.scan(/^  (?:-\S(?:\[\S+\])?, )?--([\w-]+)/).flatten
                             .map { |name| Option.new(name).spelling } | values.keys
        end

        # The option that a key sets, however it is spelt or abbreviated; nil if there is none.
        def option(key)
          name = Option.new(key.split('/').last).name
          spellings = [name, name.sub(SWITCH, '')].uniq
          spellings.find { |one| options.include?(one) } || spellings.filter_map { |one| completed(one) }.first
        end

        # Whether the table shows the whole value of this option
        def shows?(option)
          values.key?(option) && !values[option].include?("\n")
        end

        # nil if it has no value
        def value(option)
          values[option] unless values[option] == NO_VALUE
        end

        private

        def completed(abbreviation)
          found = options.select { |name| name.start_with?(abbreviation) }
          found.first if found.one?
        end

        def values
          @values ||= begin
            column, rows = result.out.match(TABLE)&.captures
            rows ? parse(rows, column.size) : {}
          end
        end

        # A value can have blanks at its ends, and line breaks.
        def parse(rows, width)
          rows.split(/\n(?=(?=[\w-]+ )[\w -]{#{width - 1}} )/).to_h do |row|
            [Option.new(row[0, width]).spelling, row[width..].to_s]
          end
        end
      end
    end
  end
end
